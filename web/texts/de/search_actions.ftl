# add-node = Add a node
add-node = Knoten hinzufügen

# add-node-about = Let a new member join the cluster.
add-node-about = Ein neues Mitglied tritt dem Cluster bei.

# remove-node = Remove a node
remove-node = Knoten entfernen

# remove-node-about = Take a member other than the leader out of the cluster.
remove-node-about = Ein Mitglied, das nicht Leader ist, verlässt den Cluster.

# crash-leader = Crash the leader
crash-leader = Leader abstürzen lassen

# crash-leader-about = Kill the node that leads now.
crash-leader-about = Der aktuelle Leader wird hart beendet.

# crash-follower = Crash a follower
crash-follower = Follower abstürzen lassen

# crash-follower-about = Kill one of the nodes that follow.
crash-follower-about = Einer der Follower wird hart beendet.

# restart-nodes = Restart the crashed nodes
restart-nodes = Abgestürzte Knoten neu starten

# restart-nodes-about = Bring them back with what their disks hold.
restart-nodes-about = Sie kehren mit ihren gespeicherten Daten zurück.

# pause-leader = Pause the leader
pause-leader = Leader pausieren

# pause-leader-about = Freeze its process until you resume it.
pause-leader-about = Sein Prozess steht still, bis du ihn fortsetzt.

# resume-nodes = Resume the paused nodes
resume-nodes = Pausierte Knoten weiterlaufen lassen

# resume-nodes-about = Let them continue where they stopped.
resume-nodes-about = Sie machen dort weiter, wo sie angehalten wurden.

# partition = Partition the network
partition = Netzwerk partitionieren

# partition-about = Split the cluster into two sides that cannot reach each other.
partition-about = Der Cluster zerfällt in zwei Seiten, die einander nicht erreichen.

# heal = Heal the network
heal = Netzwerk reparieren

# heal-about = Reconnect all links that are cut.
heal-about = Alle getrennten Verbindungen werden repariert.

# write = Write a value
write = Wert schreiben

# write-about = Let a client put a new value under a key.
write-about = Ein Client schreibt einen neuen Wert unter einen Schlüssel.

# step-through = Step through a write
step-through = Schrittweise schreiben

# step-through-about = Follow one write with the arrow keys, step by step.
step-through-about = Einen Write mit den Pfeiltasten Schritt für Schritt verfolgen.

# play = Play or pause
play = Abspielen oder anhalten

# play-about = Start or stop the simulation.
play-about = Startet oder stoppt die Simulation.

# faster = Speed up
faster = Schneller abspielen

# faster-about = Make the animation faster.
faster-about = Die Animation läuft schneller.

# slower = Slow down
slower = Langsamer abspielen

# slower-about = Make the animation slower.
slower-about = Die Animation läuft langsamer.

# undo = Undo
undo = Rückgängig machen

# undo-about = Take back your last action.
undo-about = Nimmt deine letzte Aktion zurück.

# redo = Redo
redo = Wiederholen

# redo-about = Bring back the action that you have undone.
redo-about = Stellt die zurückgenommene Aktion wieder her.

# new-run = Reset the cluster
new-run = Cluster zurücksetzen

# new-run-about = Start over with a new run and keep the previous one.
new-run-about = Ein neuer Lauf beginnt, und der vorige bleibt erhalten.

# view-cluster = Show the cluster view
view-cluster = Cluster-Ansicht zeigen

# view-cluster-about = See the nodes and the messages between them.
view-cluster-about = Zeigt die Knoten und die Nachrichten zwischen ihnen.

# view-logs = Show the Logs view
view-logs = Log-Ansicht zeigen

# view-logs-about = See a row for each node and a column for each index.
view-logs-about = Zeigt eine Zeile je Knoten und eine Spalte je Index.

# view-sequence = Show the sequence diagram
view-sequence = Sequenzdiagramm zeigen

# view-sequence-about = See the messages as arrows over time.
view-sequence-about = Zeigt die Nachrichten als Pfeile im Zeitverlauf.

# console = Open the console
console = Konsole öffnen

