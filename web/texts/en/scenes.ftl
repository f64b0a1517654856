# Scenes.

# The list
new-here = New here?
new-here-note = Begins with a single node, and adds one idea at a time.
begin = Begin
minutes = { $count } min
seen = seen
show-all = All { $count } scenes
show-fewer = Fewer
break-rule = Break a rule of Raft
break-rule-note = Each rule of Raft and etcd protects a promise. Switch one off, and see what happens.
own-scene = Open your own scene
own-scene-note = A scene is a Markdown file. You can also drop it on the page.
open-file = Open a scene
save-example = Save an example
format = The format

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
next-lesson = Next lesson
all-scenes = All scenes
leave = Leave the scene
leave-hint = Go on with this cluster, without the scene
space-key = Space
