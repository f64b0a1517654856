# node = Node { $node }
node = Nó { $node }

# links-of-node = { $node }'s links
links-of-node = Enlaces de { $node }

# leadership-of-node = { $node }: transfer leadership
leadership-of-node = { $node }: transferir a liderança

# link = Link { $a } – { $b }
link = Enlace { $a } – { $b }

# messages = Messages from { $from } to { $to }
messages = Mensagens de { $from } para { $to }

# message = Message
message = Mensagem

# nothing = No actions available
nothing = Nenhuma ação disponível

# network = Network
network = Rede

# machine = Disk and clock
machine = Disco e relógio

# membership = Membership and settings
membership = Membros e configurações

# known-leader = Known leader
known-leader = Líder conhecido

# voted-for = Voted for
voted-for = Votou em

# nobody = nobody
nobody = ninguém

# on-disk = On disk
on-disk = No disco

# committed = Committed
committed = Efetivado

# applied = Applied
applied = Aplicado

# up-to = up to entry { $index }
up-to = até a entrada { $index }

# no-entry = no entry
no-entry = nenhuma entrada

# timer = Election timer
timer = Timer de eleição

# crash = Crash
crash = Derrubar

# restart = Restart
restart = Reiniciar

# erase-disk = Erase disk
erase-disk = Apagar o disco

# pause = Pause process
pause = Pausar o processo

# resume = Resume process
resume = Retomar o processo

# pause-clients = Pause clients
pause-clients = Pausar os clientes

# resume-clients = Resume clients
resume-clients = Retomar os clientes

# start-election = Time out
start-election = Esgotar o timeout

# take-leadership = Take over as leader
take-leadership = Assumir a liderança

# isolate = Isolate node
isolate = Isolar o nó

# heal-links = Heal all links
heal-links = Religar os enlaces

# open-links = Cut or change a link…
open-links = Cortar ou alterar um enlace…

# cut-link-to = Cut the link to { $node }
cut-link-to = Cortar o enlace com { $node }

# heal-link-to = Heal the link to { $node }
heal-link-to = Religar o enlace com { $node }

# open-link-to = Change the link to { $node }…
open-link-to = Alterar o enlace com { $node }…

# transfer-leadership = Transfer leadership…
transfer-leadership = Transferir a liderança…

# transfer-to = to { $node }
transfer-to = para { $node }

# election-timeout = Election timeout…
election-timeout = Timeout de eleição…

# slow-disk = Disk: slow (0.4 to 0.8 s)
slow-disk = Disco: lento (0,4 a 0,8 s)

# normal-disk = Disk: normal speed
normal-disk = Disco: velocidade normal

# full-disk = Disk: full
full-disk = Disco: cheio

# free-disk = Disk: not full
free-disk = Disco: com espaço

# disk-settings = Disk settings…
disk-settings = Ajustes do disco…

# fast-clock = Clock: double speed
fast-clock = Relógio: 2× mais rápido

# normal-clock = Clock: normal speed
normal-clock = Relógio: velocidade normal

# clock-settings = Clock settings…
clock-settings = Ajustes do relógio…

# node-settings = Settings for next start…
node-settings = Ajustes para o reinício…

# cut = Cut
cut = Cortar

# heal = Heal
heal = Religar

# cut-direction = Cut only { $from } → { $to }
cut-direction = Cortar só { $from } → { $to }

# heal-direction = Heal only { $from } → { $to }
heal-direction = Religar só { $from } → { $to }

# slow-link = Slow (0.5 to 1 s)
slow-link = Lento (0,5 a 1 s)

# normal-link = Normal speed
normal-link = Velocidade normal

# lossy-link = Drop 30% of messages
lossy-link = Perder 30% das mensagens

# lossless-link = Normal loss rate
lossless-link = Taxa de perda normal

# link-settings = Settings for both directions…
link-settings = Ajustes dos dois sentidos…

# direction-settings = Settings for { $from } → { $to }…
direction-settings = Ajustes de { $from } → { $to }…

# deliver = Deliver now
deliver = Entregar agora

# drop = Drop
drop = Descartar

# duplicate = Duplicate
duplicate = Duplicar

# delay = Delay…
delay = Atrasar…

# hold = Hold
hold = Reter

# release = Release
release = Liberar

# link-hint = { $link }: click for actions
link-hint = { $link }: clique para ver ações

# join-side = Join { $node }'s side
join-side = Ir para o lado de { $node }

# cut-outgoing = Cut everything outgoing
cut-outgoing = Cortar tudo o que sai
