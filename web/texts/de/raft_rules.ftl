# append-reply = AppendEntries reply
append-reply = AppendEntries-Antwort

# vote-reply = RequestVote reply
vote-reply = RequestVote-Antwort

# pre-vote-reply = PreVote reply
pre-vote-reply = PreVote-Antwort

# heartbeat = Heartbeat
heartbeat = Heartbeat

# heartbeat-reply = Heartbeat reply
heartbeat-reply = Heartbeat-Antwort

# read-index-reply = ReadIndex reply
read-index-reply = ReadIndex-Antwort

# proposal = Proposal
proposal = Vorschlag

# no-entries = none
no-entries = keine

# no-step = Step through the run to see which rule decides what a node does.
no-step = Geh den Lauf schrittweise durch, um zu sehen, welche Regel das Verhalten eines Knotens bestimmt.

# question-open = The deciding rule is hidden until the question has been answered.
question-open = Die entscheidende Regel bleibt verborgen, bis die Frage beantwortet ist.

# extension = extension
extension = Erweiterung

# crate-differs = Unlike the paper and etcd, in the raft crate
crate-differs = Anders als im Paper und in etcd gilt im raft-Crate

# differs = { $system ->
#     [consul] Unlike the paper, in simulated Consul
#    *[other] Unlike the paper, in etcd
# }
differs = { $system ->
    [consul] Anders als im Paper, im simulierten Consul
   *[other] Anders als im Paper, in etcd
}

# broken = This rule is deliberately broken
broken = Diese Regel wird absichtlich verletzt

# still-uncommitted = Entry { $index } is on a majority but remains uncommitted, because it is from term { $term }, not from the current term { $current }.
still-uncommitted = Eintrag { $index } liegt auf einer Mehrheit, ist aber noch nicht committet, weil er aus Term { $term } stammt und nicht aus dem aktuellen Term { $current }.

# checked = Checked:
checked = Geprüft:

# deciding = Deciding rule:
deciding = Entscheidende Regel:

# not-checked = Not checked in this step:
not-checked = In diesem Schritt nicht geprüft:

# title-receives = { $kind ->
#     [heartbeat] { $node } receives a heartbeat
#     [reply] { $node } receives a reply from { $from }
#     [proposal] { $node } receives a proposal
#    *[other] { $node } receives { $name }
# }
title-receives = { $kind ->
    [heartbeat] { $node } erhält einen Heartbeat
    [reply] { $node } erhält eine Antwort von { $from }
    [proposal] { $node } erhält einen Vorschlag
   *[other] { $node } erhält ein { $name }
}

# title-timeout = { $node }'s election timer expires
title-timeout = Der Election-Timer von { $node } läuft ab

# title-quorum = { $node } checks for a majority
title-quorum = { $node } prüft, ob er eine Mehrheit hat

# title-synced = { $node } finishes a disk write
title-synced = { $node } hat auf die Platte geschrieben

# title-proposal = { $node } has something to replicate
title-proposal = { $node } hat etwas zu replizieren

# title-down = { $node } goes down
title-down = { $node } fällt aus

# title-start = { $node } starts
title-start = { $node } startet

# title-other = { $node } takes a step
title-other = { $node } macht einen Schritt

# title-as-sentence = { $title }.
title-as-sentence = { $title }.

# group-append = Receiving AppendEntries
group-append = AppendEntries empfangen

# group-vote = Receiving RequestVote
group-vote = RequestVote empfangen

# group-nodes = All nodes
group-nodes = Alle Knoten

# group-elections = Followers and candidates
group-elections = Follower und Kandidaten

# group-sending = Leaders: sending entries
group-sending = Leader: Einträge senden

# group-committing = Leaders: replies and commitment
group-committing = Leader: Antworten und Commit

# group-snapshots = InstallSnapshot
group-snapshots = InstallSnapshot

# group-members = Joint consensus
group-members = Joint Consensus

# source = Raft paper, Figure { $figure } and { $sections }
source = Raft-Paper, Abbildung { $figure } und { $sections }

# append-term = Reject a request from an earlier term.
append-term = Lehne eine Anfrage aus einem früheren Term ab.

# append-term-short = Reject a request from an earlier term
append-term-short = Anfrage aus früherem Term ablehnen

# committed-prefix = If prevLogIndex is below commitIndex, skip the request and acknowledge the committed entries.
committed-prefix = Liegt prevLogIndex unter commitIndex, überspringe die Anfrage und bestätige die committeten Einträge.

# committed-prefix-short = Skip a request that starts too early
committed-prefix-short = Zu früh ansetzende Anfrage überspringen

# committed-prefix-plain = If a request starts before the last committed entry, skip it and acknowledge the committed entries.
committed-prefix-plain = Überspringe eine Anfrage, die in den committeten Einträgen beginnt, und bestätige diese.

# log-match = Reject the request unless the log has an entry at prevLogIndex whose term is prevLogTerm.
log-match = Lehne die Anfrage ab, wenn das Log bei prevLogIndex keinen Eintrag mit dem Term prevLogTerm hat.

# log-match-short = The logs must match at prevLogIndex
log-match-short = Logs müssen bei prevLogIndex übereinstimmen

# log-match-plain = Accept entries only if the entry before them matches the leader's.
log-match-plain = Nimm Einträge nur an, wenn der Eintrag davor zu dem des Leaders passt.

# conflict = At the first entry whose term differs from the leader's, delete the rest of the log.
conflict = Lösche das Log ab dem ersten Eintrag, dessen Term von dem beim Leader abweicht.

# conflict-short = Delete from the first conflict on
conflict-short = Ab dem ersten Konflikt löschen

# append-new = Append the entries that are missing.
append-new = Hänge die fehlenden Einträge an.

# append-new-short = Append the entries that are missing
append-new-short = Fehlende Einträge anhängen

# follow-commit = Raise commitIndex to leaderCommit, but not beyond the last entry of this request.
follow-commit = Erhöhe commitIndex auf leaderCommit, aber höchstens bis zum letzten Eintrag dieser Anfrage.

# follow-commit-short = Follow the leader's commitIndex
follow-commit-short = Dem commitIndex des Leaders folgen

# follow-commit-plain = Learn from the leader which entries are committed.
follow-commit-plain = Übernimm vom Leader, welche seiner Einträge committet sind.

# take-heartbeat = Accept a heartbeat without a log check, and adopt its commit index if that is higher.
take-heartbeat = Nimm einen Heartbeat ohne Prüfung des Logs an und übernimm seinen Commit-Index, wenn dieser höher ist.

# take-heartbeat-short = Adopt a heartbeat's commit index
take-heartbeat-short = Commit-Index des Heartbeats übernehmen

