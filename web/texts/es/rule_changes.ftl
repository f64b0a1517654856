# title = Change a rule
title = Cambiar una regla

# offered = Ways to get it wrong
offered = Formas de equivocarse

# clients = Clients
clients = Clientes

# duplicates = Execute a client's request only once, even if the log has it twice.
duplicates = Ejecuta la petición de un cliente una sola vez, aunque esté dos veces en el log.

# reads = Put reads through the log, like writes.
reads = Haz pasar las lecturas por el log, como las escrituras.

# restore = Restore the rule
restore = Restaurar la regla

# verdict = { $harm ->
#     [safety] This change *can violate* { $property }.
#     [progress] This change *can stop all progress*.
#     [time] This change *only costs time*.
#    *[none] This change *did no harm* in any run that we tried.
# }
verdict = { $harm ->
    [safety] Este cambio *puede violar* la propiedad { $property }.
    [progress] Este cambio *puede impedir todo progreso*.
    [time] Este cambio *solo cuesta tiempo*.
   *[none] Este cambio *no causó daño* en ninguna ejecución que probamos.
}

# size = The shortest run that we found has { SPELL($nodes) } { $nodes ->
#     [one] node
#    *[other] nodes
# } and { SPELL($steps) } { $steps ->
#     [one] step.
#    *[other] steps.
# }
size = La ejecución más corta que encontramos tiene { $nodes ->
    [one] un nodo
   *[other] { SPELL($nodes) } nodos
} y { $steps ->
    [one] un paso.
   *[other] { SPELL($steps) } pasos.
}

# with-change = With your rule, at step { $step }
with-change = Con tu regla, en el paso { $step }

# with-rule = With Raft's rule
with-rule = Con la regla de Raft

# violated = In the end, { $property } is violated.
violated = Al final, se viola la propiedad { $property }.

# not-violated = No property is violated.
not-violated = No se viola ninguna propiedad.

# written = The write succeeds after { $time }.
written = La escritura tiene éxito al cabo de { $time }.

# not-written = No write has succeeded after { $time }.
not-written = Al cabo de { $time }, ninguna escritura ha tenido éxito.

# find = Let me find it myself
find = Buscarlo por mi cuenta

# ask = Ask the class first
ask = Preguntar antes a la clase

# play-etcd = Play it on etcd
play-etcd = Verlo en etcd

# switch-on = Use it in this cluster
switch-on = Usarlo en este clúster

# start = Start a cluster with it
start = Iniciar un clúster con él

# to-table = Use it with a table
to-table = Usarlo con una tabla

# back = Back to the rule
back = Volver a la regla

# in-table = The cluster will run modified Raft ({ $names }), but the answers are those for correct Raft.
in-table = El clúster ejecutará Raft modificado ({ $names }), pero las respuestas corresponden al Raft correcto.

# set = { $is-on ->
#     [yes] From now on, the nodes run with the change { $name }.
#    *[no] From now on, the nodes run without the change { $name }.
# }
set = { $is-on ->
    [yes] A partir de ahora, los nodos funcionan con el cambio { $name }.
   *[no] A partir de ahora, los nodos funcionan sin el cambio { $name }.
}

# leads = { $node } leads term { $term }.
leads = { $node } lidera el mandato { $term }.

# stands = { $node } is a candidate in term { $term }.
stands = { $node } es candidato en el mandato { $term }.

# loses = { $node } stands in term { $term }, but learns of term { $later }.
loses = { $node } se presenta en el mandato { $term }, pero se entera del mandato { $later }.

# votes = { $node } gives { $candidate } its vote in term { $term }.
votes = { $node } vota por { $candidate } en el mandato { $term }.

# knows = { $node } has committed { $entries }.
knows = { $node } ha confirmado { $entries }.

# sends = { $is-empty ->
#     [yes] { $node } sends a heartbeat to { $to }.
#    *[no] { $node } sends AppendEntries to { $to }.
# }
sends = { $is-empty ->
    [yes] { $node } envía un latido a { $to }.
   *[no] { $node } envía AppendEntries a { $to }.
}

# answers = { $accepts ->
#     [yes] { $node } accepts { $from }'s AppendEntries.
#    *[no] { $node } rejects { $from }'s AppendEntries.
# }
answers = { $accepts ->
    [yes] { $node } acepta el AppendEntries de { $from }.
   *[no] { $node } rechaza el AppendEntries de { $from }.
}

# ignores = { $node } ignores the message from { $from }.
ignores = { $node } ignora el mensaje de { $from }.

# writes = { $node } writes { $entries }.
writes = { $node } escribe { $entries }.

# deletes = { $node } loses { $entries }.
deletes = { $node } pierde { $entries }.

# commits = { $node } commits { $entries }.
commits = { $node } confirma { $entries }.

# forgets = { $node } forgets its vote.
forgets = { $node } olvida su voto.

# resets = { $node } restarts its election timer.
resets = { $node } reinicia su temporizador de elección.

