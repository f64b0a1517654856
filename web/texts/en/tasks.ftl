# Tasks.

# Before the title of a task.
tasks = Tasks
leave = Leave the task
leave-hint = Go on with this cluster, without the task
left = You have left the task. Its cluster goes on.
back = Back to the task

in-topic = Task: { $topic }
own = Task
from-link = An attempt from a link
holding = { $count ->
    [one] 1 of { $goals } holds
   *[other] { $count } of { $goals } hold
}

# What a screen reader hears of a goal
goal-holds = Holds: { $goal }
goal-open = Does not hold: { $goal }

hint = Hint
show-hint = Show a hint
another-hint = Another hint
no-more-hints = No more hints
start-again = Start again
try-yourself = Try it yourself
too-long = This run is too long to be judged. Start again.
tried = Tried before
go-back = Go back there

solved = { $actions ->
    [one] Solved in 1 action
   *[other] Solved in { $actions } actions
}
to-beginning = Go to the moment when this began to hold
why = Why it worked
decisive = Go to the decisive moment
at = at { $seconds } s

# Handing in
hand-in = Hand in
hand-in-solved = { $task }: solved
hand-in-note = The link contains these actions and their times, and nothing about you. Whoever opens it sees the same run.
hand-in-too-long = This run is too long for a link. Start again, and solve the task with fewer actions.
copy = Copy the link
save = Save as a file