# read-index = The raft crate, unlike etcd, commits up to the index in a ReadIndex reply if the log has that entry with the leader's term.
read-index = Anders als etcd committet das raft-Crate bis zum Index einer ReadIndex-Antwort, wenn das Log diesen Eintrag mit dem Term des Leaders enthält.

# read-index-short = The raft crate commits up to a read index
read-index-short = Das raft-Crate committet bis zum Read-Index

# lease = Ignore candidates for a while after hearing from the leader.
lease = Ignoriere Kandidaten eine Weile, nachdem sich der Leader gemeldet hat.

# lease-short = Ignore candidates while there is a leader
lease-short = Mit Leader: Kandidaten ignorieren

# vote-term = Refuse a candidate from an earlier term.
vote-term = Weise einen Kandidaten aus einem früheren Term ab.

# vote-term-short = Refuse a candidate from an earlier term
vote-term-short = Kandidaten aus früherem Term abweisen

# later-pre-vote = Judge a PreVote for a later term by the logs alone, and keep currentTerm and votedFor.
later-pre-vote = Beurteile ein PreVote für einen späteren Term allein nach den Logs und behalte currentTerm und votedFor bei.

# later-pre-vote-short = A PreVote changes neither term nor vote
later-pre-vote-short = Ein PreVote ändert weder Term noch Stimme

# later-pre-vote-plain = Judge a PreVote for a later term by the logs alone, and change neither term nor vote.
later-pre-vote-plain = Beurteile ein PreVote für einen späteren Term nur nach den Logs und ändere weder Term noch Stimme.

# one-vote = Vote for at most one candidate in a term.
one-vote = Stimme in einem Term für höchstens einen Kandidaten.

# one-vote-short = Vote only once in a term
one-vote-short = Pro Term nur einmal abstimmen

# known-leader = Refuse a candidate if this term already has a known leader.
known-leader = Weise einen Kandidaten ab, wenn für diesen Term schon ein Leader bekannt ist.

# known-leader-short = Refuse if the term has a leader
known-leader-short = Abweisen, wenn der Term einen Leader hat

# up-to-date = Vote only if the candidate's log is at least as up to date: compare the last terms, and then the lengths.
up-to-date = Stimme nur zu, wenn das Log des Kandidaten mindestens so aktuell ist: Vergleiche erst die letzten Terms, dann die Längen.

# up-to-date-short = The candidate's log must be up to date
up-to-date-short = Das Log des Kandidaten muss aktuell sein

# newer-term = When any message carries a later term, adopt that term, clear votedFor and become a follower.
newer-term = Trägt eine Nachricht einen späteren Term, übernimm ihn, leere votedFor und werde Follower.

# newer-term-short = Adopt a later term and follow
newer-term-short = Späteren Term übernehmen und folgen

# newer-term-plain = When a message carries a later term, adopt that term and become a follower.
newer-term-plain = Trägt eine Nachricht einen späteren Term, übernimm ihn und werde Follower.

# outdated = Ignore a reply or notice that later events have made obsolete.
outdated = Ignoriere eine Antwort oder Meldung, die durch spätere Ereignisse überholt ist.

# outdated-short = Ignore an obsolete message
outdated-short = Überholte Nachricht ignorieren

# apply = Apply committed entries to the state machine in order, until lastApplied reaches commitIndex.
apply = Wende committete Einträge der Reihe nach auf die Zustandsmaschine an, bis lastApplied commitIndex erreicht.

# apply-short = Apply committed entries in order
apply-short = Committete Einträge der Reihe nach anwenden

# apply-plain = Apply committed entries to the catalog in log order.
apply-plain = Wende committete Einträge in der Reihenfolge des Logs auf den Katalog an.

# persist = Write currentTerm, votedFor and the log to disk before replying, so that they survive a crash.
persist = Schreibe currentTerm, votedFor und das Log vor dem Antworten auf die Platte, damit sie einen Absturz überstehen.

# persist-short = Term, vote and log survive a crash
persist-short = Term, Stimme und Log überstehen Abstürze

# persist-plain = Write the term, the vote and the log to disk before replying, so that they survive a crash.
persist-plain = Speichere Term, Stimme und Log vor der Antwort dauerhaft, damit sie einen Absturz überstehen.

# start = Start as a follower with what is on disk. Unless they were saved too, commitIndex and lastApplied begin again at 0.
start = Starte als Follower mit dem, was auf der Platte steht. commitIndex und lastApplied beginnen wieder bei 0, sofern sie nicht auch gespeichert wurden.

# start-short = Start as a follower, from disk
start-short = Als Follower von der Platte starten

# start-plain = Start as a follower that knows only what is on its disk.
start-plain = Starte als Follower, der nur weiß, was er dauerhaft gespeichert hat.

# timeout = A follower only answers requests. If a whole election timeout passes in which it neither hears from its leader nor grants a vote, it becomes a candidate.
timeout = Ein Follower beantwortet nur Anfragen. Vergeht ein ganzer Election-Timeout, in dem er weder von seinem Leader hört noch eine Stimme vergibt, wird er Kandidat.

# timeout-short = Stand for election after a timeout
timeout-short = Nach einem Timeout kandidieren

# retry = A candidate whose election times out starts another one.
retry = Ein Kandidat, dessen Wahl in einen Timeout läuft, beginnt eine neue.

# retry-short = Try again after a timeout
retry-short = Nach einem Timeout erneut versuchen

# transfer = When the leader hands over with TimeoutNow, start an election at once.
transfer = Übergibt der Leader die Führung mit TimeoutNow, beginne sofort eine Wahl.

# transfer-short = Hand over with TimeoutNow
transfer-short = Führung mit TimeoutNow übergeben

# ask-first = Before starting an election, ask with PreVote whether a majority would vote for this node.
ask-first = Frage vor einer Wahl mit PreVote, ob eine Mehrheit für diesen Knoten stimmen würde.

# ask-first-short = Ask with PreVote before an election
ask-first-short = Vor einer Wahl mit PreVote fragen

# campaign = To start an election, increment currentTerm, vote for yourself, restart the timer and send RequestVote to all other voters.
campaign = Um eine Wahl zu beginnen, erhöhe currentTerm um eins, stimme für dich, starte den Timer neu und sende RequestVote an alle anderen Voter.

# campaign-short = Start a new term and vote for yourself
campaign-short = Neuen Term beginnen und sich selbst wählen

# campaign-plain = To start an election, begin a new term, vote for yourself and ask the other voters for their votes.
campaign-plain = Um eine Wahl zu beginnen, starte einen neuen Term, stimme für dich und bitte die anderen Voter um ihre Stimmen.

