# title = Check homework
title = Corregir tareas

# note = Paste one link per line, or open a table exported from your learning platform. Each link is replayed in this browser, and nothing is uploaded.
note = Pega un enlace por línea o abre una tabla exportada de tu plataforma educativa. Cada enlace se reproduce en este navegador, sin subir nada.

# not-stored = The browser stores no names or marks, so save the result before you reload or close this tab.
not-stored = El navegador no almacena nombres ni notas, así que guarda el resultado antes de recargar o cerrar esta pestaña.

# task = Task
task = Tarea

# any-task = detect from links
any-task = según los enlaces

# open-task = Open assignment or task
open-task = Abrir trabajo o tarea

# cancel = Cancel
cancel = Cancelar

# progress = { $done } of { $links } checked
progress = Corregidos: { $done } de { $links }

# judged-by = Checked against the task { $task } ({ $origin }).
judged-by = Corregido según la tarea { $task } ({ $origin }).

# summary = { $links ->
#     [one] 1 line
#    *[other] { $links } lines
# }: { $solved } solved, { $open } open, { $copies ->
#     [one] 1 copy
#    *[other] { $copies } copies
# }, { $errors ->
#     [one] 1 error
#    *[other] { $errors } errors
# }
summary = { $links ->
    [one] 1 línea
   *[other] { $links } líneas
}: { $solved } con solución, { $open } sin resolver, { $copies ->
    [one] 1 copia
   *[other] { $copies } copias
}, { $errors ->
    [one] 1 error
   *[other] { $errors } errores
}

# save = Save as CSV
save = Guardar en CSV

# fill-gradebook = Fill a gradebook
fill-gradebook = Rellenar calificaciones

# scale-to = Scale the marks to
scale-to = Reescalar las notas a

# zero-missing = Enter 0 for missing work
zero-missing = Poner 0 si falta la entrega

# out-of = The grades are out of { $points }.
out-of = Las notas son sobre { $points }.

# credit-note = In the CSV file, a solved task earns a credit of 1.
credit-note = En el archivo CSV, una tarea resuelta vale 1.

# gradebook-note = Open the CSV file that you exported from Moodle, Canvas, Brightspace or Blackboard.
gradebook-note = Abre el archivo CSV que exportaste de Moodle, Canvas, Brightspace o Blackboard.

# column = Column
column = Columna

# choose-column = choose one
choose-column = elige una

# save-gradebook = Save the gradebook
save-gradebook = Guardar calificaciones

# results = Results
results = Resultados

# line = Line
line = Línea

# name = Name
name = Nombre

# verdict = Verdict
verdict = Estado

# actions = Actions
actions = Acciones

# remark = Note
remark = Observación

# run = Run
run = Ejecución

# open-run = Open
open-run = Abrir

# solved = solved
solved = resuelta

# open = open
open = pendiente

# copy = copy
copy = copia

# error = error
error = error
