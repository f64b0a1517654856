# Exporting the run as a video.

name = Video
preparing = Replaying the run…
nothing-yet = Nothing has happened yet. Let the run play for a while, then come back.

# What it shows
show = Show
this-write = this write
this-election = this election
last-seconds = last few seconds
the-lesson = this lesson
none-open = none open
none-found = none found
length = { $seconds } s

# Its title
way-of = How { $entry } is replicated
an-election = An election
the-last-seconds = The last few seconds

# Short captions below the thumbnail of each step
time = at { $seconds } s
step = step { $step }
question = question

# In the video of a lesson, above the explanation.
right-answer = ✓ { $answer }

# Below the preview
position = { $passed } of { $all } s

# The file
size = Width
colours = Colours
save-as = Save as
pictures = { $count } PNG
gif-note = Plays in most presentation tools.
mp4-note = A video that you can pause, for slides and course websites.
webm-note = A video for web pages.
pictures-note = A ZIP file with one captioned image for each step.
save = Save video
megabytes = { $number } MB

# While the video is being rendered
drawing = Rendering…
saves-when-drawn = The file will be saved when rendering finishes.
progress = { $drawn } of { $total } frames.
remaining = About { $seconds } s left.
ready = Ready.
cancelled = Stopped. Click “Save video” to restart.
failure = Rendering failed in this browser: { $error }