# count-votes = A candidate becomes leader once a majority has voted for it.
count-votes = Ein Kandidat wird Leader, sobald eine Mehrheit für ihn gestimmt hat.

# count-votes-short = A majority of votes elects a leader
count-votes-short = Die Mehrheit der Stimmen macht zum Leader

# defeat = A candidate gives up once refusals have made a majority impossible.
defeat = Ein Kandidat gibt auf, sobald Absagen eine Mehrheit unmöglich gemacht haben.

# defeat-short = Give up when a majority is impossible
defeat-short = Aufgeben, wenn keine Mehrheit möglich ist

# concede = A candidate that hears from the leader of its term becomes a follower.
concede = Ein Kandidat, der vom Leader seines Terms hört, wird Follower.

# concede-short = Follow the leader of this term
concede-short = Dem Leader dieses Terms folgen

# take-office = On election, set each nextIndex just past the log and each matchIndex to 0. Send heartbeats at once, and whenever there is nothing else to send.
take-office = Setze nach der Wahl jeden nextIndex direkt hinter das Log und jeden matchIndex auf 0. Sende Heartbeats sofort und immer dann, wenn es sonst nichts zu senden gibt.

# take-office-short = A new leader resets what it knows
take-office-short = Ein neuer Leader setzt sein Wissen zurück

# take-office-plain = A new leader contacts every follower at once, and finds out how much of its log each one has.
take-office-plain = Ein neuer Leader meldet sich sofort bei jedem Follower und ermittelt, wie viel seines Logs dieser hat.

# propose = Append a client's command to the log, and respond only after applying it.
propose = Hänge den Befehl eines Clients an das Log an und antworte erst, nachdem er angewendet ist.

# propose-short = Append a command to the log
propose-short = Einen Befehl an das Log anhängen

# send = If the log reaches a follower's nextIndex, send the entries from there on.
send = Reicht das Log bis zum nextIndex eines Followers, sende die Einträge ab dort.

# send-short = Send the entries from nextIndex on
send-short = Die Einträge ab nextIndex senden

# send-plain = Send each follower the entries that it seems to lack.
send-plain = Sende jedem Follower die Einträge, die ihm zu fehlen scheinen.

# probe-again = If messages to a follower may have been lost, find out again where its log matches.
probe-again = Könnten Nachrichten an einen Follower verloren gegangen sein, ermittle erneut, bis wohin sein Log übereinstimmt.

# probe-again-short = Probe again after a possible loss
probe-again-short = Nach möglichem Verlust erneut sondieren

# check-quorum = Step down if a majority has not been in contact recently.
check-quorum = Tritt zurück, wenn in letzter Zeit kein Kontakt zu einer Mehrheit bestand.

# check-quorum-short = Step down without a majority in contact
check-quorum-short = Ohne Kontakt zur Mehrheit zurücktreten

# acknowledged = When a follower accepts entries, advance its matchIndex and nextIndex accordingly.
acknowledged = Nimmt ein Follower Einträge an, rücke seinen matchIndex und nextIndex entsprechend vor.

# acknowledged-short = Record what a follower has stored
acknowledged-short = Vermerken, was ein Follower gespeichert hat

# acknowledged-plain = When a follower acknowledges entries, remember that it has stored them.
acknowledged-plain = Bestätigt ein Follower Einträge, merke dir, dass er sie gespeichert hat.

# back-up = When a follower rejects a request because the logs differ, lower its nextIndex and try again.
back-up = Lehnt ein Follower eine Anfrage ab, weil die Logs abweichen, senke seinen nextIndex und versuche es erneut.

# back-up-short = After a rejection, lower nextIndex
back-up-short = Nach einer Ablehnung nextIndex senken

# back-up-plain = If a follower's log does not match, try again from an earlier entry.
back-up-plain = Passt das Log eines Followers nicht, versuche es ab einem früheren Eintrag.

# majority = Find the highest index N that matchIndex shows on a majority. Continue only if N is above commitIndex.
majority = Suche den höchsten Index N, der laut matchIndex auf einer Mehrheit liegt. Fahre nur fort, wenn N über commitIndex liegt.

# majority-short = A commit needs a majority
majority-short = Ein Commit braucht eine Mehrheit

# majority-plain = A leader counts the nodes that have acknowledged an entry, and needs a majority to commit it.
majority-plain = Ein Leader zählt die Knoten, die einen Eintrag bestätigt haben, und braucht für den Commit eine Mehrheit.

# own-term = Commit entry N once a majority has acknowledged it, but only if it is from the current term. Earlier entries are committed with it.
own-term = Committe Eintrag N, sobald eine Mehrheit ihn bestätigt hat, aber nur, wenn er aus dem aktuellen Term stammt. Frühere Einträge werden mit ihm committet.

# own-term-short = Count replicas only for the current term
own-term-short = Replikate nur für den aktuellen Term zählen

# own-term-plain = Once a majority has acknowledged an entry of the current term, commit it with all entries before it.
own-term-plain = Hat eine Mehrheit einen Eintrag des aktuellen Terms bestätigt, committe ihn mit allen Einträgen davor.

# compact = From time to time, save a snapshot of the state machine, and discard log entries that it covers.
compact = Speichere von Zeit zu Zeit einen Snapshot der Zustandsmaschine und verwirf Log-Einträge, die er abdeckt.

# compact-short = Replace old entries by a snapshot
compact-short = Alte Einträge durch einen Snapshot ersetzen

# send-snapshot = If the entries that a follower needs have been compacted, send it the snapshot, in chunks.
send-snapshot = Sind die Einträge, die ein Follower braucht, schon kompaktiert, sende ihm den Snapshot in Teilstücken.

# send-snapshot-short = Send a snapshot for compacted entries
send-snapshot-short = Snapshot statt kompaktierter Einträge senden

# snapshot-term = Reject a snapshot from an earlier term.
snapshot-term = Lehne einen Snapshot aus einem früheren Term ab.

# snapshot-term-short = Reject a snapshot from an earlier term
snapshot-term-short = Snapshot aus früherem Term ablehnen

# old-snapshot = Ignore a snapshot that ends before commitIndex.
old-snapshot = Ignoriere einen Snapshot, der vor commitIndex endet.

# old-snapshot-short = Ignore a snapshot that is too old
old-snapshot-short = Zu alten Snapshot ignorieren

# old-snapshot-plain = Ignore a snapshot that ends before the last committed entry.
old-snapshot-plain = Ignoriere einen Snapshot, der vor dem letzten committeten Eintrag endet.

# keep-log = If the log has the snapshot's last entry, with the same term, keep the entries after it.
keep-log = Enthält das Log den letzten Eintrag des Snapshots mit demselben Term, behalte die Einträge danach.

