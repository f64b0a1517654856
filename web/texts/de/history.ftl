# title = Key history
title = Historie des Schlüssels

# revision = revision
revision = Revision

# revision-hint = The mod revision, which is the store's revision after this change
revision-hint = Die Mod-Revision, also die Revision des Stores nach dieser Änderung

# version = version
version = Version

# created = created
created = erstellt

# lease = lease
lease = Lease

# value = value
value = Wert

# nodes = on nodes
nodes = auf Knoten

# applied = applied at
applied = angewendet

# deleted = deleted
deleted = gelöscht

# go-there-hint = Go to this moment
go-there-hint = Zu diesem Moment

# newest-first = As applied by { $node }, newest first.
newest-first = Wie von { $node } angewendet, Neuestes zuerst.

# older-are-gone = Older versions are no longer available.
older-are-gone = Ältere Versionen sind nicht mehr verfügbar.

# entry = entry
entry = Eintrag