# console-about = Type commands as in a terminal.
console-about = Gib Befehle ein wie in einem Terminal.

# faults = Faults
faults = Fehler

# faults-about = Set latency, message loss, timeouts and other settings.
faults-about = Stelle Latenz, Nachrichtenverlust, Timeouts und mehr ein.

# details = Details
details = Details

# details-about = See the data of every node and the checked properties.
details-about = Zeigt die Daten aller Knoten und die geprüften Eigenschaften.

# events = Events
events = Ereignisse

# events-about = List the events of the run, each with its causes.
events-about = Listet die Ereignisse des Laufs mit ihren Ursachen auf.

# watches = Watches
watches = Watches

# watches-about = List the watches and leases of this run.
watches-about = Listet die Watches und Leases dieses Laufs auf.

# time-travel = Time travel
time-travel = Zeitreise

# time-travel-about = Rewind or jump to any moment, and compare branches.
time-travel-about = Springe zu einem beliebigen Moment und vergleiche Zweige.

# questions = List the class's questions
questions = Fragen des Kurses auflisten

# questions-about = Choose a situation to arrange in the cluster.
questions-about = Wähle eine Situation, die im Cluster hergestellt wird.

# present = Present
present = Vortrag

# present-about = Show the picture with large text, for a projector.
present-about = Zeigt das Bild mit großer Schrift für den Beamer.

# share = Share or export
share = Teilen oder exportieren

# share-about = Share this run as a link, image, video, handout or file.
share-about = Diesen Lauf als Link, Bild, Video, Handout oder Datei teilen.

# sessions = Sessions
sessions = Sitzungen

# sessions-about = Save this run in the browser, or load a saved one.
sessions-about = Speichere diesen Lauf im Browser oder lade einen gespeicherten.

# help = Shortcuts and legend
help = Tasten und Legende

# help-about = Get help with the keyboard, and see what the shapes and colours mean.
help-about = Hilfe zur Tastatur und zur Bedeutung der Formen und Farben.

# language = Change the language
language = Sprache ändern

# language-about = Choose English, German, Spanish, French, Portuguese, Japanese or Chinese.
language-about = Wähle Englisch, Deutsch, Spanisch, Französisch, Portugiesisch, Japanisch oder Chinesisch.

# dark-theme = Dark theme
dark-theme = Dunkles Design

# dark-theme-about = Switch to dark mode.
dark-theme-about = Wechselt in den dunklen Modus.

# light-theme = Light theme
light-theme = Helles Design

# light-theme-about = Switch to light mode.
light-theme-about = Wechselt in den hellen Modus.

# learn = Learn
learn = Lernen

# learn-about = See the whole course and your progress.
learn-about = Zeigt den ganzen Kurs und deinen Fortschritt.

# exam = Exam practice
exam = Klausurtraining

# exam-about = Work out the answer, and then play it on simulated nodes.
exam-about = Finde die Antwort und spiele sie dann auf simulierten Knoten ab.

# teach = Teach
teach = Lehren

# teach-about = Give a lecture, let the class vote, and set homework.
teach-about = Halte eine Vorlesung, lass abstimmen und stelle Hausaufgaben.

# table = Work out a table of logs
table = Eine Log-Tabelle untersuchen

# table-about = Can Raft reach it? Who can win? Which entries survive? Type or paste a table, with one digit for each entry's term.
table-about = Kann sie in Raft entstehen? Wer kann gewinnen? Welche Einträge bleiben? Tippe oder füge eine Tabelle ein, mit einer Ziffer für den Term jedes Eintrags.

# changes = Change a rule
changes = Eine Regel ändern

# changes-about = Get a rule wrong, and watch a short run in which that does harm.
changes-about = Setze eine Regel falsch um und sieh dir einen kurzen Lauf an, in dem das schadet.

# timing = Work out the timing
timing = Zeiten berechnen

# timing-about = Give each node's timeout and each link's delay in milliseconds.
timing-about = Gib den Timeout jedes Knotens und die Laufzeit jeder Verbindung in Millisekunden an.

