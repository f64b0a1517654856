# crash = { $node } loses power.
crash = { $node } se apaga de golpe.

# restart = { $node } restarts.
restart = { $node } se reinicia.

# pause = { $node } is paused, so its messages and clients must wait.
pause = { $node } queda en pausa, así que sus mensajes y sus clientes deben esperar.

# resume = { $node } resumes.
resume = { $node } se reanuda.

# campaign = { $node } is asked to start an election.
campaign = Se pide a { $node } que inicie una elección.

# election-timeout = For this term, { $node }'s election timeout is set to { $heartbeats } ticks.
election-timeout = En este mandato, el timeout de elección de { $node } se fija en { $heartbeats } ticks.

# transfer-leader = { $node } is asked to transfer leadership to { $to }.
transfer-leader = Se pide a { $node } que ceda el liderazgo a { $to }.

# options = { $node } will use the new settings the next time it starts.
options = { $node } usará los nuevos ajustes la próxima vez que arranque.

# join = { $node } starts with an empty disk and waits for the leader to contact it.
join = { $node } arranca con el disco vacío y espera a que el líder lo contacte.

# restore = { $node }'s disk is restored from a snapshot to form a new cluster of { $members }.
restore = El disco de { $node } se restaura desde un snapshot para formar un clúster nuevo con { $members }.

# force-new-cluster = { $node } is forced to form a new cluster of its own, and keeps the committed data on its disk.
force-new-cluster = Se fuerza a { $node } a formar por sí solo un clúster nuevo, y conserva los datos confirmados de su disco.

# new-cluster = { $node } is given an empty data directory to form a new cluster of { $members }.
new-cluster = { $node } recibe un directorio de datos vacío para formar un clúster nuevo con { $members }.

# reconfigure = { $node } is asked to propose a new configuration (voters: { $voters }).
reconfigure = Se pide a { $node } que proponga una nueva configuración (votantes: { $voters }).

# reconfigure-with-learners = { $node } is asked to propose a new configuration (voters: { $voters }; learners: { $learners }).
reconfigure-with-learners = Se pide a { $node } que proponga una nueva configuración (votantes: { $voters }; aprendices: { $learners }).

# disk-sync = { $node } now takes { $time } to sync its disk.
disk-sync = Ahora { $node } tarda { $time } en sincronizar su disco.

# disk-full = { $node }'s disk is full, so the node will stop the next time it has to write.
disk-full = El disco de { $node } está lleno, así que el nodo se detendrá en cuanto tenga que escribir.

# disk-free = { $node } has free disk space again.
disk-free = { $node } vuelve a tener espacio en disco.

# disk-lies = { $node }'s disk now reports syncs before they finish, so a crash can lose data.
disk-lies = Ahora el disco de { $node } da por terminado cada sync antes de tiempo, así que una caída puede hacerle perder datos.

# disk-is-honest = { $node }'s disk now reports syncs correctly.
disk-is-honest = Ahora el disco de { $node } informa correctamente de cada sync.

# wipe = { $node }'s disk has been erased.
wipe = Se ha borrado el disco de { $node }.

# clock-correct = { $node }'s clock now runs at the correct speed.
clock-correct = Ahora el reloj de { $node } va a la velocidad correcta.

# clock-fast = { $node }'s clock now runs { $share } too fast, so its timeouts expire early.
clock-fast = Ahora el reloj de { $node } va un { $share } más rápido, así que sus plazos vencen antes.

# clock-slow = { $node }'s clock now runs { $share } too slow, so its timeouts expire late.
clock-slow = Ahora el reloj de { $node } va un { $share } más lento, así que sus plazos vencen después.

# clock-jump = { $node }'s clock jumps forward by { $time }.
clock-jump = El reloj de { $node } se adelanta { $time } de golpe.

# link-cut = The link from { $from } to { $to } is cut.
link-cut = Se corta el enlace de { $from } a { $to }.

# link-healed = The link from { $from } to { $to } is restored.
link-healed = Se restablece el enlace de { $from } a { $to }.

