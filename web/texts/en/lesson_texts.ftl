# Lessons.

# The lesson that is playing
step = Step { $step } of { $steps }
commands = { $count ->
    [one] 1 command
   *[other] { $count } commands
}
right = ✓
wrong = ✕ Not quite
guess = your answer
# Stands in for the output of a command that is still waiting.
no-answer = no response yet
# Introduces the main point at the end of a lesson.
remember = Takeaway

# Its buttons
back = Back
next = Next
show-answer = Show what happens
choose-answer = Choose one
no-guess = Not sure
no-guess-hint = See what happens without choosing an answer
# Jumps to the point where the lesson next pauses.
skip = Skip ahead
play = Resume
return-to-step = Back to step { $step }
leave = Leave lesson
space-key = Space

# A label in the picture, in two lines, that lets the learner do what comes next: “Click n1 / to crash it.”
click-node = Click { $node }
tap-node = Tap { $node }
it-restarts = to restart it.
send-write = Send a write
send-read = Send a read
hand-over = Hand over
to-node = to { $node }.
cut-power = Cut the power
to-all = to all nodes.

# The end of the first chapter.
finish-chapter = Finish the chapter
chapter-done = You have finished the first chapter
learned-order = One leader puts all writes in order, and every node applies them to its catalog in that order.
learned-commit = A write is committed once the leader knows that a majority has it on disk, and then no crash can lose it.
learned-election = When the leader fails, a majority elects a new one, which has every committed write.
learned-read = A node's own catalog may be stale, so a careful read checks with a majority first.
try-yourself = Try it on a cluster of your own