# explore = Search all states
explore = Alle Zustände durchsuchen

# explore-about = Are two changes safe together? Can this entry still be lost? Let a small cluster try everything.
explore-about = Sind zwei Änderungen zusammen sicher? Kann dieser Eintrag noch verloren gehen? Lass einen kleinen Cluster alles ausprobieren.

# practice = Test yourself
practice = Teste dich

# practice-about = You get new questions every time, with an explanation of each mistake.
practice-about = Du bekommst jedes Mal neue Fragen und zu jedem Fehler eine Erklärung.

# trace = Trace of a lab
trace = Trace einer Praktikumsaufgabe

# trace-about = Open the trace of your own implementation to find its bug.
trace-about = Öffne den Trace deiner eigenen Implementierung, um ihren Fehler zu finden.

# system-etcd = Switch to etcd
system-etcd = Zu etcd wechseln

# system-etcd-about = Start over with a new run and keep the previous one.
system-etcd-about = Ein neuer Lauf beginnt, und der vorige bleibt erhalten.

# system-redis = Switch to Redis
system-redis = Zu Redis wechseln

# system-redis-about = Start over with a new run and keep the previous one.
system-redis-about = Ein neuer Lauf beginnt, und der vorige bleibt erhalten.

# system-zookeeper = Switch to ZooKeeper
system-zookeeper = Zu ZooKeeper wechseln

# system-zookeeper-about = Start over with a new run and keep the previous one.
system-zookeeper-about = Ein neuer Lauf beginnt, und der vorige bleibt erhalten.

# system-consul = Switch to Consul
system-consul = Zu Consul wechseln

# system-consul-about = Start over with a new run and keep the previous one.
system-consul-about = Ein neuer Lauf beginnt, und der vorige bleibt erhalten.

# system-raft = Switch to the paper's Raft
system-raft = Zum Raft des Papers wechseln

# system-raft-about = Start over with a new run and keep the previous one.
system-raft-about = Ein neuer Lauf beginnt, und der vorige bleibt erhalten.

# what-if-about = Arrange this situation in the cluster, and watch the answer.
what-if-about = Stellt diese Situation im Cluster her, damit du die Antwort siehst.

# outcome = Skip to the outcome
outcome = Zum Ergebnis springen

# outcome-about = Show what has come of your last action.
outcome-about = Zeigt, was aus der letzten Aktion geworden ist.

# view-roles = Show the roles
view-roles = Die Rollen zeigen

# view-roles-about = See the state diagram of the paper's Figure 4.
view-roles-about = Zeigt das Zustandsdiagramm aus Abbildung 4 des Papers.

# view-node = See what one node knows
view-node = Sehen, was ein Knoten weiß

# view-node-about = Take its perspective, and hide everything else.
view-node-about = Zeigt seine Perspektive und verbirgt alles andere.

# explain-marks = Explain the picture
explain-marks = Das Bild erklären

# explain-marks-about = Go through everything on the screen, and read what it means.
explain-marks-about = Geh alles auf dem Bildschirm durch und lies, was es bedeutet.

# start-course = Start the course
start-course = Kurs beginnen

# start-course-about = Open the first lesson, or the one at which you left off.
start-course-about = Öffne die erste Lektion oder die, bei der du aufgehört hast.

# step = Next step
step = Nächster Schritt

# step-about = Pause, and go forward by one step.
step-about = Halte an und geh einen Schritt vor.

# step-back = Step back
step-back = Schritt zurück

# step-back-about = Pause, and go back by one step to see it again.
step-back-about = Halte an und geh einen Schritt zurück, um ihn erneut zu sehen.

# enlarge = Enlarge the catalogs
enlarge = Kataloge vergrößern

# enlarge-about = See all keys and values of every node.
enlarge-about = Sieh alle Schlüssel und Werte jedes Knotens.

# library-story = Use the words of the library
library-story = Wortwahl der Bibliothek verwenden

# library-story-about = Tell the story with a head librarian, assistants and cards.
library-story-about = Lass dir alles mit Leiter, Assistenten und Karten erzählen.
