# title = Shortcuts and legend
title = Tasten und Legende

# about = The nodes run in your browser, with a simulated network, disks and clocks. The run is encoded in the address, so the same link always reproduces the same run.
about = Die Knoten laufen in deinem Browser; Netz, Platten und Uhren sind simuliert. Der Lauf steckt in der Adresse, derselbe Link ergibt also immer denselben Lauf.

# translations = The translations were made from English by a language model. To correct a sentence, find it in the `web/texts` folder of Glassraft's source code and edit it there, as described in `CONTRIBUTING.md`. Commands and their output are not translated.
translations = Ein Sprachmodell hat die Texte aus dem Englischen übersetzt. Um einen Satz zu korrigieren, suche ihn im Ordner `web/texts` des Quellcodes von Glassraft und ändere ihn dort, wie in `CONTRIBUTING.md` beschrieben. Befehle und ihre Ausgaben werden nicht übersetzt.

# keys = Keyboard shortcuts
keys = Tastenkürzel

# play-or-press = play or pause, or press the focused button
play-or-press = abspielen, anhalten oder die fokussierte Schaltfläche drücken

# step-forward = pause and step forward
step-forward = anhalten, ein Schritt vor

# step-back = pause and step back
step-back = anhalten, ein Schritt zurück

# go-to-ends = jump to the start / the latest moment
go-to-ends = zum Start / zum neuesten Moment

# play-or-darken = play or pause (presenting: blank the screen)
play-or-darken = abspielen oder anhalten (Vortrag: Bild aus)

# answer = answer a question in a lesson
answer = eine Frage der Lektion beantworten

# write-or-cut = presenting: write a value / partition the network
write-or-cut = Vortrag: Wert schreiben / Netz partitionieren

# crash-or-restart-presenting = presenting: crash the leader / restart a node / blank the screen
crash-or-restart-presenting = Vortrag: Leader abstürzen lassen / Knoten neu starten / Bild aus

# type-or-ask = presenting: type a value / questions and timing
type-or-ask = im Vortrag: Wert eingeben / Fragen und Zeiten

# pause-leader = presenting: pause or resume the leader
pause-leader = Vortrag: Leader pausieren oder weiterlaufen lassen

# start-anew = presenting: new run / previous run
start-anew = Vortrag: neuer Lauf / voriger Lauf

# speaker = presenting: open the speaker view
speaker = Vortrag: Referentenansicht öffnen

# change-speed = speed up / slow down
change-speed = schneller / langsamer

# crash-or-restart = crash or restart that node
crash-or-restart = Absturz oder Neustart des Knotens

# open-menu = open the focused node's menu / read or write there
open-menu = Menü des fokussierten Knotens öffnen / dort lesen oder schreiben

# type-command = type a command in the console
type-command = Befehl in die Konsole tippen

# focus-console = focus the console (Esc to leave)
focus-console = in die Konsole wechseln (zurück mit Esc)

# complete = console: autocomplete / previous command
complete = Konsole: vervollständigen / voriger Befehl

# stop-command = console: interrupt a command / end its input
stop-command = Konsole: Befehl abbrechen / Eingabe beenden

# close = close a dialog or stop waiting
close = Dialog schließen oder Warten beenden

# show-help = show this help
show-help = diese Hilfe zeigen

# shapes = Nodes and messages
shapes = Knoten und Nachrichten

# flags = Message markers
flags = Zeichen an Nachrichten

# entries = Log entries
entries = Log-Einträge

# committed = committed
committed = committet

# uncommitted = not yet committed
uncommitted = noch nicht committet

# unsynced = not yet on disk
unsynced = noch nicht auf Platte

# doomed = about to be overwritten
doomed = wird gleich überschrieben

# network = Between the nodes
network = Zwischen den Knoten

# commit-notice = message with a new commit index
commit-notice = Nachricht mit neuem Commit-Index

# lost = message that was just lost
lost = gerade verlorene Nachricht

# cut-link = cut link
cut-link = getrennte Verbindung

# changed-link = link with its own settings, such as a longer latency
changed-link = Verbindung mit eigenen Einstellungen, etwa höherer Latenz

# queue = messages waiting at a paused node
queue = Nachrichten, die an einem pausierten Knoten warten

# waiting-client = client waiting for a response
waiting-client = Client, der auf eine Antwort wartet

# columns = In a node's column
columns = In der Spalte eines Knotens

# timer = elapsed part of the election timeout
timer = verstrichener Teil des Election-Timeouts

# outdated = leader of an outdated term
outdated = Leader eines veralteten Terms

# votes = votes received; the bar marks a majority
votes = erhaltene Stimmen; der Strich markiert die Mehrheit

# term = entry from term 4, in that term's colour
term = Eintrag aus Term 4, in dessen Farbe

# missing = entry that this node lacks
missing = Eintrag, der diesem Knoten fehlt

# older = six folded entries, striped if their terms differ
older = sechs zusammengefasste Einträge, mit einem Streifen je Term

# subject-row = the row that the caption is about
subject-row = die Zeile, von der der Satz handelt

# compacted = entry replaced by a snapshot
compacted = durch einen Snapshot ersetzter Eintrag

# applied = last applied entry
applied = zuletzt angewendeter Eintrag

# newest-value = newest value, which some nodes still lack
newest-value = neuester Wert, der manchen Knoten noch fehlt

# stale-value = stale value
stale-value = veralteter Wert

# source = the entry that wrote a value
source = der Eintrag, der einen Wert geschrieben hat
