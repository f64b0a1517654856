# The course: lessons and tasks in their suggested order.

# What to do next
new-here = New here?
new-here-note = Start with a single node and add one idea at a time.
go-on = Pick up where you left off
up-next = Up next
all-done = You have completed the course
begin = Start
resume = Continue
place = step { $step } of { $steps }
minutes = { $count } min
# A button that repeats the questions which the student got wrong earlier.
again = { $count ->
    [one] Review 1 question
   *[other] Review { $count } questions
}
test = Test yourself

# Topics
writes = Writes
elections = Elections
failures = When nodes fail
figures = The paper's figures
clients = Clients and reads
operations = Running a cluster
systems = Other systems
systems-note = See how Redis, ZooKeeper and Consul handle the same faults, both side by side with etcd and on their own.
rules = Break a rule
rules-note = Each of these rules protects a guarantee of Raft or etcd. Break one and see what goes wrong.
contents = { $lessons ->
    [one] 1 lesson
   *[other] { $lessons } lessons
}, { $tasks ->
    [one] 1 task
   *[other] { $tasks } tasks
}
share-done = { $done } of { $all } done
task = task
done = done

# After a lesson or a task
next-lesson = Next lesson
next-task = Next task
to-path = Back to course

# Lessons and tasks of the user
own = Your own
own-note = Lessons and tasks are Markdown files. Open one here, or drag it into this window.
open-file = Open file
own-lessons = Lessons
own-tasks = Tasks
save-example = Save example
format = File format

# On a phone, the course covers the cluster view.
show-cluster = Show cluster
progress = Progress
progress-note = To continue on another device, save your progress as a file and load it there. It is added to what you have done on that device.
save-progress = Save progress
load-progress = Load progress
progress-loaded = The progress in the file has been added to yours.
bad-progress = The progress in this file cannot be loaded: { $reason }.
