# title = Shortcuts and legend
title = Atajos y leyenda

# about = The nodes run in your browser, with a simulated network, disks and clocks. The run is encoded in the address, so the same link always reproduces the same run.
about = Los nodos se ejecutan en tu navegador, con red, discos y relojes simulados. La ejecución va codificada en la dirección, así que un mismo enlace reproduce siempre la misma ejecución.

# translations = The translations were made from English by a language model. To correct a sentence, find it in the `web/texts` folder of Glassraft's source code and edit it there, as described in `CONTRIBUTING.md`. Commands and their output are not translated.
translations = Las traducciones las hizo un modelo de lenguaje a partir del inglés. Para corregir una frase, búscala en la carpeta `web/texts` del código fuente de Glassraft y edítala allí, como se explica en `CONTRIBUTING.md`. Los comandos y su salida no se traducen.

# keys = Keyboard shortcuts
keys = Atajos de teclado

# play-or-press = play or pause, or press the focused button
play-or-press = reproducir o pausar, o pulsar el botón enfocado

# darken = blank the screen
darken = apagar la pantalla

# step-forward = pause and step forward
step-forward = pausar y avanzar un paso

# step-back = pause and step back
step-back = pausar y retroceder un paso

# go-to-ends = jump to the start / the latest moment
go-to-ends = ir al inicio / al último momento

# answer = answer a question in a lesson
answer = responder una pregunta de una lección

# write-or-cut = presenting: write a value / partition the network
write-or-cut = al presentar: escribir un valor / particionar la red

# crash-or-restart-presenting = presenting: crash the leader / restart a node / blank the screen
crash-or-restart-presenting = al presentar: tumbar al líder / reiniciar un nodo / apagar la pantalla

# type-or-ask = presenting: type a value / questions and faults
type-or-ask = al presentar: escribir un valor / preguntas y fallos

# pause-leader = presenting: pause or resume the leader
pause-leader = al presentar: pausar o reanudar al líder

# start-anew = presenting: new run / previous run
start-anew = al presentar: ejecución nueva / anterior

# speaker = presenting: open the speaker view
speaker = al presentar: abrir la vista del presentador

# stop-presenting = presenting: freeze the picture / stop presenting
stop-presenting = al presentar: congelar la imagen / dejar de presentar

# change-speed = speed up / slow down
change-speed = acelerar / frenar

# crash-or-restart = crash or restart that node
crash-or-restart = tumbar o reiniciar ese nodo

# open-menu = open the focused node's menu / read or write there
open-menu = abrir el menú del nodo enfocado / leer o escribir en él

# type-command = type a command in the console
type-command = escribir un comando en la consola

# focus-console = focus the console (Esc to leave)
focus-console = ir a la consola (Esc para salir)

# complete = console: autocomplete / previous command
complete = consola: autocompletar / comando anterior

# stop-command = console: interrupt a command / end its input
stop-command = consola: interrumpir un comando / terminar su entrada

# close = close a dialog or stop waiting
close = cerrar un diálogo o dejar de esperar

# show-help = show this help
show-help = mostrar esta ayuda

# entries = Log entries
entries = Entradas del log

# network = Between the nodes
network = Entre los nodos

# nodes = Nodes
nodes = Nodos

# catalogs = Catalogs
catalogs = Catálogos

# time = Time
time = Tiempo

# words = Other words
words = Otros términos

# explain = Explain the picture
explain = Explicar la imagen

# hint = Point at any mark to learn what it means, or click the question mark.
hint = Señala una parte de la imagen para saber qué significa, o haz clic en el signo de interrogación.

# legend = Legend
legend = Leyenda

# lesson = Lesson: { $title }
lesson = Lección: { $title }

# not-on-screen = It is not on the screen at the moment.
not-on-screen = Ahora no está en pantalla.

# other-system = This describes a different system from the one on the screen.
other-system = Esto describe un sistema distinto del que está en pantalla.

# node-keys = Enter crashes or restarts this node, ↓ reads or writes at it, and Shift+Enter opens its menu.
node-keys = Enter tumba o reinicia este nodo, ↓ lee o escribe en él y Mayús+Enter abre su menú.

# tour-place = { $place } of { $all }
tour-place = { $place } de { $all }

# small-steps = step message by message
small-steps = avanzar mensaje a mensaje
