# The course: lessons and tasks in their suggested order.

# What to do next
headline = Learn Raft, one idea at a time
start-here = New to this? Start here
resume-course = Continue the course
new-here = New here?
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
test = Quiz on your lessons

# Topics
basics = The whole idea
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
share-done = { $done } of { $all } done
lesson-count = { $count ->
    [one] 1 lesson
   *[other] { $count } lessons
}
task-count = { $count ->
    [one] 1 task
   *[other] { $count } tasks
}
task = task
done = done

# After a lesson or a task
next-lesson = Next lesson
next-task = Next task
to-path = Back to course

# The student's progress file
progress = Progress
progress-note = To continue on another device, save your progress as a file and load it there. It is added to what you have done on that device.
save-progress = Save progress
load-progress = Load progress
not-stored = This browser cannot store your progress, because its storage is full or blocked. Save it as a file before you close the page.
progress-loaded = The progress in the file has been added to yours.
bad-progress = The progress in this file cannot be loaded: { $reason }.

# What each topic covers, in the words that people look for
basics-terms = Copies, elections, writes, reads and crashes, in about 25 minutes
writes-terms = Log replication, catching up, snapshot
elections-terms = Quorum, term, heartbeat, split vote, PreVote
failures-terms = Failover, network partition, split brain, data loss
figures-terms = Safety, joint consensus, log compaction
clients-terms = Linearizability, retry, watch, lease, lock
operations-terms = Membership, latency, quorum loss, backup

# The links to the introductions in the manual, which is in English
etcd-basics = Read “etcd for beginners”
introduction = Read “Raft in ten minutes”
