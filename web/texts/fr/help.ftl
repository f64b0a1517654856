# title = Shortcuts and legend
title = Raccourcis et légende

# about = The nodes run in your browser, with a simulated network, disks and clocks. The run is encoded in the address, so the same link always reproduces the same run.
about = Les nœuds tournent dans votre navigateur, avec un réseau, des disques et des horloges simulés. L’exécution est encodée dans l’adresse, si bien qu’un même lien reproduit toujours la même exécution.

# translations = The translations were made from English by a language model. To correct a sentence, find it in the `web/texts` folder of Glassraft's source code and edit it there, as described in `CONTRIBUTING.md`. Commands and their output are not translated.
translations = Les traductions ont été faites depuis l’anglais par un modèle de langage. Pour corriger une phrase, cherchez-la dans le dossier `web/texts` du code source de Glassraft et modifiez-la, comme l’explique `CONTRIBUTING.md`. Les commandes et leurs sorties ne sont pas traduites.

# keys = Keyboard shortcuts
keys = Raccourcis clavier

# play-or-press = play or pause, or press the focused button
play-or-press = lancer ou mettre en pause, ou activer le bouton sélectionné

# darken = blank the screen
darken = masquer l’écran

# step-forward = pause and step forward
step-forward = mettre en pause et avancer d’un pas

# step-back = pause and step back
step-back = mettre en pause et reculer d’un pas

# go-to-ends = jump to the start / the latest moment
go-to-ends = aller au début / au moment le plus récent

# answer = answer a question in a lesson
answer = répondre à une question d’une leçon

# write-or-cut = presenting: write a value / partition the network
write-or-cut = projection : écrire une valeur / partitionner le réseau

# crash-or-restart-presenting = presenting: crash the leader / restart a node / blank the screen
crash-or-restart-presenting = projection : tuer le leader / redémarrer un nœud / écran noir

# type-or-ask = presenting: type a value / questions and faults
type-or-ask = projection : saisir une valeur / questions et pannes

# pause-leader = presenting: pause or resume the leader
pause-leader = projection : suspendre ou relancer le leader

# start-anew = presenting: new run / previous run
start-anew = projection : nouvelle exécution / exécution d’avant

# speaker = presenting: open the speaker view
speaker = projection : ouvrir le mode présentateur

# stop-presenting = presenting: freeze the picture / stop presenting
stop-presenting = projection : figer l’image / ne plus projeter

# change-speed = speed up / slow down
change-speed = accélérer / ralentir

# crash-or-restart = crash or restart that node
crash-or-restart = tuer ou redémarrer ce nœud

# open-menu = open the focused node's menu / read or write there
open-menu = ouvrir le menu du nœud actif / y lire ou écrire

# type-command = type a command in the console
type-command = taper une commande dans la console

# focus-console = focus the console (Esc to leave)
focus-console = aller à la console (Échap pour en sortir)

# complete = console: autocomplete / previous command
complete = console : compléter / commande précédente

# stop-command = console: interrupt a command / end its input
stop-command = console : interrompre une commande / terminer sa saisie

# close = close a dialog or stop waiting
close = fermer une fenêtre ou cesser d’attendre

# show-help = show this help
show-help = afficher cette aide

# entries = Log entries
entries = Entrées du journal

# network = Between the nodes
network = Entre les nœuds

# nodes = Nodes
nodes = Nœuds

# catalogs = Catalogs
catalogs = Catalogues

# time = Time
time = Temps

# words = Other words
words = Autres termes

# explain = Explain the picture
explain = Expliquer l’image

# hint = Point at any mark to learn what it means, or click the question mark.
hint = Pointez un élément de l’image pour connaître son sens, ou cliquez sur le point d’interrogation.

# legend = Legend
legend = Légende

# lesson = Lesson: { $title }
lesson = Leçon : { $title }

# not-on-screen = It is not on the screen at the moment.
not-on-screen = Cet élément n’est pas à l’écran pour le moment.

# other-system = This describes a different system from the one on the screen.
other-system = Ceci décrit un autre système que celui à l’écran.

# node-keys = Enter crashes or restarts this node, ↓ reads or writes at it, and Shift+Enter opens its menu.
node-keys = Entrée met ce nœud en panne ou le redémarre, ↓ permet d’y lire ou d’y écrire, et Maj+Entrée ouvre son menu.

# tour-place = { $place } of { $all }
tour-place = { $place } sur { $all }

# small-steps = step message by message
small-steps = avancer message par message
