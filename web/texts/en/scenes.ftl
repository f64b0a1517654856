# Scenes.

# The scene that plays
step = Step { $step } of { $steps }
commands = { $count ->
    [one] 1 command
   *[other] { $count } commands
}
right = ✓
guess = your guess
no-answer = no answer yet
remember = To remember

# Its buttons
back = Back
next = Next
show-answer = Show what happens
choose-answer = Choose one
no-guess = No guess
no-guess-hint = Show what happens, without a guess
skip = Skip to the pause
play = Play on
return-to-step = Back to step { $step }
leave = Leave the scene
leave-hint = Go on with this cluster, without the scene
space-key = Space
