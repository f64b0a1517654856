# The playback controls.

label = Playback
play = Play
pause = Pause
step = Step forward
step-back = Step back
go-to-start = Go to start
go-to-newest = Go to the latest moment
newest = Now
cancel = Stop
branch = Branch
# Routine messages, which change nothing, are hidden by default.
routine = Show routine messages

# What a step goes to
step-by = Step size
change = message by message
event = by event
message = by sending and receipt
role = by role
commit = by commit
request = by request

# The speed slider. Each setting says how long a message takes to cross the screen.
pace = Speed: how long a message takes to cross the screen
speed = Speed
slow = slow
fast = fast
slowest-pace = 8 seconds
slow-pace = 4 seconds
middle-pace = 2 seconds
fast-pace = 0.8 seconds
fastest-pace = 0.3 seconds
full-pace = full speed
full-speed = Full speed
full-speed-hint = Run as fast as this computer allows

# The timeline with its marks
timeline = Timeline showing who is leader. Click or drag to jump to a moment
seconds = { $seconds } s
# A term with its leader, such as “term 2: n3”, or with one of the next two texts.
term-of = { $term }: { $leader }
no-leader = no leader
no-primary = no primary
committed = ✓ { $value }
overwritten = ✕ entry { $index } on { $node }
crashed = ✕ { $node }
restarted = ↻ { $node }
paused = ⏸ { $node }
resumed = ▶ { $node }
disk-changed = disk { $node }
clock-changed = clock { $node }
link-changed = link
clients-changed = clients
partitioned = ✂ partition
healed = healed

# Clients: the user, and those that work by themselves
you = you
client = c{ $number }

# Client requests and their responses
open-request = { $request } …
refused-request = { $request } ✕
uncertain-request = { $request } ?
answered-request = { $request } → { $answer }

# The same, with the node that received the request
operation = { $node }: { $request }
unanswered-operation = { $node }: { $request } (no response)
operation-without-result = { $node }: { $request } → nothing
operation-with-result = { $node }: { $request } → { $result }

# Charts
conflict = No valid order explains these responses
story = The nodes and their messages around the numbered moments

# The point of no return

no-return = point of no return
no-return-of = The point of no return for entry { $index }
no-return-reason = From this step on, entry { $index } from term { $term } is certain to survive, because no node that lacks it can win a future election.
no-return-early = It is not committed yet.
no-return-assumes = This holds whichever nodes crash and whichever messages are lost, as long as disks keep what they have synced.
phase = by phase
