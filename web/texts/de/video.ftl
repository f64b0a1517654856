# name = Video
name = Video

# preparing = Replaying the run…
preparing = Der Lauf wird nachgespielt …

# nothing-yet = Nothing has happened yet. Let the run play for a while, then come back.
nothing-yet = Noch ist nichts passiert. Spiele den Lauf eine Weile ab und komm dann wieder.

# show = Show
show = Zeige

# this-write = this write
this-write = diesen Write

# this-election = this election
this-election = diese Wahl

# last-seconds = last few seconds
last-seconds = die letzten Sekunden

# the-lesson = this lesson
the-lesson = diese Lektion

# none-open = none open
none-open = keine offen

# none-found = none found
none-found = keine Daten

# length = { $seconds } s
length = { $seconds } s

# way-of = How { $entry } is replicated
way-of = So repliziert der Cluster { $entry }

# an-election = An election
an-election = Eine Wahl

# the-last-seconds = The last few seconds
the-last-seconds = Die letzten Sekunden

# time = at { $seconds } s
time = bei { $seconds } s

# step = step { $step }
step = Schritt { $step }

# question = question
question = Frage

# right-answer = ✓ { $answer }
right-answer = ✓ { $answer }

# position = { $passed } of { $all } s
position = { $passed } von { $all } s

# size = Width
size = Breite

# colours = Colours
colours = Farben

# save-as = Save as
save-as = Format

# pictures = { $count } PNG
pictures = { $count } PNG

# gif-note = Plays in most presentation tools.
gif-note = Läuft in den meisten Präsentationsprogrammen.

# mp4-note = A video that you can pause, for slides and course websites.
mp4-note = Ein Video, das sich anhalten lässt, für Folien und Kursseiten.

# webm-note = A video for web pages.
webm-note = Ein Video für Webseiten.

# pictures-note = A ZIP file with one captioned image for each step.
pictures-note = Eine ZIP-Datei mit einem beschrifteten Bild pro Schritt.

# save = Save video
save = Video speichern

# megabytes = { $number } MB
megabytes = { $number } MB

# drawing = Rendering…
drawing = Wird erstellt …

# saves-when-drawn = The file will be saved when rendering finishes.
saves-when-drawn = Die Datei wird gespeichert, sobald sie fertig ist.

# progress = { $drawn } of { $total } frames.
progress = { $drawn } von { $total } Bildern.

# remaining = About { $seconds } s left.
remaining = Noch etwa { $seconds } s.

# ready = Ready.
ready = Fertig.

# cancelled = Stopped. Click “Save video” to restart.
cancelled = Abgebrochen. „Video speichern“ beginnt von vorn.

# failure = Rendering failed in this browser: { $error }
failure = Dieser Browser konnte das Video nicht erstellen: { $error }
