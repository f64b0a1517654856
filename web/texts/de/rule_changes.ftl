# title = Change a rule
title = Eine Regel ändern

# offered = Ways to get it wrong
offered = Mögliche Fehler

# clients = Clients
clients = Clients

# duplicates = Execute a client's request only once, even if the log has it twice.
duplicates = Führe die Anfrage eines Clients nur einmal aus, auch wenn sie zweimal im Log steht.

# reads = Put reads through the log, like writes.
reads = Führe Reads wie Writes über das Log aus.

# restore = Restore the rule
restore = Regel wiederherstellen

# verdict = { $harm ->
#     [safety] This change *can violate* { $property }.
#     [progress] This change *can stop all progress*.
#     [time] This change *only costs time*.
#    *[none] This change *did no harm* in any run that we tried.
# }
verdict = { $harm ->
    [safety] Diese Änderung *kann* { $property } *verletzen*.
    [progress] Diese Änderung *kann jeden Fortschritt verhindern*.
    [time] Diese Änderung *kostet nur Zeit*.
   *[none] Diese Änderung hat in unseren Testläufen *keinen Schaden angerichtet*.
}

# size = The shortest run that we found has { SPELL($nodes) } { $nodes ->
#     [one] node
#    *[other] nodes
# } and { SPELL($steps) } { $steps ->
#     [one] step.
#    *[other] steps.
# }
size = Der kürzeste Lauf, den wir gefunden haben, hat { $nodes ->
    [one] einen Knoten
   *[other] { SPELL($nodes) } Knoten
} und { $steps ->
    [one] einen Schritt.
   *[other] { SPELL($steps) } Schritte.
}

# with-change = With your rule, at step { $step }
with-change = Mit deiner Regel, in Schritt { $step }

# with-rule = With Raft's rule
with-rule = Mit der Regel von Raft

# violated = In the end, { $property } is violated.
violated = Am Ende ist { $property } verletzt.

# not-violated = No property is violated.
not-violated = Keine Eigenschaft ist verletzt.

# written = The write succeeds after { $time }.
written = Der Write gelingt nach { $time }.

# not-written = No write has succeeded after { $time }.
not-written = Nach { $time } ist noch kein Write gelungen.

# find = Let me find it myself
find = Selbst herausfinden

# ask = Ask the class first
ask = Erst den Kurs fragen

# play-etcd = Play it on etcd
play-etcd = Auf etcd abspielen

# switch-on = Use it in this cluster
switch-on = In diesem Cluster nutzen

# start = Start a cluster with it
start = Cluster damit starten

# to-table = Use it with a table
to-table = Mit einer Tabelle nutzen

# back = Back to the rule
back = Zurück zur Regel

# in-table = The cluster will run modified Raft ({ $names }), but the answers are those for correct Raft.
in-table = Der Cluster läuft dann mit verändertem Raft ({ $names }), aber die Antworten gelten für korrektes Raft.

# set = { $is-on ->
#     [yes] From now on, the nodes run with the change { $name }.
#    *[no] From now on, the nodes run without the change { $name }.
# }
set = { $is-on ->
    [yes] Ab jetzt laufen die Knoten mit der Änderung { $name }.
   *[no] Ab jetzt laufen die Knoten ohne die Änderung { $name }.
}

# leads = { $node } leads term { $term }.
leads = { $node } ist Leader in Term { $term }.

# stands = { $node } is a candidate in term { $term }.
stands = { $node } ist Kandidat in Term { $term }.

# loses = { $node } stands in term { $term }, but learns of term { $later }.
loses = { $node } kandidiert in Term { $term }, erfährt aber von Term { $later }.

# votes = { $node } gives { $candidate } its vote in term { $term }.
votes = { $node } gibt { $candidate } in Term { $term } seine Stimme.

# knows = { $node } has committed { $entries }.
knows = { $node } hat { $entries } committet.

# sends = { $is-empty ->
#     [yes] { $node } sends a heartbeat to { $to }.
#    *[no] { $node } sends AppendEntries to { $to }.
# }
sends = { $is-empty ->
    [yes] { $node } sendet einen Heartbeat an { $to }.
   *[no] { $node } sendet ein AppendEntries an { $to }.
}

# answers = { $accepts ->
#     [yes] { $node } accepts { $from }'s AppendEntries.
#    *[no] { $node } rejects { $from }'s AppendEntries.
# }
answers = { $accepts ->
    [yes] { $node } nimmt das AppendEntries von { $from } an.
   *[no] { $node } lehnt das AppendEntries von { $from } ab.
}

# ignores = { $node } ignores the message from { $from }.
ignores = { $node } ignoriert die Nachricht von { $from }.

# writes = { $node } writes { $entries }.
writes = { $node } schreibt { $entries }.

# deletes = { $node } loses { $entries }.
deletes = { $node } verliert { $entries }.

# commits = { $node } commits { $entries }.
commits = { $node } committet { $entries }.

# forgets = { $node } forgets its vote.
forgets = { $node } vergisst seine Stimme.

# resets = { $node } restarts its election timer.
resets = { $node } startet seinen Election-Timer neu.

# halts = { $node } halts because its log would have a gap, or is too short for its commitIndex or a nextIndex.
halts = { $node } stoppt, weil sein Log eine Lücke hätte oder für seinen commitIndex oder einen nextIndex zu kurz ist.