# keep-log-short = Keep a log that matches the snapshot
keep-log-short = Ein zum Snapshot passendes Log behalten

# install = Otherwise, discard the whole log, and take the state machine and the configuration from the snapshot.
install = Verwirf andernfalls das ganze Log und übernimm Zustandsmaschine und Konfiguration aus dem Snapshot.

# install-short = Replace log and state by the snapshot
install-short = Log und Zustand durch den Snapshot ersetzen

# enter-joint = To change the members, the leader first replicates a joint configuration with both the old and the new voters. A node uses a configuration as soon as it is in its log.
enter-joint = Um die Mitglieder zu ändern, repliziert der Leader zuerst eine Joint-Konfiguration mit den alten und den neuen Votern. Ein Knoten verwendet eine Konfiguration, sobald sie in seinem Log steht.

# enter-joint-short = Change members through joint consensus
enter-joint-short = Mitglieder per Joint Consensus ändern

# both-majorities = Under a joint configuration, each election and commit needs a majority of the old voters and a majority of the new ones.
both-majorities = In einer Joint-Konfiguration braucht jede Wahl und jeder Commit eine Mehrheit der alten und eine Mehrheit der neuen Voter.

# both-majorities-short = Both configurations need a majority
both-majorities-short = Mehrheit in beiden Konfigurationen nötig

# leave-joint = Once the joint configuration is committed, the leader replicates the new configuration alone.
leave-joint = Sobald die Joint-Konfiguration committet ist, repliziert der Leader nur noch die neue Konfiguration.

# leave-joint-short = Then switch to the new configuration
leave-joint-short = Dann zur neuen Konfiguration wechseln

# single-change = A change of at most one voter needs no joint configuration, because the old and new majorities always overlap.
single-change = Ändert sich höchstens ein Voter, ist keine Joint-Konfiguration nötig, weil sich alte und neue Mehrheiten immer überschneiden.

# single-change-short = One voter can change in a single step
single-change-short = Für einen Voter genügt ein Schritt

# removed = Once the new configuration is committed, nodes outside it can shut down, and a leader outside it steps down.
removed = Sobald die neue Konfiguration committet ist, dürfen Knoten, die nicht dazugehören, herunterfahren, und ein Leader, der nicht dazugehört, tritt zurück.

# removed-short = A removed node withdraws
removed-short = Ein entfernter Knoten zieht sich zurück

# members-only = Ignore a reply from a node outside the configuration, and a snapshot whose configuration lacks this node.
members-only = Ignoriere eine Antwort von einem Knoten außerhalb der Konfiguration und einen Snapshot, in dessen Konfiguration dieser Knoten fehlt.

# members-only-short = Only members take part
members-only-short = Nur Mitglieder nehmen teil

# note-no-reply = A request from an earlier term gets no reply, so its sender does not learn the later term from it.
note-no-reply = Eine Anfrage aus einem früheren Term bleibt unbeantwortet, sodass ihr Absender den späteren Term auf diesem Weg nicht erfährt.

# note-bare-reply = The reply is not marked as a rejection. It only carries the later term, which makes the old leader step down.
note-bare-reply = Die Antwort ist nicht als Ablehnung markiert. Sie trägt nur den späteren Term, der den alten Leader zurücktreten lässt.

# note-committed-prefix = The paper would check the log here and append any new entries. The leader will send those again.
note-committed-prefix = Im Paper würde hier das Log geprüft und um neue Einträge ergänzt. Der Leader wird diese erneut senden.

# note-hint = The rejection carries a hint: the logs cannot match beyond index { $index }.
note-hint = Die Ablehnung enthält einen Hinweis: Hinter Index { $index } können die Logs nicht übereinstimmen.

# note-heartbeat = A heartbeat is not an empty AppendEntries. It has no prevLogIndex, so the leader caps the commit index in it at the follower's matchIndex.
note-heartbeat = Ein Heartbeat ist kein leeres AppendEntries. Er hat keinen prevLogIndex, daher begrenzt der Leader den Commit-Index darin auf den matchIndex des Followers.

# note-lease = A node that has recently heard from its leader neither replies nor adopts the later term.
note-lease = Ein Knoten, der kürzlich von seinem Leader gehört hat, antwortet nicht und übernimmt auch den späteren Term nicht.

# note-pre-vote = PreVote is a trial election, which keeps a node that cannot win from raising everyone's term.
note-pre-vote = PreVote ist eine Probewahl. Sie verhindert, dass ein Knoten, der nicht gewinnen kann, den Term aller erhöht.

# note-known-leader = Figure 2 would allow this vote, because votedFor is still empty.
note-known-leader = Abbildung 2 würde diese Stimme erlauben, weil votedFor noch leer ist.

# note-timer-reset = Adopting the later term restarts the election timer, even though the vote is refused.
note-timer-reset = Die Übernahme des späteren Terms startet den Election-Timer neu, obwohl die Stimme verweigert wird.

# note-commit-by-vote = In this run, votes and vote requests also carry a commit index, which this node adopts.
note-commit-by-vote = In diesem Lauf tragen auch Stimmen und Stimmanfragen einen Commit-Index, den dieser Knoten übernimmt.

# note-defeat = In the paper, a candidate ignores refusals and waits for its timer.
note-defeat = Im Paper ignoriert ein Kandidat Absagen und wartet auf seinen Timer.

# note-no-op = A new leader appends a no-op entry at once, so that it can commit the entries of earlier terms.
note-no-op = Ein neuer Leader hängt sofort einen No-op-Eintrag an, damit er die Einträge früherer Terms committen kann.

# note-pipelining = The leader advances nextIndex as soon as it sends entries, without waiting for the reply.
note-pipelining = Der Leader rückt nextIndex schon beim Senden der Einträge vor, ohne auf die Antwort zu warten.

# note-skip = Figure 2 lowers nextIndex by one. Here the follower's hint, index { $index } with term { $term }, lets the leader skip all entries that cannot match.
note-skip = Abbildung 2 senkt nextIndex um eins. Hier kann der Leader dank dem Hinweis des Followers, Index { $index } mit Term { $term }, alle Einträge überspringen, die nicht passen können.

# note-fall-back = nextIndex had run ahead of the replies, so it falls back to matchIndex + 1 rather than by one.
note-fall-back = nextIndex war den Antworten vorausgeeilt und fällt daher auf matchIndex + 1 zurück statt nur um eins.

# note-resend = The leader does not retry on a timer. It sends again when a heartbeat reply comes from a follower that is behind.
note-resend = Der Leader wiederholt nicht nach einem Timer. Er sendet erneut, wenn ein Follower im Rückstand auf einen Heartbeat antwortet.

