# The page on the phones of a class. Its script knows no Fluent, so these messages have no variants.

title = Glassraft: vote
connecting = Connecting…
joined = You're in. Watch the screen.

# The process has closed the connection.
class-ended = The class has ended.
class-full = Cannot join: the class is full ({ $phones } phones).
refused = Not connected: { $reason }.

# The phone is offline.
reconnecting = Connection lost. Reconnecting…
answer-kept = You're offline. Your answer will be sent when you reconnect.

# A vote.
tap = Tap your answer
sending = Sending your answer…
convince = Convince your neighbour, then vote again.
answered = { $answered } of { $phones } answered.
answered-again = { $answered } of { $phones } voted again.
# $count is one of the two sentences above.
may-change = { $count } You can still change your answer.
too-late = Voting closed before your answer arrived.
closed = Voting has closed. Watch the screen.

# Marks at an answer: the student's choice in the open vote, in the first, and in the second.
yours = yours
first = 1st vote
then = 2nd vote

# After the answer.
explore = Step through it yourself
run = The run
back = Back to class
