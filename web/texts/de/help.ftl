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

# darken = blank the screen
darken = Bild ausblenden

# step-forward = pause and step forward
step-forward = anhalten, ein Schritt vor

# step-back = pause and step back
step-back = anhalten, ein Schritt zurück

# go-to-ends = jump to the start / the latest moment
go-to-ends = zum Start / zum neuesten Moment

# answer = answer a question in a lesson
answer = eine Frage der Lektion beantworten

# write-or-cut = presenting: write a value / partition the network
write-or-cut = Vortrag: Wert schreiben / Netz partitionieren

# crash-or-restart-presenting = presenting: crash the leader / restart a node / blank the screen
crash-or-restart-presenting = Vortrag: Leader abstürzen lassen / Knoten neu starten / Bild aus

# type-or-ask = presenting: type a value / questions and faults
type-or-ask = Vortrag: Wert eingeben / Fragen und Fehler

# pause-leader = presenting: pause or resume the leader
pause-leader = Vortrag: Leader pausieren oder weiterlaufen lassen

# start-anew = presenting: new run / previous run
start-anew = Vortrag: neuer Lauf / voriger Lauf

# speaker = presenting: open the speaker view
speaker = Vortrag: Referentenansicht öffnen

# stop-presenting = presenting: freeze the picture / stop presenting
stop-presenting = Vortrag: Bild anhalten / Vortrag beenden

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

# entries = Log entries
entries = Log-Einträge

# network = Between the nodes
network = Zwischen den Knoten

# nodes = Nodes
nodes = Knoten

# catalogs = Catalogs
catalogs = Kataloge

# time = Time
time = Zeit

# words = Other words
words = Weitere Begriffe

# explain = Explain the picture
explain = Das Bild erklären

# hint = Point at any mark to learn what it means, or click the question mark.
hint = Zeige auf einen Teil des Bildes, um seine Bedeutung zu erfahren, oder klick auf das Fragezeichen.

# legend = Legend
legend = Legende

# lesson = Lesson: { $title }
lesson = Lektion: { $title }

# not-on-screen = It is not on the screen at the moment.
not-on-screen = Das ist gerade nicht zu sehen.

# other-system = This describes a different system from the one on the screen.
other-system = Das beschreibt ein anderes System als das gezeigte.

# node-keys = Enter crashes or restarts this node, ↓ reads or writes at it, and Shift+Enter opens its menu.
node-keys = Enter lässt diesen Knoten abstürzen oder neu starten, ↓ liest oder schreibt bei ihm, und Umschalt+Enter öffnet sein Menü.

# tour-place = { $place } of { $all }
tour-place = { $place } von { $all }

# small-steps = step message by message
small-steps = Nachricht für Nachricht weitergehen