# halts = { $node } halts because its log would have a gap, or is too short for its commitIndex or a nextIndex.
halts = { $node } se detiene porque su log tendría un hueco o es demasiado corto para su commitIndex o un nextIndex.

# restarts = { $node } crashes and restarts.
restarts = { $node } cae y se reinicia.

# requests = A client sends { $command }.
requests = Un cliente envía { $command }.

# responds = The client receives { $response }.
responds = El cliente recibe { $response }.

# let-run = The nodes now run by themselves, and a client tries to write.
let-run = Ahora los nodos funcionan por sí solos, y un cliente intenta escribir.

# question = What is the worst that this change can do?
question = ¿Qué es lo peor que puede causar este cambio?

# choice = { $harm ->
#     [safety] It can violate a safety property
#     [progress] It can bring all progress to a halt
#     [time] It can make the cluster slower
#    *[none] It makes no real difference
# }
choice = { $harm ->
    [safety] Puede violar una propiedad de seguridad
    [progress] Puede detener por completo el progreso
    [time] Puede hacer más lento el clúster
   *[none] En la práctica no cambia nada
}

# task-safety = Find a run that violates a property. The nodes act only when you tell them to, with `stand`, `propose` and `replicate`.
task-safety = Encuentra una ejecución que viole una propiedad. Los nodos solo actúan cuando se lo ordenas, con `stand`, `propose` y `replicate`.

# task-progress = Get the cluster stuck, and show it with `put a 1`.
task-progress = Haz que el clúster se atasque y demuéstralo con `put a 1`.

# goal-safety = A property is violated
goal-safety = Se viola una propiedad

# goal-progress = A write fails despite a majority
goal-progress = Una escritura falla aunque hay mayoría

# hint = Try { $lines }.
hint = Prueba con { $lines }.

# two-leaders = Two nodes have led the same term.
two-leaders = Dos nodos han sido líderes del mismo mandato.

# lacks-entry = A leader lacks a committed entry, so that write can be lost.
lacks-entry = A un líder le falta una entrada confirmada, así que esa escritura puede perderse.

# logs-differ = Two logs have an entry with the same index and term, but are not identical up to there.
logs-differ = Dos logs tienen una entrada con el mismo índice y mandato, pero no son idénticos hasta ella.

# states-differ = Two nodes have applied different commands at the same index.
states-differ = Dos nodos han aplicado comandos distintos en el mismo índice.

# wrong-response = A client has received a response that a single computer would never have given.
wrong-response = Un cliente ha recibido una respuesta que un solo ordenador nunca habría dado.

# has-voted = { $node } has voted for { $candidate } in term { $term }.
has-voted = { $node } ha votado a { $candidate } en el mandato { $term }.

# retries = No response comes in time, so the client sends the same request again.
retries = La respuesta no llega a tiempo, así que el cliente repite la misma petición.

# delayed = The message from { $from } to { $to } is delayed.
delayed = El mensaje de { $from } a { $to } se retrasa.

# arrives = { $from }'s delayed message from term { $term } reaches { $to }.
arrives = El mensaje retrasado de { $from }, del mandato { $term }, llega a { $to }.

# overwrites = { $node } overwrites its entry { $index } from term { $term }.
overwrites = { $node } sobrescribe su entrada { $index } del mandato { $term }.

# voted-twice = { $node } has now voted twice in term { $term }, first for { $first } and then for { $second }.
voted-twice = { $node } ya ha votado dos veces en el mandato { $term }, primero a { $first } y luego a { $second }.

# cause = The cause is the changed rule: “{ $rule }”
cause = La causa es la regla modificada: «{ $rule }»

# demands = That property says: “{ $statement }”
demands = Esa propiedad dice: «{ $statement }»

# repaired = The leader thus repairs the log: { $overwrite }
repaired = Así, el líder repara el log: { $overwrite }

# instructive = The ten most instructive mistakes
instructive = Los diez errores más instructivos

# only-reported = Show only mistakes that real projects have made
only-reported = Mostrar solo errores de proyectos reales

# reported = Reports of this mistake:
reported = Informes de este error:

# sends-snapshot = { $node } sends its snapshot to { $to }.
sends-snapshot = { $node } envía su snapshot a { $to }.

# saves = { $node } saves a snapshot through index { $index }.
saves = { $node } guarda un snapshot hasta el índice { $index }.

# interrupted = { $node } crashes between the two writes of a snapshot.
interrupted = { $node } cae entre las dos escrituras de un snapshot.

# task-commands = You will also need { $commands }.
task-commands = También necesitarás { $commands }.

# answers-query = { $node } answers a read-only query.
answers-query = { $node } responde a una lectura.

# steps-down = { $node } steps down.
steps-down = { $node } renuncia.

# vote-changed = A node has voted for two candidates in one term.
vote-changed = Un nodo ha votado a dos candidatos en un mismo mandato.

# refused = The node refuses { $command }.
refused = El nodo rechaza { $command }.
