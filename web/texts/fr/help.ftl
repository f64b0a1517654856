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

# step-forward = pause and step forward
step-forward = mettre en pause et avancer d’un pas

# step-back = pause and step back
step-back = mettre en pause et reculer d’un pas

# go-to-ends = jump to the start / the latest moment
go-to-ends = aller au début / au moment le plus récent

# play-or-darken = play or pause (presenting: blank the screen)
play-or-darken = lancer ou mettre en pause (projection : écran noir)

# answer = answer a question in a lesson
answer = répondre à une question d’une leçon

# write-or-cut = presenting: write a value / partition the network
write-or-cut = projection : écrire une valeur / partitionner le réseau

# crash-or-restart-presenting = presenting: crash the leader / restart a node / blank the screen
crash-or-restart-presenting = projection : tuer le leader / redémarrer un nœud / écran noir

# type-or-ask = presenting: type a value / questions and timing
type-or-ask = en présentation : saisir une valeur / questions et délais

# pause-leader = presenting: pause or resume the leader
pause-leader = projection : suspendre ou relancer le leader

# start-anew = presenting: new run / previous run
start-anew = projection : nouvelle exécution / exécution d’avant

# speaker = presenting: open the speaker view
speaker = projection : ouvrir le mode présentateur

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

# shapes = Nodes and messages
shapes = Nœuds et messages

# flags = Message markers
flags = Marques des messages

# entries = Log entries
entries = Entrées du journal

# committed = committed
committed = validée

# uncommitted = not yet committed
uncommitted = pas encore validée

# unsynced = not yet on disk
unsynced = pas encore sur disque

# doomed = about to be overwritten
doomed = bientôt écrasée

# network = Between the nodes
network = Entre les nœuds

# commit-notice = message with a new commit index
commit-notice = message portant un nouvel index de commit

# lost = message that was just lost
lost = message qui vient d’être perdu

# cut-link = cut link
cut-link = lien coupé

# changed-link = link with its own settings, such as a longer latency
changed-link = lien ayant ses propres réglages, comme une latence plus longue

# queue = messages waiting at a paused node
queue = messages en attente sur un nœud en pause

# waiting-client = client waiting for a response
waiting-client = client qui attend une réponse

# columns = In a node's column
columns = Dans la colonne d’un nœud

# timer = elapsed part of the election timeout
timer = part écoulée du délai d’élection

# outdated = leader of an outdated term
outdated = leader d’un mandat dépassé

# votes = votes received; the bar marks a majority
votes = votes reçus ; le trait marque la majorité

# term = entry from term 4, in that term's colour
term = entrée du mandat 4, dans sa couleur

# missing = entry that this node lacks
missing = entrée qui manque à ce nœud

# older = six folded entries, striped if their terms differ
older = six entrées repliées, avec une bande par mandat

# subject-row = the row that the caption is about
subject-row = la ligne dont parle le commentaire

# compacted = entry replaced by a snapshot
compacted = entrée remplacée par un snapshot

# applied = last applied entry
applied = dernière entrée appliquée

# newest-value = newest value, which some nodes still lack
newest-value = valeur la plus récente, qui manque encore à certains nœuds

# stale-value = stale value
stale-value = valeur périmée

# source = the entry that wrote a value
source = l’entrée qui a écrit une valeur
