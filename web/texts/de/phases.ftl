# request = { $leader } receives { $entry } from a client and appends it.
request = { $leader } erhält { $entry } von einem Client und hängt den Eintrag an.

# copies = { $leader } sends copies of { $entry } to its followers.
copies = { $leader } sendet { $entry } in Kopie an seine Follower.

# acknowledge = The followers acknowledge each copy that they store.
acknowledge = Die Follower bestätigen jede Kopie, die sie speichern.

# needs = { $leader } needs a majority, { SPELL($count) } of { SPELL($of) }.
needs = { $leader } braucht eine Mehrheit: { $count } von { $of }.

# success = With a majority, { $entry } is committed, and the client receives OK.
success = Mit einer Mehrheit ist { $entry } committet, und der Client erhält OK.

# catalogs = Each follower that hears the news applies { $entry } to its catalog.
catalogs = Sobald die Follower vom Commit erfahren, wenden sie { $entry } auf ihre Kataloge an.

# no-heartbeats = The heartbeats have stopped.
no-heartbeats = Die Heartbeats bleiben aus.

# no-leader = There is no leader to send heartbeats.
no-leader = Kein Leader sendet Heartbeats.

# random-wait = Each follower waits for a random time before it starts an election.
random-wait = Jeder Follower wartet eine zufällige Zeit, bevor er eine Wahl beginnt.

# wait = Each follower waits for its timer before it starts an election.
wait = Jeder Follower wartet seinen Timer ab, bevor er eine Wahl beginnt.

# vote = { $count ->
#     [one] { $nodes } votes for { $candidate }.
#    *[other] { $nodes } vote for { $candidate }.
# }
vote = { $count ->
    [one] { $nodes } stimmt für { $candidate }.
   *[other] { $nodes } stimmen für { $candidate }.
}

# refuse-for-log = { $voter } refuses { $candidate }, because its own log is more up-to-date.
refuse-for-log = { $voter } lehnt { $candidate } ab, weil sein eigenes Log aktueller ist.

# rival = { $node } also starts an election for term { $term }.
rival = Auch { $node } beginnt eine Wahl für Term { $term }.

# cut-off = The heartbeats no longer reach the majority, so the election timers on that side keep running.
cut-off = Die Heartbeats erreichen die Mehrheit nicht mehr, also laufen die Wahl-Timer dort weiter.

# collects = { $candidate } collects votes.
collects = { $candidate } sammelt Stimmen.

# collects-majority = { $candidate } collects votes. It needs a majority, { SPELL($count) } of { SPELL($of) }, counting its own.
collects-majority = { $candidate } sammelt Stimmen. Mit der eigenen braucht es eine Mehrheit: { $count } von { $of }.

# retries = No candidate has won, so the elections go on in ever higher terms.
retries = Kein Kandidat hat gewonnen, also gehen die Wahlen in immer höheren Terms weiter.

# stands-in-vain = { $node } cannot reach a majority, so it keeps starting elections in ever higher terms.
stands-in-vain = { $node } erreicht keine Mehrheit und beginnt daher immer neue Wahlen in immer höheren Terms.

# series = Each further write begins as soon as the last has succeeded, and takes the same course.
series = Jeder weitere Schreibzugriff beginnt, sobald der letzte gelungen ist, und verläuft ebenso.

# news = The client has its OK, while the news that { $entry } is committed is still on its way to the followers.
news = Der Client hat sein OK, während die Nachricht, dass { $entry } committet ist, noch zu den Followern unterwegs ist.

# conflict = The logs conflict at index { $index }: { $node } has an entry from term { $term }, but { $leader } sends one from term { $other }.
conflict = Die Logs widersprechen sich bei Index { $index }: { $node } hat einen Eintrag aus Term { $term }, aber { $leader } sendet einen aus Term { $other }.

# snapshot = { $leader } has discarded entries that { $node } needs, so it sends a snapshot instead.
snapshot = { $leader } hat Einträge verworfen, die { $node } braucht, und sendet deshalb einen Snapshot.

# two-leaders = There are two leaders, { $old } and { $new }, but only { $new } reaches a majority and can commit.
two-leaders = Es gibt zwei Leader, { $old } und { $new }, aber nur { $new } erreicht eine Mehrheit und kann committen.
