# title = The outcome
title = Das Ergebnis

# skip = Skip to the outcome
skip = Zum Ergebnis springen

# skip-key = outcome
skip-key = Ergebnis

# leads-all = { $leader } still leads, and reaches every voter.
leads-all = { $leader } führt weiter und erreicht alle Voter.

# leads-most = { $leader } still leads and can commit, because { SPELL($count) } of { SPELL($of) } voters are a quorum.
leads-most = { $leader } führt weiter und kann committen, denn { $count } von { $of } Votern sind ein Quorum.

# survived-one = The committed write, { $entry }, survived.
survived-one = Der committete Write, { $entry }, ist erhalten.

# survived-two = Both committed writes survived.
survived-two = Beide committeten Writes sind erhalten.

# survived-many = All { SPELL($count) } committed writes survived.
survived-many = Alle { $count } committeten Writes sind erhalten.

# survived-all = Every committed write survived.
survived-all = Alle committeten Writes sind erhalten.

# unreached = { $leader } cannot reach { $nodes }, but it still has a quorum and can commit.
unreached = { $leader } erreicht { $nodes } nicht, hat aber ein Quorum und kann committen.

# caught-up = { $leader } has brought { $nodes } up to date.
caught-up = { $leader } hat { $nodes } auf den aktuellen Stand gebracht.

# nothing-discarded = No entry had to be discarded.
nothing-discarded = Kein Eintrag musste verworfen werden.

# too-few = With { $count } of { $of } voters running, nothing can be committed, because a quorum needs { SPELL($missing) } more.
too-few = Mit { $count } von { $of } laufenden Votern lässt sich nichts committen, denn ein Quorum braucht { $missing } mehr.

# divided = No side has a quorum, so no write can be committed until a majority is connected again.
divided = Keine Seite hat ein Quorum, also wird nichts committet, bis wieder eine Mehrheit verbunden ist.

# unstable = In { $time }, { SPELL($terms) } elections brought no lasting leader.
unstable = In { $time } haben { $terms } Wahlen keinen dauerhaften Leader ergeben.

# needs-links = Nodes that cannot reach each other keep competing, so healing the network would help.
needs-links = Knoten, die einander nicht erreichen, konkurrieren weiter. Ein repariertes Netz würde helfen.

# needs-timing = Raft needs random timeouts that are long enough for heartbeats and votes to get through.
needs-timing = Raft braucht zufällige Timeouts, die lang genug sind, damit Heartbeats und Stimmen ankommen.

# unsettled = After { $time }, the cluster had not come to rest. Restoring its nodes, links and timing may help.
unsettled = Nach { $time } war der Cluster nicht zur Ruhe gekommen. Es kann helfen, Knoten, Verbindungen und Zeiten wiederherzustellen.

# members = The membership change is committed, so a quorum is now { SPELL($needed) } of { SPELL($of) }.
members = Die Mitgliederänderung ist committet, ein Quorum sind jetzt { $needed } von { $of }.

# learners = It does not count { $nodes }, because learners have no vote.
learners = Es zählt { $nodes } nicht mit, denn Learner haben keine Stimme.

# unhealthy = etcd refuses the membership change, because it first wants enough voters to have been connected for five seconds.
unhealthy = etcd lehnt die Mitgliedschaftsänderung ab, weil erst genügend Stimmberechtigte fünf Sekunden lang verbunden sein müssen.

# each-of = each of { $entries }
each-of = jeder der Einträge { $entries }

# each-of-many = each of { SPELL($count) } writes
each-of-many = jeder von { $count } Writes

# committed = { CAPITAL($entry) } is committed, because a majority has stored it.
committed = { CAPITAL($entry) } ist committet, weil eine Mehrheit den Eintrag gespeichert hat.

# inherited = { CAPITAL($entry) } is committed, because { $leader } had it when it was elected and then committed an entry of its own term.
inherited = { CAPITAL($entry) } ist committet, weil { $leader } den Eintrag bei seiner Wahl hatte und dann einen aus seinem eigenen Term committet hat.

# repeated = { CAPITAL($entry) } is committed, because it was requested again.
repeated = { CAPITAL($entry) } ist committet, weil die Anfrage wiederholt wurde.

