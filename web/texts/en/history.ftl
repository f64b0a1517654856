# The history of a key.

title = Key history

# The columns
revision = revision
revision-hint = The mod revision, which is the store's revision after this change
version = version
created = created
lease = lease
value = value
nodes = on nodes
applied = applied at

deleted = deleted
go-there-hint = Go to this moment
newest-first = As applied by { $node }, newest first.
older-are-gone = Older versions are no longer available.
entry = entry
