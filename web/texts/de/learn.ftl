# new-here = New here?
new-here = Neu hier?

# go-on = Pick up where you left off
go-on = Mach weiter, wo du warst

# up-next = Up next
up-next = Als Nächstes

# all-done = You have completed the course
all-done = Du hast den Kurs abgeschlossen

# begin = Start
begin = Starten

# resume = Continue
resume = Fortsetzen

# place = step { $step } of { $steps }
place = Schritt { $step }/{ $steps }

# minutes = { $count } min
minutes = { $count } min

# again = { $count ->
#     [one] Review 1 question
#    *[other] Review { $count } questions
# }
again = { $count ->
    [one] 1 Frage wiederholen
   *[other] { $count } Fragen wiederholen
}

# test = Quiz on your lessons
test = Quiz zu deinen Lektionen

# writes = Writes
writes = Schreiben

# elections = Elections
elections = Wahlen

# failures = When nodes fail
failures = Ausfälle

# figures = The paper's figures
figures = Die Abbildungen des Papers

# clients = Clients and reads
clients = Clients

# operations = Running a cluster
operations = Betrieb

# systems = Other systems
systems = Systeme

# systems-note = See how Redis, ZooKeeper and Consul handle the same faults, both side by side with etcd and on their own.
systems-note = Sieh dir an, wie Redis, ZooKeeper und Consul mit denselben Störungen umgehen, im Vergleich mit etcd und für sich allein.

# rules = Break a rule
rules = Regelbruch

# rules-note = Each of these rules protects a guarantee of Raft or etcd. Break one and see what goes wrong.
rules-note = Jede dieser Regeln schützt eine Garantie von Raft oder etcd. Brich eine und sieh, was schiefgeht.

# share-done = { $done } of { $all } done
share-done = { $done } von { $all } erledigt

# lesson-count = { $count ->
#     [one] 1 lesson
#    *[other] { $count } lessons
# }
lesson-count = { $count ->
    [one] 1 Lektion
   *[other] { $count } Lektionen
}

# task-count = { $count ->
#     [one] 1 task
#    *[other] { $count } tasks
# }
task-count = { $count ->
    [one] 1 Aufgabe
   *[other] { $count } Aufgaben
}

# task = task
task = Aufgabe

# done = done
done = erledigt

# next-lesson = Next lesson
next-lesson = Nächste Lektion

# next-task = Next task
next-task = Nächste Aufgabe

# to-path = Back to course
to-path = Zum Kurs

# progress = Progress
progress = Fortschritt

# progress-note = To continue on another device, save your progress as a file and load it there. It is added to what you have done on that device.
progress-note = Um auf einem anderen Gerät weiterzumachen, speichere deinen Fortschritt als Datei und lade sie dort. Er kommt zu dem hinzu, was du dort schon getan hast.

# save-progress = Save progress
save-progress = Fortschritt speichern

# load-progress = Load progress
load-progress = Fortschritt laden

# not-stored = This browser cannot store your progress, because its storage is full or blocked. Save it as a file before you close the page.
not-stored = Dieser Browser kann deinen Fortschritt nicht speichern, weil sein Speicher voll oder gesperrt ist. Sichere ihn als Datei, bevor du die Seite schließt.

# progress-loaded = The progress in the file has been added to yours.
progress-loaded = Der Fortschritt aus der Datei wurde zu deinem hinzugefügt.

# bad-progress = The progress in this file cannot be loaded: { $reason }.
bad-progress = Der Fortschritt in dieser Datei lässt sich nicht laden: { $reason }.

# start-here = New to this? Start here
start-here = Neu dabei? Hier starten

# resume-course = Continue the course
resume-course = Kurs fortsetzen

# headline = Learn Raft, one idea at a time
headline = Raft lernen, Idee für Idee

# writes-terms = Log replication, catching up, snapshot
writes-terms = Log-Replikation, Aufholen, Snapshot

# elections-terms = Quorum, term, heartbeat, split vote, PreVote
elections-terms = Quorum, Term, Heartbeat, Split Vote, PreVote

# failures-terms = Failover, network partition, split brain, data loss
failures-terms = Failover, Netzwerkpartition, Split Brain, Datenverlust

# figures-terms = Safety, joint consensus, log compaction
figures-terms = Sicherheit, Joint Consensus, Log-Kompaktierung

# clients-terms = Linearizability, retry, watch, lease, lock
clients-terms = Linearisierbarkeit, Wiederholung, Watch, Lease, Sperre

# operations-terms = Membership, latency, quorum loss, backup
operations-terms = Mitgliedschaft, Latenz, Quorumverlust, Backup

# introduction = Read “Raft in ten minutes”
introduction = „Raft in zehn Minuten“ lesen (englisch)

# basics = The whole idea
basics = Die Grundidee

# basics-terms = Copies, elections, writes, reads and crashes, in about 25 minutes
basics-terms = Kopien, Wahlen, Writes, Reads und Abstürze in etwa 25 Minuten

# etcd-basics = Read “etcd for beginners”
etcd-basics = „etcd für Einsteiger“ lesen (englisch)