# overruled = { CAPITAL($entry) } is lost, because a conflicting entry was committed instead.
overruled = { CAPITAL($entry) } ist verloren, weil stattdessen ein widersprechender Eintrag committet wurde.

# discarded = { CAPITAL($entry) } is lost: it was never committed, and { $nodes } discarded it.
discarded = { CAPITAL($entry) } ist verloren: Der Eintrag wurde nie committet und bei { $nodes } verworfen.

# vanished = { CAPITAL($entry) } is lost, because no log has it.
vanished = { CAPITAL($entry) } ist verloren, weil kein Log den Eintrag hat.

# sent-to-crashed = { CAPITAL($entry) } is lost: it was sent to { $node }, which is down, and no log has it.
sent-to-crashed = { CAPITAL($entry) } ist verloren: Der Empfänger { $node } ist ausgefallen, und kein Log hat den Eintrag.

# awaits-entry = { CAPITAL($entry) } is undecided until { $leader } commits an entry of its own term.
awaits-entry = { CAPITAL($entry) } bleibt offen, bis { $leader } einen Eintrag seines eigenen Terms committet.

# doomed = { CAPITAL($entry) } is undecided, but { $leader } lacks it, so its next commit would rule it out.
doomed = { CAPITAL($entry) } ist offen, fehlt aber bei { $leader } und wäre mit dessen nächstem Commit verloren.

# awaits-quorum = { CAPITAL($entry) } is undecided: it is on { $nodes }, and survives if the next leader to commit has it.
awaits-quorum = { CAPITAL($entry) } ist offen: Der Eintrag liegt bei { $nodes } und bleibt, wenn der nächste committende Leader ihn hat.

# under-way = { CAPITAL($entry) } is undecided, because it may still reach a leader.
under-way = { CAPITAL($entry) } ist offen, weil die Anfrage noch einen Leader erreichen kann.

# untold = Its client cannot know that it succeeded.
untold = Der Client kann von diesem Erfolg nichts wissen.

# current = That is the latest committed value.
current = Das ist der neueste committete Wert.

# unanswered = The read at { $node } failed rather than risk a stale value.
unanswered = Das Lesen bei { $node } ist gescheitert, statt einen veralteten Wert zu riskieren.

# unanswered-down = The read failed because { $node } was unavailable, so its client has to ask another node.
unanswered-down = Das Lesen ist gescheitert, weil { $node } nicht verfügbar war. Der Client muss einen anderen Knoten fragen.

# duplicate = the duplicate of { $from }'s { $kind }
duplicate = die duplizierte Nachricht von { $from } ({ $kind })

# delayed = { $from }'s delayed { $kind }
delayed = die verzögerte Nachricht von { $from } ({ $kind })

# acknowledgement = acknowledgement
acknowledgement = Bestätigung

# vote = vote
vote = Stimme

# message-lost = { CAPITAL($message) } never reached { $to }.
message-lost = { CAPITAL($message) } hat { $to } nie erreicht.

# message-idle = { CAPITAL($message) } has reached { $to }, and changed nothing.
message-idle = { CAPITAL($message) } hat { $to } erreicht und nichts geändert.

# message-counted = { CAPITAL($message) } has reached { $to }, which counts each node only once.
message-counted = { CAPITAL($message) } hat { $to } erreicht, der jeden Knoten nur einmal zählt.

# message-handled = { $to } handled { $message } like any other.
message-handled = { $to } hat { $message } wie jede andere behandelt.

# held = { $from }'s { $kind } to { $to } is still being held.
held = Die Nachricht von { $from } an { $to } ({ $kind }) wird noch festgehalten.

# resent = { $leader } sent { $nodes } again what had been dropped.
resent = { $leader } hat das Verworfene erneut an { $nodes } gesendet.

# dropped = The cluster has carried on without what was dropped.
dropped = Der Cluster ist ohne das Verworfene ausgekommen.

# majority = Only the side with { $nodes } can commit.
majority = Nur die Seite mit { $nodes } kann committen.

# minority = Without a quorum, { $nodes } can win no election.
minority = Ohne Quorum scheitert jede Wahl bei { $nodes }.

# elections = That took { SPELL($count) } elections.
elections = Dazu waren { $count } Wahlen nötig.

