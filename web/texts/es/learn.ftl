# new-here = New here?
new-here = ¿Primera vez?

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

# test = Quiz on your lessons
test = Test de tus lecciones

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

# share-done = { $done } of { $all } done
share-done = Llevas { $done } de { $all }

# lesson-count = { $count ->
#     [one] 1 lesson
#    *[other] { $count } lessons
# }
lesson-count = { $count ->
    [one] 1 lección
   *[other] { $count } lecciones
}

# task-count = { $count ->
#     [one] 1 task
#    *[other] { $count } tasks
# }
task-count = { $count ->
    [one] 1 tarea
   *[other] { $count } tareas
}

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

# progress = Progress
progress = Progreso

# progress-note = To continue on another device, save your progress as a file and load it there. It is added to what you have done on that device.
progress-note = Para seguir en otro dispositivo, guarda tu progreso en un archivo y cárgalo allí. Se añade a lo que ya hayas hecho en él.

# save-progress = Save progress
save-progress = Guardar progreso

# load-progress = Load progress
load-progress = Cargar progreso

# not-stored = This browser cannot store your progress, because its storage is full or blocked. Save it as a file before you close the page.
not-stored = Este navegador no puede guardar tu progreso porque su almacenamiento está lleno o bloqueado. Guárdalo como archivo antes de cerrar la página.

# progress-loaded = The progress in the file has been added to yours.
progress-loaded = El progreso del archivo se ha añadido al tuyo.

# bad-progress = The progress in this file cannot be loaded: { $reason }.
bad-progress = No se puede cargar el progreso de este archivo: { $reason }.

# start-here = New to this? Start here
start-here = ¿Primera vez? Empieza aquí

# resume-course = Continue the course
resume-course = Continuar el curso

# headline = Learn Raft, one idea at a time
headline = Aprende Raft, idea a idea

# writes-terms = Log replication, catching up, snapshot
writes-terms = Replicación, ponerse al día, snapshot

# elections-terms = Quorum, term, heartbeat, split vote, PreVote
elections-terms = Quórum, mandato, latido, votación dividida, PreVote

# failures-terms = Failover, network partition, split brain, data loss
failures-terms = Failover, partición de red, split brain, pérdida de datos

# figures-terms = Safety, joint consensus, log compaction
figures-terms = Seguridad, consenso conjunto, compactación

# clients-terms = Linearizability, retry, watch, lease, lock
clients-terms = Linealizabilidad, reintento, watch, lease, lock

# operations-terms = Membership, latency, quorum loss, backup
operations-terms = Miembros, latencia, pérdida de quórum, copia de seguridad

# introduction = Read “Raft in ten minutes”
introduction = Leer «Raft en diez minutos» (en inglés)

# basics = The whole idea
basics = La idea general

# basics-terms = Copies, elections, writes, reads and crashes, in about 25 minutes
basics-terms = Copias, elecciones, escrituras, lecturas y caídas, en unos 25 minutos

# etcd-basics = Read “etcd for beginners”
etcd-basics = Leer «etcd para principiantes» (en inglés)