# note-own-disk = The leader writes to its disk while it replicates, and counts its own replica only when that write has finished.
note-own-disk = Der Leader schreibt auf seine Platte, während er repliziert, und zählt sein eigenes Replikat erst, wenn das Schreiben beendet ist.

# note-check-quorum = In the paper, a leader keeps its role until it sees a later term.
note-check-quorum = Im Paper behält ein Leader seine Rolle, bis er einen späteren Term sieht.

# note-kept-commit = The node also keeps a commit index on disk, so it does not begin again at 0.
note-kept-commit = Der Knoten speichert auch einen Commit-Index auf der Platte und beginnt daher nicht wieder bei 0.

# note-whole-snapshot = The snapshot travels as a single message, not in chunks.
note-whole-snapshot = Der Snapshot wird als eine einzige Nachricht übertragen, nicht in Teilstücken.

# note-kept-log = The node also keeps the entries that the snapshot covers, and only treats them as committed.
note-kept-log = Der Knoten behält auch die Einträge, die der Snapshot abdeckt, und behandelt sie lediglich als committet.

# note-when-applied = A configuration takes effect when the node applies it, not when it appends it.
note-when-applied = Eine Konfiguration wird wirksam, wenn der Knoten sie anwendet, nicht schon, wenn er sie anhängt.

# note-unapplied-change = A node does not stand for election while a committed configuration change is waiting to be applied.
note-unapplied-change = Ein Knoten kandidiert nicht, solange eine committete Konfigurationsänderung noch nicht angewendet ist.

# broken-vote = This node forgets its vote when it restarts, so it can vote twice in one term.
broken-vote = Dieser Knoten vergisst beim Neustart seine Stimme und kann daher in einem Term zweimal abstimmen.

# broken-unsynced = This node acknowledges entries before they are on its disk.
broken-unsynced = Dieser Knoten bestätigt Einträge, bevor sie auf seiner Platte stehen.

# broken-early = This leader responds to writes before they are committed.
broken-early = Dieser Leader beantwortet Writes, bevor sie committet sind.

# broken-counting = This leader commits any entry that a majority has, whatever its term.
broken-counting = Dieser Leader committet jeden Eintrag, den eine Mehrheit hat, gleich aus welchem Term.

# broken-at-once = This node changes several voters at once, without a joint configuration.
broken-at-once = Dieser Knoten ändert mehrere Voter auf einmal, ohne Joint-Konfiguration.

# broken-twice = This node may apply an entry a second time after a restart.
broken-twice = Dieser Knoten kann einen Eintrag nach einem Neustart ein zweites Mal anwenden.

# entries = { $count ->
#     [1] entry { $first }
#     [2] entries { $first } and { $last }
#    *[other] entries { $first } to { $last }
# }
entries = { $count ->
    [1] Eintrag { $first }
    [2] die Einträge { $first } und { $last }
   *[other] die Einträge { $first } bis { $last }
}

# entries-with-values = { $entries } ({ $values })
entries-with-values = { $entries } ({ $values })

# the-message = { $kind ->
#     [heartbeat] the heartbeat
#     [reply] the reply
#     [proposal] the proposal
#    *[other] the { $name }
# }
the-message = { $kind ->
    [heartbeat] den Heartbeat
    [reply] die Antwort
    [proposal] den Vorschlag
   *[other] das { $name }
}

# rejects-old-term = { $node } rejects { $message } because { $from }'s *term { $term }* is earlier than its own *term { $current }*.
rejects-old-term = { $node } lehnt { $message } ab, weil *Term { $term }* von { $from } vor seinem eigenen *Term { $current }* liegt.

# ignores-old-term = { $node } ignores { $message } because { $from }'s *term { $term }* is earlier than its own *term { $current }*.
ignores-old-term = { $node } ignoriert { $message }, weil *Term { $term }* von { $from } vor seinem eigenen *Term { $current }* liegt.

# ignores-stranger = { $node } ignores the reply because { $from } is not in its configuration.
ignores-stranger = { $node } ignoriert die Antwort, weil { $from } nicht zu seiner Konfiguration gehört.

# does-not-act = { $node } receives { $message } from { $from }, but does not act on it.
does-not-act = { $node } erhält { $message } von { $from }, reagiert aber nicht darauf.

# steps-down = { $node } steps down because { $from }'s *term { $term }* is later than its own *term { $current }*.
steps-down = { $node } tritt zurück, weil *Term { $term }* von { $from } nach seinem eigenen *Term { $current }* liegt.

# adopts-term = { $node } moves from *term { $current }* to *term { $term }*, which it learns from { $from }.
adopts-term = { $node } wechselt von *Term { $current }* zu *Term { $term }*, von dem er durch { $from } erfährt.

# skips-committed = { $node } skips the AppendEntries because prevLogIndex { $index } is below its commitIndex { $commit }.
skips-committed = { $node } überspringt das AppendEntries, weil prevLogIndex { $index } unter seinem commitIndex { $commit } liegt.

# rejects-missing = { $node } rejects the AppendEntries because it has no entry { $index }: its log ends at index { $last }.
rejects-missing = { $node } lehnt das AppendEntries ab, weil er keinen Eintrag { $index } hat: Sein Log endet bei Index { $last }.

# rejects-mismatch = { $node } rejects the AppendEntries because its entry { $index } is from *term { $own }*, not *term { $term }*.
rejects-mismatch = { $node } lehnt das AppendEntries ab, weil sein Eintrag { $index } aus *Term { $own }* stammt, nicht aus *Term { $term }*.

# rejects-compacted = { $node } rejects the AppendEntries because its snapshot ends with an entry { $index } that is not from *term { $term }*.
rejects-compacted = { $node } lehnt das AppendEntries ab, weil sein Snapshot mit einem Eintrag { $index } endet, der nicht aus *Term { $term }* stammt.

# truncates = { $node } deletes { $entries } because its entry { $index } is from *term { $own }*, but { $from }'s is from *term { $term }*.
truncates = { $node } löscht { $entries }, weil sein Eintrag { $index } aus *Term { $own }* stammt, der von { $from } aber aus *Term { $term }*.

# appends = { $node } appends { $entries } because its log matches { $from }'s up to index { $index }.
appends = { $node } hängt { $entries } an, weil sein Log bis Index { $index } mit dem von { $from } übereinstimmt.

# has-entries = { $node } already has { $entries }, so it accepts the AppendEntries without changing its log.
has-entries = { $node } hat { $entries } schon und nimmt das AppendEntries daher an, ohne sein Log zu ändern.

# accepts-empty = { $node } accepts the empty AppendEntries because its log matches { $from }'s up to index { $index }.
accepts-empty = { $node } nimmt das leere AppendEntries an, weil sein Log bis Index { $index } mit dem von { $from } übereinstimmt.