# unaware = { $node } still believes that it leads.
unaware = { $node } hält sich noch für den Leader.

# snapshot = It sent a snapshot in place of the entries that it had discarded.
snapshot = Statt der schon verworfenen Einträge hat er einen Snapshot gesendet.

# all-committed = { CAPITAL($entries) } are committed, because a majority has stored them.
all-committed = { CAPITAL($entries) } sind committet, weil eine Mehrheit sie gespeichert hat.

# message-discarded = TCP discarded { $message } before Raft could see it, so { $to } received the request only once.
message-discarded = TCP hat { $message } noch vor Raft verworfen, sodass { $to } die Anfrage nur einmal erhielt.

# leads-now = { $leader } now leads the cluster.
leads-now = { $leader } führt jetzt den Cluster.

# gap = The cluster was without a working leader for { $time }.
gap = Der Cluster war { $time } lang ohne arbeitsfähigen Leader.

# deposed = { $node } returned with a higher term and deposed { $leader }, which PreVote would have prevented.
deposed = { $node } kam mit höherem Term zurück und hat { $leader } abgesetzt, was PreVote verhindert hätte.

# full-disk = { $leader } leads, but it cannot store another write, because its disk is full.
full-disk = { $leader } führt, kann aber nichts mehr speichern, weil seine Platte voll ist.

# too-few-disks = { $leader } cannot commit another write, because only { SPELL($count) } of { SPELL($of) } voters can store it.
too-few-disks = { $leader } kann nichts mehr committen, denn zum Speichern bleiben nur { $count } von { $of } Votern.

# split-votes = The votes were split in { SPELL($count) } of them.
split-votes = In { $count } davon gab es ein Patt.

# outdated-logs = With an outdated log, { $nodes } could not win.
outdated-logs = Ein veraltetes Log hat { $nodes } am Sieg gehindert.

# no-promise = Its client never got OK, so no promise was broken.
no-promise = Der Client hat nie ein OK erhalten, also wurde keine Zusage gebrochen.

# message-outdated = { CAPITAL($message) } has reached { $to }, and changed nothing, because its term is outdated.
message-outdated = { CAPITAL($message) } hat { $to } erreicht und nichts geändert, weil der Term veraltet ist.

# client-waits = A client is still waiting for its answer.
client-waits = Ein Client wartet noch auf seine Antwort.

# survived-deletion = Everything that was committed survived, including { $entry }.
survived-deletion = Alles Committete ist erhalten, auch { $entry }.

# head-start = Its fast clock gave { $leader } a head start, but the election was safe, because { $leader } still needed the votes of a majority.
head-start = Die schnelle Uhr gab { $leader } einen Vorsprung, doch die Wahl war sicher, weil { $leader } trotzdem die Stimmen einer Mehrheit brauchte.

# each-of-many-changes = each of { SPELL($count) } writes and deletions
each-of-many-changes = jede von { $count } Schreib- und Löschanfragen

# wins = { CAPITAL($later) } wins over { $earlier }, because it reached the leader later.
wins = Auf { $earlier } folgt { $later } und gewinnt, weil die Anfrage den Leader später erreicht hat.

# recent-writes = The cluster has committed { $committed } of the last { $count } writes, and has acknowledged { $acknowledged }.
recent-writes = Der Cluster hat { $committed } der letzten { $count } Writes committet und { $acknowledged } bestätigt.

# retried = The client has sent { $entry } { SPELL($count) } times, so it has that many entries, none of which is committed.
retried = Der Client hat { $entry } { $count }-mal gesendet, daher gibt es ebenso viele Einträge, von denen keiner committet ist.

# campaigns = { $node } cannot reach the leader, so it keeps starting elections in ever higher terms.
campaigns = { $node } erreicht den Leader nicht und beginnt daher immer neue Wahlen in immer höheren Terms.

# leads-without-vote = { $leader } is now a learner without a vote, but the raft crate lets it go on leading.
leads-without-vote = { $leader } ist jetzt ein Learner ohne Stimme, aber das raft-Crate lässt ihn Leader bleiben.

# handover = { $leader } was trying to hand over to { $node }, and a leader drops all writes meanwhile.
handover = { $leader } wollte gerade an { $node } übergeben, und währenddessen verwirft ein Leader alle Writes.