# latency = { $shape ->
#     [bell] Messages from { $from } to { $to } now take { $time }, usually near the middle of that range.
#     [long-tail] Messages from { $from } to { $to } now take { $time }, usually near the minimum.
#    *[even] Messages from { $from } to { $to } now take { $time }.
# }
latency = { $shape ->
    [bell] Ahora los mensajes de { $from } a { $to } tardan { $time }, normalmente cerca del centro de ese rango.
    [long-tail] Ahora los mensajes de { $from } a { $to } tardan { $time }, normalmente cerca del mínimo.
   *[even] Ahora los mensajes de { $from } a { $to } tardan { $time }.
}

# no-loss = On the link from { $from } to { $to }, no messages are lost at random.
no-loss = En el enlace de { $from } a { $to } no se pierden mensajes al azar.

# loss = On the link from { $from } to { $to }, { $share } of messages are lost.
loss = En el enlace de { $from } a { $to } se pierde el { $share } de los mensajes.

# no-duplicates = On the link from { $from } to { $to }, no messages are duplicated at random.
no-duplicates = En el enlace de { $from } a { $to } no se duplican mensajes al azar.

# duplicates = On the link from { $from } to { $to }, { $share } of messages are duplicated.
duplicates = En el enlace de { $from } a { $to } se duplica el { $share } de los mensajes.

# no-reordering = On the link from { $from } to { $to }, no messages are reordered at random.
no-reordering = En el enlace de { $from } a { $to } no se desordenan mensajes al azar.

# reordering = On the link from { $from } to { $to }, { $share } of messages are reordered.
reordering = En el enlace de { $from } a { $to } se desordena el { $share } de los mensajes.

# unlimited-bandwidth = The link from { $from } to { $to } has unlimited bandwidth.
unlimited-bandwidth = El enlace de { $from } a { $to } tiene un ancho de banda ilimitado.

# bandwidth = The link from { $from } to { $to } is limited to { $kilobytes } kB/s.
bandwidth = El enlace de { $from } a { $to } queda limitado a { $kilobytes } kB/s.

# span = { $min } to { $max }
span = de { $min } a { $max }

# isolated = No node can reach any other.
isolated = Ningún nodo puede comunicarse con otro.

# one-side = Only { $nodes } can reach each other.
one-side = Solo { $nodes } se comunican entre sí.

# split = The network is partitioned: { $sides }.
split = La red se particiona: { $sides }.

# no-node = no nodes
no-node = ningún nodo

# heal = The network has healed.
heal = La red se ha restablecido.

# deliver = A message is delivered immediately.
deliver = Un mensaje se entrega de inmediato.

# drop = A message is dropped.
drop = Se descarta un mensaje.

# duplicate = A message is duplicated, and both copies arrive together.
duplicate = Un mensaje se duplica y las dos copias llegan juntas.

# delay = A message is delayed by { $time }.
delay = Un mensaje se retrasa { $time }.

# hold = A message is held until it is released.
hold = Un mensaje queda retenido hasta que se libere.

# release = A message is released and delivered.
release = Un mensaje se libera y se entrega.

# request = A client sends a request to { $node }.
request = Un cliente envía una petición a { $node }.

# cancel-request = A client abandons request { $request }.
cancel-request = Un cliente abandona la petición { $request }.

# open-stream = A client opens a stream to { $node }.
open-stream = Un cliente abre un flujo con { $node }.

# send-on-stream = A client sends a request on stream { $stream }.
send-on-stream = Un cliente envía una petición por el flujo { $stream }.

# close-stream = A client closes stream { $stream }.
close-stream = Un cliente cierra el flujo { $stream }.

# workload = { $clients ->
#     [0] The simulated clients stop.
#     [one] One simulated client starts.
#    *[other] { $clients } simulated clients start.
# }
workload = { $clients ->
    [0] Los clientes simulados se detienen.
    [one] Arranca un cliente simulado.
   *[other] Arrancan { $clients } clientes simulados.
}

# start-program = A client starts on { $node }: { $command }.
start-program = Arranca un cliente en { $node }: { $command }.

# program = Client { $program } receives input.
program = El cliente { $program } recibe datos de entrada.

# output = { $node } prints { $line }
output = { $node } imprime { $line }
