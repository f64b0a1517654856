# problem = { CAPITAL($error) }.
problem = { CAPITAL($error) }.

# bad-link = { CAPITAL($error) }. A new run was started instead.
bad-link = { CAPITAL($error) }. Se inició una ejecución nueva.

# ignored-link = { CAPITAL($error) }. The current run will continue.
ignored-link = { CAPITAL($error) }. La ejecución actual continúa.

# not-a-text = The file cannot be opened: { $error }.
not-a-text = No se puede abrir el archivo: { $error }.

# unreadable-file = The browser could not read this file.
unreadable-file = El navegador no pudo leer este archivo.

# incomplete-file = This file is incomplete, because it ends in the middle of its content. Save or download it again.
incomplete-file = Este archivo está incompleto, porque termina a mitad de su contenido. Guárdalo o descárgalo de nuevo.

# foreign-file = This file holds no run, lesson, task or progress that Glassraft could open. Exported pictures and events are meant for other programs.
foreign-file = Este archivo no contiene ninguna ejecución, lección, tarea ni progreso que Glassraft pueda abrir. Las imágenes y los eventos exportados son para otros programas.

# older-run = This run was recorded by an earlier version of Glassraft. Some of its requests get different responses in this version, so it may unfold differently.
older-run = Esta ejecución se grabó con una versión anterior de Glassraft. En esta versión, algunas de sus peticiones reciben otras respuestas, así que puede desarrollarse de otro modo.

# bad-lesson = This lesson cannot be played. Line { $line }: { $reason }.
bad-lesson = No se puede reproducir esta lección. Línea { $line }: { $reason }.

# bad-task = This task cannot be opened. Line { $line }: { $reason }.
bad-task = No se puede abrir esta tarea. Línea { $line }: { $reason }.

# lesson-changed = The lesson has changed since this run was made in it, so the run is shown on its own.
lesson-changed = La lección ha cambiado desde que se hizo en ella esta ejecución, así que la ejecución se muestra sola.

# restored = Your last session, from { $saved }, has been restored.
restored = Se ha restaurado tu última sesión ({ $saved }).

# usual-address-taken = Another program is using { $address }, where this browser keeps your sessions and progress. If that program is Glassraft, continue there. Otherwise, stop it and start Glassraft again.
usual-address-taken = Otro programa está usando { $address }, donde este navegador guarda tus sesiones y tu progreso. Si ese programa es Glassraft, continúa allí. Si no, ciérralo y vuelve a iniciar Glassraft.

# run-replaced = Your run has been set aside.
run-replaced = Tu ejecución se ha guardado aparte.

# not-restored = Your last session could not be restored. { $reason }
not-restored = No se pudo restaurar tu última sesión. { $reason }

# not-saved = This session cannot be saved automatically. { $reason }
not-saved = Esta sesión no se puede guardar automáticamente. { $reason }

# past-changed = You changed the past, which started the branch “{ $branch }”.
past-changed = Has cambiado el pasado, lo que ha creado la rama «{ $branch }».

# watched-only = You can only watch { $parent }, so your action started { $branch } in this tab.
watched-only = Solo puedes observar { $parent }, así que tu acción ha creado { $branch } en esta pestaña.

# promise-broken = { $promise } was violated: { $evidence }.
promise-broken = Se violó la propiedad «{ $promise }»: { $evidence }.

# answer-first = Choose an answer first.
answer-first = Elige primero una respuesta.

# how-to-stop-presenting = Press X to stop presenting.
how-to-stop-presenting = Pulsa X para dejar de presentar.

# disconnected = The connection to the cluster was lost, so you are seeing its last known state. Reload the page to reconnect.
disconnected = Se perdió la conexión con el clúster, así que ves su último estado conocido. Recarga la página para volver a conectar.

# token-missing = This address lacks the token, so you are seeing a new simulation instead. Open the whole address that Glassraft printed when it started.
token-missing = A esta dirección le falta el token, así que ves una simulación nueva en su lugar. Abre la dirección completa que Glassraft mostró al iniciarse.

# phones-disconnected = The connection to the phones was lost. Finish the lesson without voting, or reload the page to reconnect.
phones-disconnected = Se perdió la conexión con los teléfonos. Termina la lección sin votar o recarga la página para volver a conectar.

# no-answer = The cluster is not responding.
no-answer = El clúster no responde.

# diverged = The run in this tab has diverged from the cluster's: { $error }. Please reload the page and report this as a bug.
diverged = La ejecución de esta pestaña se ha desviado de la del clúster: { $error }. Recarga la página e informa de este error, por favor.

# not-possible = That is not possible: { $error }.
not-possible = No es posible: { $error }.

# run-too-long = This run stops here, because a longer one could not be saved. You can still go back in it, or start a new one.
run-too-long = Esta ejecución se detiene aquí, porque una más larga no se podría guardar. Aún puedes retroceder en ella o empezar otra.

# run-too-large = That is not possible, because the run would become too large to be saved.
run-too-large = No es posible, porque la ejecución sería demasiado grande para guardarla.

# no-room-for-branch = This needs a new branch, but the run has no room for one. Deleting the old branch “{ $branch }” would make room.
no-room-for-branch = Hace falta una rama nueva, pero no cabe en la ejecución. Borrar la rama antigua «{ $branch }» dejaría sitio.

# make-room = Delete it and continue
make-room = Borrarla y continuar

# may-only-watch = You can watch this run, but you cannot change it.
may-only-watch = Puedes observar esta ejecución, pero no cambiarla.

# programs-cannot-go-back = Running programs cannot be rewound, so you can change a live cluster only at its latest moment.
programs-cannot-go-back = Los programas en marcha no se pueden rebobinar, así que un clúster en vivo solo se puede cambiar en su último momento.

# damaged-session = The saved session could not be restored ({ $error }). It is still in your list of sessions.
damaged-session = No se pudo restaurar la sesión guardada ({ $error }). Sigue en tu lista de sesiones.

# language-missing = This language could not be loaded. Check your connection and select it again.
language-missing = No se pudo cargar este idioma. Revisa tu conexión y vuelve a elegirlo.

# run-started = A new run has begun. The previous one still has its data.
run-started = Ha empezado una nueva ejecución. La anterior conserva sus datos.