# learns-commit = { $node } learns from { $from } that it can commit { $entries }.
learns-commit = { $node } erfährt von { $from }, dass er { $entries } committen kann.

# follows = { $node } hears from { $from } and follows it as the leader of *term { $term }*.
follows = { $node } hört von { $from } und folgt ihm als Leader von *Term { $term }*.

# ignores-candidate = { $node } ignores { $from }'s { $name } because it still regards { $leader } as its leader.
ignores-candidate = { $node } ignoriert das { $name } von { $from }, weil er noch { $leader } für seinen Leader hält.

# ignores-as-leader = { $node } ignores { $from }'s { $name } because it still regards itself as the leader.
ignores-as-leader = { $node } ignoriert das { $name } von { $from }, weil er sich noch selbst für den Leader hält.

# grants = { $pre ->
#     [yes] { $node } would vote for { $from } in *term { $term }* because { $from }'s log is at least as up to date as its own.
#    *[no] { $node } votes for { $from } in *term { $term }* because { $from }'s log is at least as up to date as its own.
# }
grants = { $pre ->
    [yes] { $node } würde in *Term { $term }* für { $from } stimmen, weil dessen Log mindestens so aktuell ist wie sein eigenes.
   *[no] { $node } stimmt in *Term { $term }* für { $from }, weil dessen Log mindestens so aktuell ist wie sein eigenes.
}

# refuses = { $pre ->
#     [yes] { $node } refuses { $from } a pre-vote
#    *[no] { $node } refuses { $from } its vote
# }
refuses = { $pre ->
    [yes] { $node } lehnt das PreVote von { $from } ab
   *[no] { $node } verweigert { $from } seine Stimme
}

# refuses-voted = { $own ->
#     [yes] { $refuses } because it has already voted for itself in *term { $term }*.
#    *[no] { $refuses } because it has already voted for { $vote } in *term { $term }*.
# }
refuses-voted = { $own ->
    [yes] { $refuses }, weil er in *Term { $term }* schon für sich selbst gestimmt hat.
   *[no] { $refuses }, weil er in *Term { $term }* schon für { $vote } gestimmt hat.
}

# refuses-led = { $refuses } because { $leader } already leads *term { $term }*.
refuses-led = { $refuses }, weil { $leader } schon Leader von *Term { $term }* ist.

# refuses-last-term = { $refuses } because its own log ends in *term { $own }*, and { $from }'s only in *term { $term }*.
refuses-last-term = { $refuses }, weil sein eigenes Log in *Term { $own }* endet, das von { $from } aber schon in *Term { $term }*.

# refuses-shorter = { $refuses } because both logs end in *term { $term }*, but its own is longer: { $own } entries against { $index }.
refuses-shorter = { $refuses }, weil beide Logs in *Term { $term }* enden, seines aber länger ist: { $own } Einträge gegenüber { $index }.

# refuses-snapshot = { $refuses } because its own snapshot is more up to date than { $from }'s log.
refuses-snapshot = { $refuses }, weil sein eigener Snapshot aktueller ist als das Log von { $from }.

# refuses-old-term = { $node } refuses { $from } a pre-vote for *term { $term }* because it is already in *term { $current }*.
refuses-old-term = { $node } lehnt das PreVote von { $from } für *Term { $term }* ab, weil er schon in *Term { $current }* ist.

# asks-first = { $node } asks the other voters whether they would elect it in *term { $term }*.
asks-first = { $node } fragt die anderen Voter, ob sie ihn in *Term { $term }* wählen würden.

# times-out-and-asks = { $node } times out and asks the other voters whether they would elect it in *term { $term }*.
times-out-and-asks = { $node } fragt nach einem Timeout die anderen Voter, ob sie ihn in *Term { $term }* wählen würden.

# campaigns = { $node } starts an election for *term { $term }* and votes for itself.
campaigns = { $node } beginnt eine Wahl für *Term { $term }* und stimmt für sich selbst.

# times-out = { $node } times out, so it starts an election for *term { $term }* and votes for itself.
times-out = Der Timer von { $node } läuft ab, daher beginnt er eine Wahl für *Term { $term }* und stimmt für sich selbst.

# takes-over = { $from } hands over its leadership, so { $node } starts an election for *term { $term }* at once.
takes-over = { $from } übergibt die Führung, daher beginnt { $node } sofort eine Wahl für *Term { $term }*.

# cannot-campaign = { $node } times out, but it must apply a configuration change before it can start an election.
cannot-campaign = Der Timer von { $node } läuft ab, doch vor einer Wahl muss er erst eine Konfigurationsänderung anwenden.

# gets-pre-vote = { $from } would vote for { $node }, but { $node } has not counted a majority of pre-votes yet.
gets-pre-vote = { $from } würde für { $node } stimmen, aber { $node } hat noch keine Mehrheit an PreVote-Zusagen gezählt.

# misses-pre-vote = { $from } would not vote for { $node }, which keeps waiting for a majority of pre-votes.
misses-pre-vote = { $from } würde nicht für { $node } stimmen, der weiter auf eine Mehrheit an PreVote-Zusagen wartet.

# wins-pre-vote = A majority would vote for { $node }, so it starts an election for *term { $term }*.
wins-pre-vote = Eine Mehrheit würde für { $node } stimmen, daher beginnt er eine Wahl für *Term { $term }*.

# gets-vote = { $node } receives { $from }'s vote, but the votes of { $voters } are not yet a majority.
gets-vote = { $node } erhält die Stimme von { $from }, aber die Stimmen von { $voters } sind noch keine Mehrheit.

# misses-vote = { $node } learns that { $from } has refused its vote, and keeps waiting for a majority.
misses-vote = { $node } erfährt, dass { $from } ihm die Stimme verweigert hat, und wartet weiter auf eine Mehrheit.

# wins = { $node } becomes the leader of *term { $term }* with the votes of { $voters }.
wins = { $node } wird mit den Stimmen von { $voters } Leader von *Term { $term }*.

# wins-alone = { $node } becomes the leader of *term { $term }* because its own vote is a majority.
wins-alone = { $node } wird Leader von *Term { $term }*, weil seine eigene Stimme schon die Mehrheit ist.

# gives-up = { $node } becomes a follower again because, after { $from }'s refusal, it can no longer win a majority.
gives-up = { $node } wird wieder Follower, weil er nach der Absage von { $from } keine Mehrheit mehr erreichen kann.

# already-leads = { $node } already leads *term { $term }*, so { $from }'s reply no longer matters.
already-leads = { $node } ist schon Leader von *Term { $term }*, daher spielt die Antwort von { $from } keine Rolle mehr.

