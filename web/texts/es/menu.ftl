# node = Node { $node }
node = Nodo { $node }

# links-of-node = { $node }'s links
links-of-node = Enlaces de { $node }

# leadership-of-node = { $node }: transfer leadership
leadership-of-node = { $node }: ceder el liderazgo

# link = Link { $a } – { $b }
link = Enlace { $a } – { $b }

# messages = Messages from { $from } to { $to }
messages = Mensajes de { $from } a { $to }

# message = Message
message = Mensaje

# nothing = No actions available
nothing = No hay acciones disponibles

# network = Network
network = Red

# machine = Disk and clock
machine = Disco y reloj

# membership = Membership and settings
membership = Miembros y ajustes

# known-leader = Known leader
known-leader = Líder conocido

# voted-for = Voted for
voted-for = Votó por

# nobody = nobody
nobody = nadie

# on-disk = On disk
on-disk = En disco

# committed = Committed
committed = Confirmado

# applied = Applied
applied = Aplicado

# up-to = up to entry { $index }
up-to = hasta la entrada { $index }

# no-entry = no entry
no-entry = ninguna entrada

# timer = Election timer
timer = Temporizador de elección

# crash = Crash
crash = Tumbar

# restart = Restart
restart = Reiniciar

# erase-disk = Erase disk
erase-disk = Borrar disco

# pause = Pause process
pause = Pausar proceso

# resume = Resume process
resume = Reanudar proceso

# pause-clients = Pause clients
pause-clients = Pausar clientes

# resume-clients = Resume clients
resume-clients = Reanudar clientes

# start-election = Time out
start-election = Agotar el timeout

# take-leadership = Take over as leader
take-leadership = Asumir el liderazgo

# isolate = Isolate node
isolate = Aislar nodo

# heal-links = Heal all links
heal-links = Reparar sus enlaces

# open-links = Cut or change a link…
open-links = Cortar o cambiar un enlace…

# cut-link-to = Cut the link to { $node }
cut-link-to = Cortar el enlace con { $node }

# heal-link-to = Heal the link to { $node }
heal-link-to = Reparar el enlace con { $node }

# open-link-to = Change the link to { $node }…
open-link-to = Cambiar el enlace con { $node }…

# transfer-leadership = Transfer leadership…
transfer-leadership = Ceder el liderazgo…

# transfer-to = to { $node }
transfer-to = a { $node }

# election-timeout = Election timeout…
election-timeout = Timeout de elección…

# slow-disk = Disk: slow (0.4 to 0.8 s)
slow-disk = Disco: lento (0.4 a 0.8 s)

# normal-disk = Disk: normal speed
normal-disk = Disco: velocidad normal

# full-disk = Disk: full
full-disk = Disco: lleno

# free-disk = Disk: not full
free-disk = Disco: con espacio

# disk-settings = Disk settings…
disk-settings = Ajustes del disco…

# fast-clock = Clock: double speed
fast-clock = Reloj: doble velocidad

# normal-clock = Clock: normal speed
normal-clock = Reloj: velocidad normal

# clock-settings = Clock settings…
clock-settings = Ajustes del reloj…

# node-settings = Settings for next start…
node-settings = Ajustes de arranque…

# cut = Cut
cut = Cortar

# heal = Heal
heal = Reparar

# cut-direction = Cut only { $from } → { $to }
cut-direction = Cortar solo { $from } → { $to }

# heal-direction = Heal only { $from } → { $to }
heal-direction = Reparar solo { $from } → { $to }

# slow-link = Slow (0.5 to 1 s)
slow-link = Lento (0.5 a 1 s)

# normal-link = Normal speed
normal-link = Velocidad normal

# lossy-link = Drop 30% of messages
lossy-link = Perder el 30% de los mensajes

# lossless-link = Normal loss rate
lossless-link = Pérdida normal

# link-settings = Settings for both directions…
link-settings = Ajustes de ambos sentidos…

# direction-settings = Settings for { $from } → { $to }…
direction-settings = Ajustes de { $from } → { $to }…

# deliver = Deliver now
deliver = Entregar ya

# drop = Drop
drop = Descartar

# duplicate = Duplicate
duplicate = Duplicar

# delay = Delay…
delay = Retrasar…

# hold = Hold
hold = Retener

# release = Release
release = Liberar

# link-hint = { $link }: click for actions
link-hint = { $link }: clic para ver acciones

# join-side = Join { $node }'s side
join-side = Unirse al lado de { $node }

# cut-outgoing = Cut everything outgoing
cut-outgoing = Cortar todo lo saliente
