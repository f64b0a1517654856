# Each promise in one sentence.

election-safety = A term has at most one leader.
leader-append-only = A leader never overwrites or deletes entries of its log; it only appends.
log-matching = Two logs with an entry of the same index and term are identical up to it.
leader-completeness = An entry committed in a term is in the logs of the leaders of all later terms.
state-machine-safety = No two nodes ever apply different entries at the same index.
persistent-vote = A node votes for one candidate in a term, and its term never goes back, not even after a crash.
same-revisions = A revision has the same changes on every node.
durability = A write that was acknowledged is never lost.
reliable-watch = A watcher gets every change once and in order, and all changes of a revision together.
lease-lifetime = A lease and its keys stay until the time to live has passed since the last renewal, and are deleted soon after.
linearizability = Every operation takes effect in one moment between its start and its end.
one-primary = The sentinels promote one server in an epoch.
same-history = Two servers that have copied the same commands have the same keys.
total-order = All servers commit the same changes in the same order.
prefix-property = A server that has applied a change has applied all changes before it.
ephemeral-lifetime = An ephemeral node never outlives its session.
lock-delay = A lock has one holder, and stays free for a while after the forced end of its session.
unique-identifiers = No two requests get the same identifier.
same-echo = A client hears the text that it has sent.
complete-broadcast = Every node soon knows each number that one of them has confirmed.
exact-counter = The counter has each confirmed addition once, soon on every node.
complete-set = Every node soon has each element that one of them has confirmed.
ordered-logs = Each confirmed message has one offset of its own, and polls return all of them in order.
isolation = The transactions have no anomaly that their consistency model forbids.
availability = By the end of a test, each type of request has succeeded, and as many requests as the test demands.
