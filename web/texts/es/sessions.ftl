# language = en-GB
language = es

# open-dialog = Sessions
open-dialog = Sesiones

# open-dialog-hint = Save this session or open a saved one
open-dialog-hint = Guardar esta sesión o abrir una guardada

# title = Sessions
title = Sesiones

# note = You can save up to { $named } sessions in this browser, each up to { $mebibytes } MiB in size. The current run is saved automatically every second and restored after a reload or a crash. The last { $unnamed } unsaved runs in which you took an action are also kept.
note = En este navegador puedes guardar hasta { $named } sesiones de hasta { $mebibytes } MiB cada una. La ejecución actual se guarda automáticamente cada segundo y se restaura tras una recarga o un cierre inesperado. También se conservan las últimas { $unnamed } ejecuciones sin guardar en las que hiciste algo.

# name = Save this session as
name = Guardar esta sesión como

# name-example = Lecture 4: elections
name-example = Clase 4: elecciones

# name-hint = The session is saved with all its branches and your current position
name-hint = La sesión se guarda con todas sus ramas y tu posición actual

# save = Save
save = Guardar

# save-hint = Save this session in this browser
save-hint = Guardar esta sesión en este navegador

# named = Saved
named = Guardadas

# unnamed = Recent unsaved runs
unnamed = Recientes sin guardar

# empty = No saved sessions.
empty = No hay sesiones guardadas.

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
facts = { $nodes ->
    [one] 1 nodo
   *[other] { $nodes } nodos
} · { $events ->
    [0] sin iniciar
    [one] 1 evento
   *[other] { GROUPED($events) } eventos
} · { $actions ->
    [one] 1 acción
   *[other] { GROUPED($actions) } acciones
} · { $branches ->
    [one] 1 rama
   *[other] { $branches } ramas
}

# damaged = { $count ->
#     [one] One other session is damaged and cannot be listed. It has not been deleted.
#    *[other] { $count } other sessions are damaged and cannot be listed. They have not been deleted.
# }
damaged = { $count ->
    [one] Hay otra sesión que está dañada y no se puede mostrar. No se ha borrado.
   *[other] Hay otras { $count } sesiones que están dañadas y no se pueden mostrar. No se han borrado.
}

# open = Open
open = Abrir

# rename = Rename
rename = Renombrar

# new-name = New name. Press Enter to save or Esc to cancel
new-name = Nuevo nombre. Pulsa Enter para guardar o Esc para cancelar

# export = Export
export = Exportar

# delete = Delete
delete = Borrar

# button-hint = { $button }: { $session }
button-hint = { $button }: { $session }

# was-saved = Saved as “{ $name }”.
was-saved = Guardada como «{ $name }».

# exists = A session named “{ $name }” already exists.
exists = Ya existe una sesión llamada «{ $name }».

# replace = Replace
replace = Reemplazar

# was-deleted = Deleted “{ $name }”.
was-deleted = Se borró «{ $name }».

# undo = Undo
undo = Deshacer

# start-new-run = Start a new run
start-new-run = Nueva ejecución

# no-storage = Sessions cannot be saved because this is a private window or storage is blocked. To keep a run, copy its link or save it as a file.
no-storage = No se pueden guardar sesiones porque esta ventana es privada o el almacenamiento está bloqueado. Para conservar una ejecución, copia su enlace o guárdala como archivo.

# storage-full = The browser's storage is full. Delete a session or export this one to a file.
storage-full = El almacenamiento del navegador está lleno. Borra una sesión o exporta esta a un archivo.

# too-large = This session takes up { GROUPED($bytes) } bytes, but the limit is { GROUPED($limit) }.
too-large = Esta sesión ocupa { GROUPED($bytes) } bytes, pero el límite es { GROUPED($limit) }.

# too-many = You have reached the limit of { $limit } sessions. Delete one first.
too-many = Has llegado al límite de { $limit } sesiones. Borra una primero.

# exceeds-limits = This session is too large to save: { $error }. The last saved version has been kept.
exceeds-limits = Esta sesión es demasiado grande para guardarla: { $error }. Se conserva la última versión guardada.

# name-taken = Another session is already named “{ $name }”.
name-taken = Ya hay otra sesión llamada «{ $name }».

# not-found = This session has been deleted.
not-found = Esta sesión se ha borrado.

# invalid = This session is damaged and cannot be opened: { $error }. You can still export it.
invalid = Esta sesión está dañada y no se puede abrir: { $error }. Aún puedes exportarla.

# not-a-text = This session is damaged and cannot be opened, because its contents are not text.
not-a-text = Esta sesión está dañada y no se puede abrir porque su contenido no es texto.

# database-error = The browser's database reported an error. { $error }
database-error = La base de datos del navegador devolvió un error. { $error }
