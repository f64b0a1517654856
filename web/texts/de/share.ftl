# link = Link
link = Link

# link-note = The link contains the setup, the seed and every action. To share a particular moment, pause there first.
link-note = Der Link enthält den Aufbau, den Seed und jede Aktion. Um einen bestimmten Moment zu teilen, halte zuerst dort an.

# link-to-screen = The link opens this screen. If any answer is covered here, the link covers them all.
link-to-screen = Der Link öffnet diese Seite. Ist hier eine Antwort verdeckt, verdeckt der Link alle.

# link-in-file-note = The app was opened from a file, so this link works only on this computer. To use it elsewhere, append the part from # onwards to the address of any other copy of Glassraft.
link-in-file-note = Die App wurde aus einer Datei geöffnet, daher funktioniert dieser Link nur auf diesem Rechner. Anderswo hängst du den Teil ab # an die Adresse einer beliebigen Kopie von Glassraft an.

# link-too-long = This run has too many actions to fit in a link. Save it as a file instead.
link-too-long = Dieser Lauf hat zu viele Aktionen für einen Link. Speichere ihn stattdessen als Datei.

# link-length = { $count } characters
link-length = { $count } Zeichen

# copy = Copy link
copy = Link kopieren

# copied = Copied
copied = Kopiert

# not-copied = Blocked by the browser
not-copied = Vom Browser blockiert

# qr-code = QR code
qr-code = QR-Code

# qr-code-too-long = This run has too many actions for a QR code that phones can scan from a projector. Share the link or a file instead.
qr-code-too-long = Dieser Lauf hat zu viele Aktionen für einen QR-Code, den Handys von der Leinwand scannen können. Teile stattdessen den Link oder eine Datei.

# copy-frame = Copy embed code
copy-frame = Einbettungscode kopieren

# copy-frame-hint = Copy HTML that embeds this moment in another web page
copy-frame-hint = HTML kopieren, das diesen Moment in eine andere Webseite einbettet

# frame = Glassraft: a simulated cluster
frame = Glassraft: ein simulierter Cluster

# open-whole-page = Open in Glassraft
open-whole-page = In Glassraft öffnen

# pictures = Image
pictures = Bild

# pictures-note = What is shown at this moment, in the current theme.
pictures-note = Was in diesem Moment zu sehen ist, im aktuellen Farbschema.

# picture = A simulated cluster
picture = Ein simulierter Cluster

# picture-moment = { $events ->
#     [one] Glassraft at { $seconds } s, after 1 event
#    *[other] Glassraft at { $seconds } s, after { GROUPED($events) } events
# }
picture-moment = { $events ->
    [one] Glassraft bei { $seconds } s, nach 1 Ereignis
   *[other] Glassraft bei { $seconds } s, nach { GROUPED($events) } Ereignissen
}

# files = File
files = Datei

# files-note = The file has the run with all its branches, and opens at this moment.
files-note = Die Datei enthält den Lauf mit allen Zweigen und öffnet sich an diesem Moment.

# save = Save run
save = Lauf speichern

# open = Open a file…
open = Datei öffnen …

# console-files = Console files
console-files = Konsolendateien

# console-files-note = These files are written by “etcdctl snapshot save” and read by “etcdutl snapshot status” and “restore”. They are lost when you close this tab.
console-files-note = Diese Dateien werden von „etcdctl snapshot save“ geschrieben und von „etcdutl snapshot status“ und „restore“ gelesen. Sie gehen verloren, wenn du diesen Tab schließt.

# add-file = Add file…
add-file = Datei hinzufügen …

# download-hint = Download
download-hint = Herunterladen

# bytes = { $count ->
#     [one] 1 byte
#    *[other] { GROUPED($count) } bytes
# }
bytes = { $count ->
    [one] 1 Byte
   *[other] { GROUPED($count) } Bytes
}

# more = More
more = Mehr

# events = Events
events = Ereignisse

# events-note = Export all recorded events.
events-note = Alle aufgezeichneten Ereignisse exportieren.

# text = Plain text
text = Reiner Text

# json-lines = JSON Lines
json-lines = JSON Lines

# shiviz = ShiViz
shiviz = ShiViz

# perfetto = Perfetto
perfetto = Perfetto
