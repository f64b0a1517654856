# The speaker's window.

title = Glassraft: speaker
blocked = The browser has blocked the speaker's window. Allow pop-ups for this page, and press S again.
no-lesson = No lesson is open
since-start = since the start
restart-clock = Start the clock again
on-projector = On the projector now
not-presenting = The projector shows the whole page, so letters are no keys.
after-that = After that
has-ended = This is the end of the lesson.

# A question
right = right
one-screen = There is only one screen, so the class may see this window.
uncover = Show answers and votes

# What follows when the vote is closed.
no-votes = Nobody has answered, so the run will show what happens.
will-agree = At least four of five agree, so the projector will ask: *Are you right?*
will-disagree = Fewer than four of five agree, so the projector will say: *Convince your neighbour.* Then they vote again.

# The keys
keys = Keys
back = back
ask-anew = ask anew
phone-code = phone code
dark = dark
all-keys = all keys
fewer-keys = fewer
play = play
crash-leader = kill leader
restart = restart
pause-leader = pause, wake
run-before = run before
