# leave = Leave task
leave = Dejar la tarea

# in-topic = Task: { $topic }
in-topic = Tarea: { $topic }

# own = Task
own = Tarea

# from-link = Attempt opened from a link
from-link = Intento abierto desde un enlace

# holding = { $count ->
#     [one] 1 of { $goals } met
#    *[other] { $count } of { $goals } met
# }
holding = { $count ->
    [one] Se cumple 1 de { $goals }
   *[other] Se cumplen { $count } de { $goals }
}

# goal-holds = Met: { $goal }
goal-holds = Se cumple: { $goal }

# goal-open = Not met: { $goal }
goal-open = No se cumple: { $goal }

# goal-lost = No longer possible: { $goal }
goal-lost = Ya no es posible: { $goal }

# lost = The task can no longer be solved from here. Undo, step back or start over.
lost = Desde aquí ya no se puede resolver la tarea. Deshaz, retrocede o empieza de nuevo.

# hint = Hint
hint = Pista

# show-hint = Show hint
show-hint = Ver pista

# another-hint = Next hint
another-hint = Otra pista

# no-more-hints = No more hints
no-more-hints = No hay más pistas

# start-again = Start over
start-again = Reiniciar

# try-yourself = Try it yourself
try-yourself = Pruébalo tú

# too-long = This run is too long to check. Please start over.
too-long = Esta ejecución es demasiado larga para verificarla. Empieza de nuevo.

# tried = Earlier attempts
tried = Intentos anteriores

# go-back = Go back
go-back = Volver

# solved = { $actions ->
#     [one] Solved in 1 action
#    *[other] Solved in { $actions } actions
# }
solved = { $actions ->
    [one] Resuelta en 1 acción
   *[other] Resuelta en { $actions } acciones
}

# to-beginning = Go to the moment when this goal was met
to-beginning = Ir al momento en que se cumplió este objetivo

# why = Why it worked
why = Por qué funcionó

# decisive = Go to the decisive moment
decisive = Ir al momento decisivo

# at = at { $seconds } s
at = a los { $seconds } s

# hand-in = Hand in
hand-in = Entregar

# hand-in-solved = { $task }: solved
hand-in-solved = { $task }: resuelta

# hand-in-note = The link contains these actions and their timing, but nothing about you. Anyone who opens it sees the same run.
hand-in-note = El enlace contiene estas acciones y sus tiempos, pero nada sobre ti. Quien lo abra verá la misma ejecución.

# hand-in-too-long = This run is too long to fit in a link. Start over and solve the task with fewer actions.
hand-in-too-long = Esta ejecución es demasiado larga para caber en un enlace. Empieza de nuevo y resuelve la tarea con menos acciones.

# copy = Copy link
copy = Copiar enlace

# save = Save as file
save = Guardar archivo

# watch = Watch a solution
watch = Ver una solución

# model = One possible solution
model = Una posible solución

# forbidden = Not allowed: { $actions }.
forbidden = No se permite: { $actions }.

# no-settings = changing settings
no-settings = cambiar ajustes

# no-members = changing members
no-members = cambiar miembros

# no-breaking = breaking rules
no-breaking = romper reglas

# no-wiping = erasing disks
no-wiping = borrar discos

# no-clients = starting automatic clients
no-clients = arrancar clientes automáticos
