# name = Video
name = Video

# preparing = Replaying the run…
preparing = Repitiendo la ejecución…

# nothing-yet = Nothing has happened yet. Let the run play for a while, then come back.
nothing-yet = Aún no ha pasado nada. Deja que la ejecución avance un poco y vuelve después.

# show = Show
show = Mostrar

# this-write = this write
this-write = esta escritura

# this-election = this election
this-election = esta elección

# last-seconds = last few seconds
last-seconds = últimos segundos

# the-lesson = this lesson
the-lesson = esta lección

# none-open = none open
none-open = ninguna abierta

# none-found = none found
none-found = no hay

# length = { $seconds } s
length = { $seconds } s

# way-of = How { $entry } is replicated
way-of = Cómo se replica { $entry }

# an-election = An election
an-election = Una elección

# the-last-seconds = The last few seconds
the-last-seconds = Los últimos segundos

# time = at { $seconds } s
time = a los { $seconds } s

# step = step { $step }
step = paso { $step }

# question = question
question = pregunta

# right-answer = ✓ { $answer }
right-answer = ✓ { $answer }

# position = { $passed } of { $all } s
position = { $passed } de { $all } s

# size = Width
size = Ancho

# colours = Colours
colours = Colores

# save-as = Save as
save-as = Formato

# pictures = { $count } PNG
pictures = { $count } PNG

# gif-note = Plays in most presentation tools.
gif-note = Se reproduce en casi cualquier programa de presentaciones.

# mp4-note = A video that you can pause, for slides and course websites.
mp4-note = Un video que puedes pausar, para diapositivas y webs de cursos.

# webm-note = A video for web pages.
webm-note = Un video para páginas web.

# pictures-note = A ZIP file with one captioned image for each step.
pictures-note = Un archivo ZIP con una imagen rotulada por cada paso.

# save = Save video
save = Guardar video

# megabytes = { $number } MB
megabytes = { $number } MB

# drawing = Rendering…
drawing = Generando…

# saves-when-drawn = The file will be saved when rendering finishes.
saves-when-drawn = El archivo se guardará cuando termine de generarse.

# progress = { $drawn } of { $total } frames.
progress = { $drawn } de { $total } fotogramas.

# remaining = About { $seconds } s left.
remaining = Quedan unos { $seconds } s.

# ready = Ready.
ready = Listo.

# cancelled = Stopped. Click “Save video” to restart.
cancelled = Detenido. Pulsa «Guardar video» para reiniciar.

# failure = Rendering failed in this browser: { $error }
failure = No se pudo generar en este navegador: { $error }