# no-longer-asks = { $node } ignores { $from }'s reply because it is no longer waiting for it.
no-longer-asks = { $node } ignoriert die Antwort von { $from }, weil er nicht mehr auf sie wartet.

# backs-up = { $from } has rejected prevLogIndex { $index }, so { $node } lowers { $from }'s nextIndex to { $next }.
backs-up = { $from } hat prevLogIndex { $index } abgelehnt, daher senkt { $node } dessen nextIndex auf { $next }.

# backs-up-plain = { $from } reports that its log does not match at index { $index }, so { $node } goes back to entry { $next }.
backs-up-plain = { $from } meldet, dass sein Log bei Index { $index } nicht passt, also geht { $node } auf Eintrag { $next } zurück.

# retries = { $from } has rejected prevLogIndex { $index }, so { $node } lowers { $from }'s nextIndex to { $next } and tries again from there.
retries = { $from } hat prevLogIndex { $index } abgelehnt, daher senkt { $node } dessen nextIndex auf { $next } und versucht es ab dort erneut.

# backs-up-to-snapshot = { $from } has rejected prevLogIndex { $index } and needs entries that { $node } has compacted, so { $node } sends its snapshot.
backs-up-to-snapshot = { $from } hat prevLogIndex { $index } abgelehnt und braucht schon kompaktierte Einträge, daher sendet { $node } seinen Snapshot.

# backs-up-to-snapshot-plain = { $from } needs entries that { $node } has compacted, so { $node } falls back on its snapshot.
backs-up-to-snapshot-plain = { $from } braucht Einträge, die { $node } kompaktiert hat, also greift { $node } auf seinen Snapshot zurück.

# old-rejection = { $node } ignores { $from }'s rejection at index { $index } because it has moved on from that request.
old-rejection = { $node } ignoriert die Ablehnung von { $from } bei Index { $index }, weil diese Anfrage inzwischen überholt ist.

# old-acknowledgement = { $node } already knows that { $from }'s log matches its own up to index { $index }.
old-acknowledgement = { $node } weiß schon, dass das Log von { $from } bis Index { $index } mit seinem eigenen übereinstimmt.

# records = { $from } acknowledges the entries up to index { $index }, so { $node } raises { $from }'s matchIndex to { $index }.
records = { $from } bestätigt die Einträge bis Index { $index }, daher erhöht { $node } dessen matchIndex auf { $index }.

# stores = { $node } now has the entries up to index { $index } on its own disk, which counts as one replica.
stores = { $node } hat die Einträge bis Index { $index } jetzt auf der eigenen Platte, was als ein Replikat zählt.

# commits = { $node } commits { $entries } because it counts a majority for entry { $index }, from the current *term { $term }*.
commits = { $node } committet { $entries }, weil er für Eintrag { $index } aus dem aktuellen *Term { $term }* eine Mehrheit zählt.

# commits-one = { $node } counts a majority for { $entries }, and commits it because it is from the current *term { $term }*.
commits-one = { $node } zählt für { $entries } eine Mehrheit und committet ihn, weil er aus dem aktuellen *Term { $term }* stammt.

# does-not-commit = { $node } counts a majority for entry { $index }, but does not commit it because it is from *term { $term }*, not *term { $current }*.
does-not-commit = { $node } zählt für Eintrag { $index } eine Mehrheit, committet ihn aber nicht, weil er aus *Term { $term }* stammt, nicht aus *Term { $current }*.

# commits-by-counting = { $node } counts a majority for entry { $index } and commits it, although it is from *term { $term }*, not *term { $current }*.
commits-by-counting = { $node } zählt für Eintrag { $index } eine Mehrheit und committet ihn, obwohl er aus *Term { $term }* stammt, nicht aus *Term { $current }*.

# proposes = { $node } appends { $entries } to its log in *term { $term }*.
proposes = { $node } hängt in *Term { $term }* { $entries } an sein Log an.

# sends = { $node } sends { $entries } to { $to }, with prevLogIndex { $index } and prevLogTerm { $term }.
sends = { $node } sendet { $entries } an { $to }, mit prevLogIndex { $index } und prevLogTerm { $term }.

# probes = { $node } probes { $to }'s log with an empty AppendEntries, with prevLogIndex { $index } and prevLogTerm { $term }.
probes = { $node } sondiert das Log von { $to } mit einem leeren AppendEntries, mit prevLogIndex { $index } und prevLogTerm { $term }.

# sends-snapshot = { $node } sends { $to } its snapshot up to index { $index } because it has compacted entries that { $to } needs.
sends-snapshot = { $node } sendet { $to } seinen Snapshot bis Index { $index }, weil er Einträge kompaktiert hat, die { $to } braucht.

# probes-again = Messages to { $to } may have been lost, so { $node } will probe { $to }'s log again from nextIndex { $next }.
probes-again = Nachrichten an { $to } könnten verloren sein, daher wird { $node } dessen Log ab nextIndex { $next } erneut sondieren.

# hands-over = { $node } hands over its leadership by telling { $to } to start an election at once.
hands-over = { $node } übergibt die Führung, indem er { $to } auffordert, sofort eine Wahl zu beginnen.

# loses-quorum = { $node } steps down because it has not heard from a majority recently.
loses-quorum = { $node } tritt zurück, weil er in letzter Zeit von keiner Mehrheit gehört hat.

# compacts = { $node } has saved a snapshot up to index { $index }, and keeps its log from index { $first } on.
compacts = { $node } hat einen Snapshot bis Index { $index } gespeichert und behält sein Log ab Index { $first }.

# ignores-old-snapshot = { $node } ignores the snapshot because it ends at index { $index }, below its commitIndex { $commit }.
ignores-old-snapshot = { $node } ignoriert den Snapshot, weil dieser bei Index { $index } endet, also vor seinem commitIndex { $commit }.

# ignores-foreign-snapshot = { $node } ignores the snapshot because the configuration in it does not include { $node }.
ignores-foreign-snapshot = { $node } ignoriert den Snapshot, weil { $node } in dessen Konfiguration nicht vorkommt.

# keeps-log = { $node } keeps its log because it already has the snapshot's last entry, { $index } from *term { $term }*.
keeps-log = { $node } behält sein Log, weil er den letzten Eintrag des Snapshots, { $index } aus *Term { $term }*, schon hat.

# installs = { $node } replaces its log and state with { $from }'s snapshot because it lacks entry { $index } from *term { $term }*.
installs = { $node } ersetzt Log und Zustand durch den Snapshot von { $from }, weil ihm Eintrag { $index } aus *Term { $term }* fehlt.

