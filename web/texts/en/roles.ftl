# The Roles view, a state diagram in which each node is a token.

name = Roles
down = down

# What a screen reader says for an arrow.
arrow = From { $from } to { $to }: { $reason }

# Why a node takes an arrow. The node is the subject.
start = starts
stop = crashes or shuts down
timeout = hears from no leader in time
no-winner = no winner in time
transfer = its leader hands over to it
order = is told to stand
alone = is the only voter
pre-votes = a majority would vote for it
votes = wins a majority of the votes
leader = hears from the leader
higher-term = sees a higher term
leader-or-term = hears from the leader, or sees a higher term
refusals = is refused by too many voters
no-quorum = no longer hears from a quorum
membership = the voters change
changed-rules = follows the changed rules
start-as-learner = starts without a vote
term-or-no-quorum = sees a higher term, or no longer hears from a quorum
cut-off = cut off
