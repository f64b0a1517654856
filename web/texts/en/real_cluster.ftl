# The members of a real etcd cluster.

title = Members
# An example in the console. It must not write.
first-line = etcdctl endpoint status -w table

# The headline. Members do not report when the leader was elected, so the time counts from when Glassraft first saw it.
leads = { $node } has been leader for { $time }, in term { $term }.
leads-longer = { $node } has been leader for at least { $time }, in term { $term }.
other-leads = The leader of term { $term } is a member that is not being polled.
no-leader = None of the responding members knows of a leader.
nobody-answers = No member is responding: { $error }.
silent-leader = { $node } is reported to be the leader, but has not responded for { $time }.

# What is wrong, after the headline.
no-space = The NOSPACE alarm is active, so the cluster is rejecting new data.
corrupt = The CORRUPT alarm is active, because the members' data is inconsistent.
is-silent = { $node } has not responded for { $time }.
lags = { $node } is { GROUPED($count) } entries behind.
is-full = { $node }'s database is using { $percent }% of its quota.

# Below a number in the column of a member.
entries-behind = entries behind
of-quota = of its quota
to-sync = to sync its log
to-answer = to respond

# The rows of the table.
name = Name
role = Role
term = Term
committed = Committed
applied = Applied
behind = Behind
revision = Revision
size = Database
in-use = …in use
quota = Quota
answer = Response time
sync = Log sync
commit = Database commit
peer = Peer round trip
version = Version

percent = { $percent }%
at-most = ≤ { $time }
very-long = very long
note = “Behind” counts the entries that a responding member has committed but this member has not yet applied. Times marked ≤ are 99th percentiles over the last minute, taken from the member's metrics.
error = { $node }: { $error }
keys-error = Could not list the keys on { $node }: { $error }
not-asked-note = Members marked “not polled” are known only from the cluster's member list. To see their status, add their addresses to the endpoints.
# Replaces the heading of the value column when values are hidden.
hidden-value = hidden

# Replace the role of a member that does not respond, and of one whose address was not given.
silent = no reply
not-asked = not polled

milliseconds = { $count } ms
seconds = { $count } s
minutes = { $count } min
hours = { $count } h

# Headlines, a row and a note for members that have no common leader, or that answer with an error.
former-leader = None of the responding members knows of a leader that is still in office.
only-learners = Only learners are reporting, and they cannot tell whether there is still a leader.
mixed = These members belong to { $count } different clusters.
cluster = Cluster
mixed-note = Each cluster has its own terms, log and keys. To see the keys, attach to one cluster at a time.
refuses = { $node } is responding, but refuses to report its status.
no-status = no status
is-overdue = { $node } is slow to respond, so its status may be out of date.