# enters-joint = { $node } enters joint consensus, in which it needs a majority of both the old and the new voters.
enters-joint = { $node } geht in den Joint Consensus über, in dem er je eine Mehrheit der alten und der neuen Voter braucht.

# leaves-joint = { $node } leaves joint consensus, so only the votes of { $voters } count from now on.
leaves-joint = { $node } verlässt den Joint Consensus, daher zählen ab jetzt nur die Stimmen von { $voters }.

# reconfigures = { $node } applies a configuration change, after which only the votes of { $voters } count.
reconfigures = { $node } wendet eine Konfigurationsänderung an, nach der nur die Stimmen von { $voters } zählen.

# is-removed = { $node } shuts down because it has been removed from the cluster.
is-removed = { $node } fährt herunter, weil er aus dem Cluster entfernt wurde.

# applies = { $node } applies { $entries } to its state machine.
applies = { $node } wendet { $entries } auf seine Zustandsmaschine an.

# releases = { $node } finishes a disk write and sends the messages that waited for it.
releases = { $node } ist mit dem Schreiben auf die Platte fertig und sendet die Nachrichten, die darauf gewartet haben.

# goes-down = { $node } goes down and keeps only what is on its disk: *term { $term }*, its vote, and its log up to index { $last }.
goes-down = { $node } fällt aus und behält nur, was auf seiner Platte steht: *Term { $term }*, seine Stimme und sein Log bis Index { $last }.

# starts = { $node } starts as a follower in *term { $term }*, and its log ends at index { $last }.
starts = { $node } startet als Follower in *Term { $term }*, und sein Log endet bei Index { $last }.

# resumes = { $node } works through the messages that arrived while it could not run.
resumes = { $node } arbeitet die Nachrichten ab, die eingetroffen sind, während er nicht laufen konnte.

# holds-back = { $node } prepares a message for { $to }, but holds it back until its own disk write has finished.
holds-back = { $node } bereitet eine Nachricht an { $to } vor, hält sie aber zurück, bis das Schreiben auf die Platte beendet ist.

# group-queries = Read-only queries
group-queries = Leseanfragen

# source-section = Raft paper, { $section }
source-section = Raft-Paper, { $section }

# covered = Skip the entries that the snapshot covers, because they are committed.
covered = Überspringe die Einträge, die der Snapshot abdeckt, denn sie sind committet.

# covered-short = Skip what the snapshot covers
covered-short = Überspringe, was der Snapshot abdeckt

# known-snapshot = Ignore a snapshot that is no newer than the node's own, or that contradicts a committed entry.
known-snapshot = Ignoriere einen Snapshot, der nicht neuer als der eigene ist oder einem committeten Eintrag widerspricht.

# save-snapshot = Once a snapshot is complete, save it in place of the previous one, and only then shorten the log.
save-snapshot = Speichere einen vollständigen Snapshot anstelle des vorigen und kürze erst dann das Log.

# save-snapshot-short = Save the snapshot, then shorten the log
save-snapshot-short = Erst speichern, dann das Log kürzen

# recover = After a restart, load the snapshot and set commitIndex and lastApplied to its last index. Keep only entries that continue it.
recover = Lade nach einem Neustart den Snapshot und setze commitIndex und lastApplied auf seinen letzten Index. Behalte nur Einträge, die ihn fortsetzen.

# recover-short = Start from the snapshot
recover-short = Starte mit dem Snapshot

# recover-plain = After a restart, load the snapshot and keep only the entries that continue it.
recover-plain = Lade nach einem Neustart den Snapshot und behalte nur die Einträge, die ihn fortsetzen.

# latest = Use the newest configuration in the log or the snapshot, even before it is committed. If its entry is deleted, return to the previous one.
latest = Verwende die neueste Konfiguration in Log oder Snapshot, auch vor ihrem Commit. Wird ihr Eintrag gelöscht, kehre zur vorigen zurück.

# latest-short = Use the newest configuration
latest-short = Verwende die neueste Konfiguration

# one-change = Begin a change only once the previous one is committed. A single-server change also needs a committed entry from the current term.
one-change = Beginne eine Änderung erst, wenn die vorige committet ist. Die Änderung eines einzelnen Servers braucht zudem einen committeten Eintrag aus dem aktuellen Term.

# one-change-short = Make one change at a time
one-change-short = Eine Änderung nach der anderen

# disregard = When the members change, ignore candidates while the leader is in contact, so that removed nodes cannot depose it.
disregard = Ignoriere bei wechselnden Mitgliedern Kandidaten, solange Kontakt zum Leader besteht, damit entfernte Knoten ihn nicht absetzen.

# know-commit = Answer a query only after committing an entry from the current term, because until then commitIndex may be too low.
know-commit = Beantworte eine Anfrage erst nach dem Commit eines Eintrags aus dem aktuellen Term, denn bis dahin kann commitIndex zu niedrig sein.

# know-commit-short = First commit an entry of this term
know-commit-short = Committe zuerst im aktuellen Term

# know-commit-plain = Answer a query only after committing an entry from the current term.
know-commit-plain = Beantworte eine Anfrage erst nach dem Commit eines Eintrags aus dem aktuellen Term.

# confirm = Answer a query only once a majority has replied to messages sent after it arrived, because there may be a newer leader.
confirm = Beantworte eine Anfrage erst, wenn eine Mehrheit auf danach gesendete Nachrichten geantwortet hat, denn es kann einen neueren Leader geben.

# confirm-short = A majority must confirm the leader
confirm-short = Eine Mehrheit muss den Leader bestätigen

# await-index = Ask the leader for its commit index, and answer a linearizable read only after applying the log up to this read index.
await-index = Frage den Leader nach seinem Commit-Index und beantworte einen linearisierbaren Read erst, wenn das Log bis zu diesem Read-Index angewendet ist.

# await-index-short = Apply up to the read index, then answer
await-index-short = Bis zum Read-Index anwenden, dann antworten

# records-plain = { $node } learns that { $from }'s log now matches its own up to entry { $index }.
records-plain = { $node } erfährt, dass das Log von { $from } jetzt bis Eintrag { $index } mit dem eigenen übereinstimmt.

# sends-plain = { $node } sends { $entries } to { $to }.
sends-plain = { $node } sendet { $entries } an { $to }.

# probes-plain = { $node } sets out to check how far { $to }'s log matches its own.
probes-plain = { $node } will prüfen, wie weit das Log von { $to } mit dem eigenen übereinstimmt.

# skips-plain = { $node } skips { $from }'s outdated message, because its own log is already committed up to entry { $commit }.
skips-plain = { $node } überspringt die veraltete Nachricht von { $from }, weil das eigene Log schon bis Eintrag { $commit } committet ist.
