# Saved sessions.

# For dates
language = en-GB

open-dialog = Sessions
open-dialog-hint = Save this session or open a saved one
title = Sessions
note = You can save up to { $named } sessions in this browser, each up to { $mebibytes } MiB in size. The current run is saved automatically every second and restored after a reload or a crash. The last { $unnamed } unsaved runs in which you took an action are also kept.

name = Save this session as
name-example = Lecture 4: elections
name-hint = The session is saved with all its branches and your current position
save = Save
save-hint = Save this session in this browser

# The list
named = Saved
unnamed = Recent unsaved runs
empty = No saved sessions.
facts = { $nodes ->
    [one] 1 node
   *[other] { $nodes } nodes
} · { $events ->
    [0] not started
    [one] 1 event
   *[other] { GROUPED($events) } events
} · { $actions ->
    [one] 1 action
   *[other] { GROUPED($actions) } actions
} · { $branches ->
    [one] 1 branch
   *[other] { $branches } branches
}
damaged = { $count ->
    [one] One other session is damaged and cannot be listed. It has not been deleted.
   *[other] { $count } other sessions are damaged and cannot be listed. They have not been deleted.
}
open = Open
rename = Rename
new-name = New name. Press Enter to save or Esc to cancel
export = Export
delete = Delete
# The tooltip of such a button.
button-hint = { $button }: { $session }

# What was done, with its button
was-saved = Saved as “{ $name }”.
exists = A session named “{ $name }” already exists.
replace = Replace
was-deleted = Deleted “{ $name }”.
undo = Undo
start-new-run = Start a new run

# Why a session cannot be saved
no-storage = Sessions cannot be saved because this is a private window or storage is blocked. To keep a run, copy its link or save it as a file.
storage-full = The browser's storage is full. Delete a session or export this one to a file.
too-large = This session takes up { GROUPED($bytes) } bytes, but the limit is { GROUPED($limit) }.
too-many = You have reached the limit of { $limit } sessions. Delete one first.
exceeds-limits = This session is too large to save: { $error }. The last saved version has been kept.
name-taken = Another session is already named “{ $name }”.

# Why a session cannot be opened
not-found = This session has been deleted.
invalid = This session is damaged and cannot be opened: { $error }. You can still export it.
not-a-text = This session is damaged and cannot be opened, because its contents are not text.
database-error = The browser's database reported an error. { $error }
