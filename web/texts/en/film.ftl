# A film of the run.

name = Film
preparing = The run is being repeated…
nothing-yet = Nothing has happened yet. Let the run play, and come back.

# What it shows
show = Show
this-write = this write
this-election = this election
last-seconds = the last seconds
the-lesson = the lesson
none-open = none is open
none-found = none found
length = { $seconds } s

# Its title
way-of = How { $entry } spreads
an-election = An election
the-last-seconds = The last seconds

# Below the picture of a step
logged = { $system ->
    [redis] on the primary
   *[other] in one log
}
copies = { $system ->
    [redis] on { $count } servers
   *[other] on { $count } disks
}
majority = on { $count }: majority
committed = committed
applied = { $count ->
    [one] 1 catalog
   *[other] { $count } catalogs
}
failed = no OK
fault = the fault
asks = { $node } asks
votes = { $node } votes
refuses = { $node } refuses
leads = { $node } leads
time = at { $seconds } s
step = step { $step }

# In the film of a lesson, above the explanation.
right-answer = ✓ { $answer }

# Below the preview
position = { $passed } of { $all } s

# The file
size = Width
colours = Colours
save-as = Save as
pictures = { $count } PNG
gif-note = Plays in every slide program.
mp4-note = A video that can be paused, for slides and course pages.
webm-note = A video for web pages.
pictures-note = A picture of each step with its text, in one ZIP file.
save = Save the film
megabytes = { $number } MB

# While it is drawn
drawing = Drawing…
saves-when-drawn = It is saved once it is drawn.
progress = { $drawn } of { $total } pictures.
remaining = About { $seconds } s more.
ready = Ready.
cancelled = Stopped. Saving starts it again.
failure = The browser could not draw it: { $error }
