# The help.

title = Shortcuts and legend
about = The nodes run in your browser, with a simulated network, disks and clocks. The run is encoded in the address, so the same link always reproduces the same run.
translations = The translations were made from English by a language model. To correct a sentence, find it in the `web/texts` folder of Glassraft's source code and edit it there, as described in `CONTRIBUTING.md`. Commands and their output are not translated.

# Keyboard shortcuts. Where a row has several keys, their actions are listed in the same order.
keys = Keyboard shortcuts
play-or-press = play or pause, or press the focused button
darken = blank the screen
step-forward = pause and step forward
step-back = pause and step back
go-to-ends = jump to the start / the latest moment
answer = answer a question in a lesson
write-or-cut = presenting: write a value / partition the network
crash-or-restart-presenting = presenting: crash the leader / restart a node / blank the screen
type-or-ask = presenting: type a value / questions and faults
pause-leader = presenting: pause or resume the leader
start-anew = presenting: new run / previous run
speaker = presenting: open the speaker view
stop-presenting = presenting: freeze the picture / stop presenting
change-speed = speed up / slow down
crash-or-restart = crash or restart that node
open-menu = open the focused node's menu / read or write there
type-command = type a command in the console
focus-console = focus the console (Esc to leave)
complete = console: autocomplete / previous command
stop-command = console: interrupt a command / end its input
close = close a dialog or stop waiting
show-help = show this help

# The sections of the legend, whose texts are in legend.ftl.
nodes = Nodes
network = Between the nodes
entries = Log entries
catalogs = Catalogs
time = Time
words = Other words

# The card that explains a mark where it stands.
explain = Explain the picture
hint = Point at any mark to learn what it means, or click the question mark.
legend = Legend
lesson = Lesson: { $title }
not-on-screen = It is not on the screen at the moment.
other-system = This describes a different system from the one on the screen.
node-keys = Enter crashes or restarts this node, ↓ reads or writes at it, and Shift+Enter opens its menu.
tour-place = { $place } of { $all }
small-steps = step message by message
