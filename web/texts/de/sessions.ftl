# language = en-GB
language = de-DE

# open-dialog = Sessions
open-dialog = Sitzungen

# open-dialog-hint = Save this session or open a saved one
open-dialog-hint = Diese Sitzung speichern oder eine gespeicherte öffnen

# title = Sessions
title = Sitzungen

# note = You can save up to { $named } sessions in this browser, each up to { $mebibytes } MiB in size. The current run is saved automatically every second and restored after a reload or a crash. The last { $unnamed } unsaved runs in which you took an action are also kept.
note = Du kannst in diesem Browser bis zu { $named } Sitzungen mit je höchstens { $mebibytes } MiB speichern. Der aktuelle Lauf wird jede Sekunde automatisch gesichert und nach einem Neuladen oder Absturz wiederhergestellt. Auch die letzten { $unnamed } ungespeicherten Läufe, in die du eingegriffen hast, bleiben erhalten.

# name = Save this session as
name = Sitzung speichern als

# name-example = Lecture 4: elections
name-example = Vorlesung 4: Wahlen

# name-hint = The session is saved with all its branches and your current position
name-hint = Die Sitzung wird mit allen Zweigen und deiner aktuellen Position gespeichert

# save = Save
save = Speichern

# save-hint = Save this session in this browser
save-hint = Sitzung in diesem Browser speichern

# named = Saved
named = Gespeichert

# unnamed = Recent unsaved runs
unnamed = Zuletzt, ungespeichert

# empty = No saved sessions.
empty = Nichts gespeichert.

# facts = { $nodes ->
#     [one] 1 node
#    *[other] { $nodes } nodes
# } · { $events ->
#     [0] not started
#     [one] 1 event
#    *[other] { GROUPED($events) } events
# } · { $actions ->
#     [one] 1 action
#    *[other] { GROUPED($actions) } actions
# } · { $branches ->
#     [one] 1 branch
#    *[other] { $branches } branches
# }
facts = { $nodes } Knoten · { $events ->
    [0] nicht gestartet
    [one] 1 Ereignis
   *[other] { GROUPED($events) } Ereignisse
} · { $actions ->
    [one] 1 Aktion
   *[other] { GROUPED($actions) } Aktionen
} · { $branches ->
    [one] 1 Zweig
   *[other] { $branches } Zweige
}

# damaged = { $count ->
#     [one] One other session is damaged and cannot be listed. It has not been deleted.
#    *[other] { $count } other sessions are damaged and cannot be listed. They have not been deleted.
# }
damaged = { $count ->
    [one] Eine weitere Sitzung ist beschädigt und lässt sich nicht auflisten. Sie wurde nicht gelöscht.
   *[other] { $count } weitere Sitzungen sind beschädigt und lassen sich nicht auflisten. Sie wurden nicht gelöscht.
}

# open = Open
open = Öffnen

# rename = Rename
rename = Umbenennen

# new-name = New name. Press Enter to save or Esc to cancel
new-name = Neuer Name. Enter speichert, Esc bricht ab

# export = Export
export = Export

# delete = Delete
delete = Löschen

# button-hint = { $button }: { $session }
button-hint = { $button }: { $session }

# was-saved = Saved as “{ $name }”.
was-saved = Als „{ $name }“ gespeichert.

# exists = A session named “{ $name }” already exists.
exists = Eine Sitzung namens „{ $name }“ gibt es schon.

# replace = Replace
replace = Ersetzen

# was-deleted = Deleted “{ $name }”.
was-deleted = „{ $name }“ gelöscht.

# undo = Undo
undo = Rückgängig

# start-new-run = Start a new run
start-new-run = Neuen Lauf starten

# no-storage = Sessions cannot be saved because this is a private window or storage is blocked. To keep a run, copy its link or save it as a file.
no-storage = Sitzungen lassen sich nicht speichern, weil dies ein privates Fenster oder der Speicher gesperrt ist. Um einen Lauf zu behalten, kopiere seinen Link oder speichere ihn als Datei.

# storage-full = The browser's storage is full. Delete a session or export this one to a file.
storage-full = Der Speicher des Browsers ist voll. Lösche eine Sitzung oder exportiere diese in eine Datei.

# too-large = This session takes up { GROUPED($bytes) } bytes, but the limit is { GROUPED($limit) }.
too-large = Diese Sitzung belegt { GROUPED($bytes) } Bytes, erlaubt sind aber nur { GROUPED($limit) }.

# too-many = You have reached the limit of { $limit } sessions. Delete one first.
too-many = Du hast die Grenze von { $limit } Sitzungen erreicht. Lösche zuerst eine.

# exceeds-limits = This session is too large to save: { $error }. The last saved version has been kept.
exceeds-limits = Diese Sitzung ist zu groß zum Speichern: { $error }. Die zuletzt gespeicherte Version bleibt erhalten.

# name-taken = Another session is already named “{ $name }”.
name-taken = Eine andere Sitzung heißt bereits „{ $name }“.

# not-found = This session has been deleted.
not-found = Diese Sitzung wurde gelöscht.

# invalid = This session is damaged and cannot be opened: { $error }. You can still export it.
invalid = Diese Sitzung ist beschädigt und lässt sich nicht öffnen: { $error }. Exportieren kannst du sie trotzdem.

# not-a-text = This session is damaged and cannot be opened, because its contents are not text.
not-a-text = Diese Sitzung ist beschädigt und lässt sich nicht öffnen, weil ihr Inhalt kein Text ist.

# database-error = The browser's database reported an error. { $error }
database-error = Die Datenbank des Browsers meldet einen Fehler. { $error }
