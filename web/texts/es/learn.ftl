# new-here = New here?
new-here = ¿Primera vez?

# new-here-note = Start with a single node and add one idea at a time.
new-here-note = Empieza con un solo nodo y añade las ideas de una en una.

# go-on = Pick up where you left off
go-on = Sigue donde lo dejaste

# up-next = Up next
up-next = A continuación

# all-done = You have completed the course
all-done = Has completado el curso

# begin = Start
begin = Empezar

# resume = Continue
resume = Seguir

# place = step { $step } of { $steps }
place = paso { $step } de { $steps }

# minutes = { $count } min
minutes = { $count } min

# again = { $count ->
#     [one] Review 1 question
#    *[other] Review { $count } questions
# }
again = { $count ->
    [one] Repasar 1 pregunta
   *[other] Repasar { $count } preguntas
}

# test = Test yourself
test = Ponte a prueba

# writes = Writes
writes = Escrituras

# elections = Elections
elections = Elecciones

# failures = When nodes fail
failures = Fallos

# figures = The paper's figures
figures = Las figuras del artículo

# clients = Clients and reads
clients = Clientes

# operations = Running a cluster
operations = Operación

# systems = Other systems
systems = Otros sistemas

# systems-note = See how Redis, ZooKeeper and Consul handle the same faults, both side by side with etcd and on their own.
systems-note = Mira cómo afrontan Redis, ZooKeeper y Consul los mismos fallos, tanto junto a etcd como por separado.

# rules = Break a rule
rules = Rompe una regla

# rules-note = Each of these rules protects a guarantee of Raft or etcd. Break one and see what goes wrong.
rules-note = Cada una de estas reglas protege una garantía de Raft o de etcd. Rompe una y mira qué sale mal.

# contents = { $lessons ->
#     [one] 1 lesson
#    *[other] { $lessons } lessons
# }, { $tasks ->
#     [one] 1 task
#    *[other] { $tasks } tasks
# }
contents = { $lessons ->
    [one] 1 lección
   *[other] { $lessons } lecciones
}, { $tasks ->
    [one] 1 tarea
   *[other] { $tasks } tareas
}

# share-done = { $done } of { $all } done
share-done = Llevas { $done } de { $all }

# task = task
task = tarea

# done = done
done = hecha

# next-lesson = Next lesson
next-lesson = Siguiente lección

# next-task = Next task
next-task = Siguiente tarea

# to-path = Back to course
to-path = Volver al curso

# own = Your own
own = Tu material

# own-note = Lessons and tasks are Markdown files. Open one here, or drag it into this window.
own-note = Las lecciones y las tareas son archivos Markdown. Abre uno aquí o arrástralo a esta ventana.

# open-file = Open file
open-file = Abrir archivo

# own-lessons = Lessons
own-lessons = Lecciones

# own-tasks = Tasks
own-tasks = Tareas

# save-example = Save example
save-example = Guardar ejemplo

# format = File format
format = Formato

# show-cluster = Show cluster
show-cluster = Ver clúster

# progress = Progress
progress = Progreso

# progress-note = To continue on another device, save your progress as a file and load it there. It is added to what you have done on that device.
progress-note = Para seguir en otro dispositivo, guarda tu progreso en un archivo y cárgalo allí. Se añade a lo que ya hayas hecho en él.

# save-progress = Save progress
save-progress = Guardar progreso

# load-progress = Load progress
load-progress = Cargar progreso

# progress-loaded = The progress in the file has been added to yours.
progress-loaded = El progreso del archivo se ha añadido al tuyo.

# bad-progress = The progress in this file cannot be loaded: { $reason }.
bad-progress = No se puede cargar el progreso de este archivo: { $reason }.
