# The destination “Exam practice”.

headline = Work it out, then watch it happen
tables = Work out a table of logs
tables-note = Can Raft reach it? Who can win? Which entries survive? Type or paste a table, with one digit for each entry's term.
open-table = Open with all answers
changes-note = Get a rule wrong, and watch a short run in which that does harm.
all-changes = All rules and changes
all-rules = All rules, and what breaks without them
questions = Test yourself
questions-note = You get new questions every time, with an explanation of each mistake.
votes = Votes
commits = Commit
logs = Logs and their repair
not-tried = not tried yet
mixed = Questions of all kinds

# An election with given timeouts and delays
timing = Who leads, and when?
timing-note = Give each node's timeout and each link's delay in milliseconds.
open-timing = Work out the timing
nodes = Nodes
timeouts = Election timeouts in ms
delays = One-way delays in ms
timing-shortened = Only the first steps are shown.
timing-far = The first candidate loses
timing-split = A split vote
timing-slow = The network is too slow
timing-deaf = The leader hears nothing
timing-crash = The leader crashes
choose-reading = This text has several readings. Choose the one that you mean.
first-reading = This text has several readings. The first one applies unless you choose another.