# restarts = { $node } crashes and restarts.
restarts = { $node } stürzt ab und startet neu.

# requests = A client sends { $command }.
requests = Ein Client sendet { $command }.

# responds = The client receives { $response }.
responds = Der Client erhält { $response }.

# let-run = The nodes now run by themselves, and a client tries to write.
let-run = Die Knoten laufen jetzt von selbst, und ein Client versucht zu schreiben.

# question = What is the worst that this change can do?
question = Was kann diese Änderung schlimmstenfalls anrichten?

# choice = { $harm ->
#     [safety] It can violate a safety property
#     [progress] It can bring all progress to a halt
#     [time] It can make the cluster slower
#    *[none] It makes no real difference
# }
choice = { $harm ->
    [safety] Sie kann eine Sicherheitseigenschaft verletzen
    [progress] Sie kann jeden Fortschritt zum Erliegen bringen
    [time] Sie kann den Cluster langsamer machen
   *[none] Sie macht kaum einen Unterschied
}

# task-safety = Find a run that violates a property. The nodes act only when you tell them to, with `stand`, `propose` and `replicate`.
task-safety = Finde einen Lauf, der eine Eigenschaft verletzt. Die Knoten handeln nur, wenn du sie mit `stand`, `propose` und `replicate` dazu anweist.

# task-progress = Get the cluster stuck, and show it with `put a 1`.
task-progress = Bring den Cluster zum Stillstand und zeige das mit `put a 1`.

# goal-safety = A property is violated
goal-safety = Eine Eigenschaft ist verletzt

# goal-progress = A write fails despite a majority
goal-progress = Ein Write scheitert trotz Mehrheit

# hint = Try { $lines }.
hint = Versuch es mit { $lines }.

# two-leaders = Two nodes have led the same term.
two-leaders = Zwei Knoten waren Leader desselben Terms.

# lacks-entry = A leader lacks a committed entry, so that write can be lost.
lacks-entry = Einem Leader fehlt ein committeter Eintrag, der so verloren gehen kann.

# logs-differ = Two logs have an entry with the same index and term, but are not identical up to there.
logs-differ = Zwei Logs haben einen Eintrag mit gleichem Index und Term, sind bis dort aber nicht identisch.

# states-differ = Two nodes have applied different commands at the same index.
states-differ = Zwei Knoten haben am selben Index verschiedene Befehle angewendet.

# wrong-response = A client has received a response that a single computer would never have given.
wrong-response = Ein Client hat eine Antwort erhalten, die ein einzelner Rechner nie gegeben hätte.

# has-voted = { $node } has voted for { $candidate } in term { $term }.
has-voted = { $node } hat in Term { $term } für { $candidate } gestimmt.

# retries = No response comes in time, so the client sends the same request again.
retries = Die Antwort bleibt aus, also sendet der Client dieselbe Anfrage erneut.

# delayed = The message from { $from } to { $to } is delayed.
delayed = Die Nachricht von { $from } an { $to } verspätet sich.

# arrives = { $from }'s delayed message from term { $term } reaches { $to }.
arrives = Die verspätete Nachricht von { $from } aus Term { $term } erreicht { $to }.

# overwrites = { $node } overwrites its entry { $index } from term { $term }.
overwrites = { $node } überschreibt seinen Eintrag { $index } aus Term { $term }.

# voted-twice = { $node } has now voted twice in term { $term }, first for { $first } and then for { $second }.
voted-twice = { $node } hat in Term { $term } nun zweimal abgestimmt, erst für { $first } und dann für { $second }.

# cause = The cause is the changed rule: “{ $rule }”
cause = Die Ursache ist die geänderte Regel: „{ $rule }“

# demands = That property says: “{ $statement }”
demands = Diese Eigenschaft besagt: „{ $statement }“

# repaired = The leader thus repairs the log: { $overwrite }
repaired = So repariert der Leader das Log: { $overwrite }

# instructive = The ten most instructive mistakes
instructive = Die zehn lehrreichsten Fehler

# only-reported = Show only mistakes that real projects have made
only-reported = Nur Fehler aus echten Projekten zeigen

# reported = Reports of this mistake:
reported = Berichte über diesen Fehler:

# sends-snapshot = { $node } sends its snapshot to { $to }.
sends-snapshot = { $node } sendet seinen Snapshot an { $to }.

# saves = { $node } saves a snapshot through index { $index }.
saves = { $node } speichert einen Snapshot bis Index { $index }.

# interrupted = { $node } crashes between the two writes of a snapshot.
interrupted = { $node } stürzt zwischen den beiden Plattenzugriffen für einen Snapshot ab.

# task-commands = You will also need { $commands }.
task-commands = Du brauchst außerdem { $commands }.

# answers-query = { $node } answers a read-only query.
answers-query = { $node } beantwortet einen Read.

# steps-down = { $node } steps down.
steps-down = { $node } tritt zurück.

# vote-changed = A node has voted for two candidates in one term.
vote-changed = Ein Knoten hat in einem Term für zwei Kandidaten gestimmt.

# refused = The node refuses { $command }.
refused = Der Knoten lehnt { $command } ab.
