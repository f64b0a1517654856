# Sharing a run.

# As a link
link = Link
link-note = It contains setup, seed and all actions. Pause first to share this moment.
link-in-file-note = The page is a file, so this link opens only on this computer. What follows # also opens behind the address of any other copy.
link-too-long = The run has too many actions for a link. Save a file instead.
link-length = { $count } characters
copy = Copy the link
copied = Copied
not-copied = The browser does not allow it
qr-code = QR code
qr-code-too-long = The run has too many actions for a QR code that a phone can read from a projector. Share the link or a file.

# In a frame of another page
copy-frame = Copy the code to embed
copy-frame-hint = HTML for another page, which shows this moment in a frame
frame = Glassraft: a simulated cluster
open-whole-page = Open in Glassraft

# As a picture
pictures = Picture
pictures-note = The stage at this moment, in the colours of the page.
picture = A simulated cluster
picture-moment = { $events ->
    [one] Glassraft at { $seconds } s, after 1 event
   *[other] Glassraft at { $seconds } s, after { GROUPED($events) } events
}

# As a file
files = File
files-note = JSON with setup, seed and all actions.
save = Save the run
open = Open a run …

# Files of the console
console-files = Console files
console-files-note = Files written by “etcdctl snapshot save”, for “etcdutl snapshot status” and “restore”. They are lost when the page is closed.
add-file = Add a file …
download-hint = Download
bytes = { $count ->
    [one] 1 byte
   *[other] { GROUPED($count) } bytes
}

# As a list of events
more = More
events = Events
events-note = All recorded events.
text = Trace as text
json-lines = JSON lines
shiviz = ShiViz
perfetto = Perfetto
