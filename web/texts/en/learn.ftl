# The path through lessons and tasks.

# What to do next
new-here = New here?
new-here-note = Begins with a single node, and adds one idea at a time.
go-on = Go on where you stopped
up-next = Next on your path
all-done = You have done the whole path
begin = Begin
resume = Continue
place = step { $step } of { $steps }
minutes = { $count } min
again = { $count ->
    [one] 1 question again
   *[other] { $count } questions again
}
test = Test yourself

# Topics
writes = Writes
elections = Elections
failures = When nodes fail
clients = Clients and reads
operations = Running a cluster
systems = Other systems
systems-note = Redis, ZooKeeper and Consul under the same faults: side by side with etcd, and each by itself.
rules = Break a rule
rules-note = Each rule of Raft and etcd protects a promise. Switch one off, and see what happens.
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
to-path = Back to the path

# Lessons and tasks of the user
own = Your own
own-note = A lesson or a task is a Markdown file. You can also drop it on the page.
open-file = Open a file
own-lessons = Lessons
own-tasks = Tasks
save-example = Save an example
format = The format

# On a phone, the path covers the stage.
show-cluster = Show the cluster
