# Sharing a run.

# As a link
link = Link
link-note = The link contains the setup, the seed and every action. To share a particular moment, pause there first.
link-to-screen = The link opens this screen. If any answer is covered here, the link covers them all.
link-in-file-note = The app was opened from a file, so this link works only on this computer. To use it elsewhere, append the part from # onwards to the address of any other copy of Glassraft.
link-too-long = This run has too many actions to fit in a link. Save it as a file instead.
link-length = { $count } characters
copy = Copy link
copied = Copied
not-copied = Blocked by the browser
qr-code = QR code
qr-code-too-long = This run has too many actions for a QR code that phones can scan from a projector. Share the link or a file instead.

# In a frame of another page
copy-frame = Copy embed code
copy-frame-hint = Copy HTML that embeds this moment in another web page
frame = Glassraft: a simulated cluster
open-whole-page = Open in Glassraft

# As a picture
pictures = Image
pictures-note = What is shown at this moment, in the current theme.
picture = A simulated cluster
picture-moment = { $events ->
    [one] Glassraft at { $seconds } s, after 1 event
   *[other] Glassraft at { $seconds } s, after { GROUPED($events) } events
}

# As a file
files = File
files-note = The file has the run with all its branches, and opens at this moment.
save = Save run
open = Open a file…

# Files of the console
console-files = Console files
console-files-note = These files are written by “etcdctl snapshot save” and read by “etcdutl snapshot status” and “restore”. They are lost when you close this tab.
add-file = Add file…
download-hint = Download
bytes = { $count ->
    [one] 1 byte
   *[other] { GROUPED($count) } bytes
}

# As a list of events
more = More
events = Events
events-note = Export all recorded events.
text = Plain text
json-lines = JSON Lines
shiviz = ShiViz
perfetto = Perfetto
