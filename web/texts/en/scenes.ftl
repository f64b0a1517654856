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
