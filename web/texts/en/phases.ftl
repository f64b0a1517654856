# The captions of the phases in a write and an election. $entry is a value or a phrase from entries.ftl, and $nodes are $count nodes.

request = { $leader } receives { $entry } from a client and appends it.
copies = { $leader } sends copies of { $entry } to its followers.
acknowledge = The followers acknowledge each copy that they store.
needs = { $leader } needs a majority, { SPELL($count) } of { SPELL($of) }.
success = With a majority, { $entry } is committed, and the client receives OK.
catalogs = Each follower that hears the news applies { $entry } to its catalog.
no-heartbeats = The heartbeats have stopped.
no-leader = There is no leader to send heartbeats.
random-wait = Each follower waits for a random time before it starts an election.
wait = Each follower waits for its timer before it starts an election.
vote = { $count ->
    [one] { $nodes } votes for { $candidate }.
   *[other] { $nodes } vote for { $candidate }.
}
refuse-for-log = { $voter } refuses { $candidate }, because its own log is more up-to-date.
rival = { $node } also starts an election for term { $term }.
cut-off = The heartbeats no longer reach the majority, so the election timers on that side keep running.
collects = { $candidate } collects votes.
collects-majority = { $candidate } collects votes. It needs a majority, { SPELL($count) } of { SPELL($of) }, counting its own.
retries = No candidate has won, so the elections go on in ever higher terms.
stands-in-vain = { $node } cannot reach a majority, so it keeps starting elections in ever higher terms.
series = Each further write begins as soon as the last has succeeded, and takes the same course.
news = The client has its OK, while the news that { $entry } is committed is still on its way to the followers.
conflict = The logs conflict at index { $index }: { $node } has an entry from term { $term }, but { $leader } sends one from term { $other }.
snapshot = { $leader } has discarded entries that { $node } needs, so it sends a snapshot instead.
two-leaders = There are two leaders, { $old } and { $new }, but only { $new } reaches a majority and can commit.
