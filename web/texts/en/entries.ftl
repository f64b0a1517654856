# What a sentence calls a log entry or a request. Most are named by their command.

# By the value that it writes.
written = { $value }

# An entry from a table of logs, whose value is made up.
placed = entry { $index } of term { $term }

# The entry without a command that a leader appends at the start of its term.
first = the no-op entry of term { $term }

deletion = the deletion of { $key }
read = { $command }
transaction = { $command }
compaction = { $command }
grant = { $command }
revocation = { $command }
alarm = { $command }
membership = a membership change
address = a member's address

# ZooKeeper's entries. Its leader logs a rejected request just as it logs a change.
new-session = a new session
end-of-session = the end of a session
refusal = a rejected request

# The no-op entry, where it stands in for a command: “n1 appends entry 1 (no-op) to its log.”
empty = no-op
health = the record of { $node }'s health
