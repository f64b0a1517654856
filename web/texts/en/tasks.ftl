# Tasks.

# Before the title of a task.
leave = Leave task

in-topic = Task: { $topic }
own = Task
from-link = Attempt opened from a link
# How many of the task's goals are met at this moment.
holding = { $count ->
    [one] 1 of { $goals } met
   *[other] { $count } of { $goals } met
}

# How a screen reader announces a goal
goal-holds = Met: { $goal }
goal-open = Not met: { $goal }
goal-lost = No longer possible: { $goal }
lost = The task can no longer be solved from here. Undo, step back or start over.

hint = Hint
show-hint = Show hint
another-hint = Next hint
no-more-hints = No more hints
start-again = Start over
try-yourself = Try it yourself
too-long = This run is too long to check. Please start over.
tried = Earlier attempts
go-back = Go back

solved = { $actions ->
    [one] Solved in 1 action
   *[other] Solved in { $actions } actions
}
to-beginning = Go to the moment when this goal was met
why = Why it worked
decisive = Go to the decisive moment
at = at { $seconds } s

# Handing in
hand-in = Hand in
hand-in-solved = { $task }: solved
hand-in-note = The link contains these actions and their timing, but nothing about you. Anyone who opens it sees the same run.
hand-in-too-long = This run is too long to fit in a link. Start over and solve the task with fewer actions.
copy = Copy link
save = Save as file
watch = Watch a solution
model = One possible solution
forbidden = Not allowed: { $actions }.
no-settings = changing settings
no-members = changing members
no-breaking = breaking rules
no-wiping = erasing disks
no-clients = starting automatic clients
