# The help.

title = Shortcuts and legend
about = The nodes run in your browser, with a simulated network, disks and clocks. The run is encoded in the address, so the same link always reproduces the same run.
translations = The translations were made from English by a language model. To correct a sentence, find it in the `web/texts` folder of Glassraft's source code and edit it there, as described in `CONTRIBUTING.md`. Commands and their output are not translated.

# Keyboard shortcuts. Where a row has several keys, their actions are listed in the same order.
keys = Keyboard shortcuts
play-or-press = play or pause, or press the focused button
step-forward = pause and step forward
step-back = pause and step back
go-to-ends = jump to the start / the latest moment
play-or-darken = play or pause (presenting: blank the screen)
answer = answer a question in a lesson
write-or-cut = presenting: write a value / partition the network
crash-or-restart-presenting = presenting: crash the leader / restart a node / blank the screen
type-or-ask = presenting: type a value / questions and timing
pause-leader = presenting: pause or resume the leader
start-anew = presenting: new run / previous run
speaker = presenting: open the speaker view
change-speed = speed up / slow down
crash-or-restart = crash or restart that node
open-menu = open the focused node's menu / read or write there
type-command = type a command in the console
focus-console = focus the console (Esc to leave)
complete = console: autocomplete / previous command
stop-command = console: interrupt a command / end its input
close = close a dialog or stop waiting
show-help = show this help

# The legend
shapes = Nodes and messages
flags = Message markers
entries = Log entries
committed = committed
uncommitted = not yet committed
unsynced = not yet on disk
doomed = about to be overwritten

# The marks of the Cluster view.
network = Between the nodes
commit-notice = message with a new commit index
lost = message that was just lost
cut-link = cut link
changed-link = link with its own settings, such as a longer latency
queue = messages waiting at a paused node
waiting-client = client waiting for a response
columns = In a node's column
timer = elapsed part of the election timeout
outdated = leader of an outdated term
votes = votes received; the bar marks a majority
term = entry from term 4, in that term's colour
missing = entry that this node lacks
older = six folded entries, striped if their terms differ
subject-row = the row that the caption is about
compacted = entry replaced by a snapshot
applied = last applied entry
newest-value = newest value, which some nodes still lack
stale-value = stale value
source = the entry that wrote a value
