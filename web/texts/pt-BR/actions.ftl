# crash = { $node } loses power.
crash = { $node } fica sem energia.

# restart = { $node } restarts.
restart = { $node } reinicia.

# pause = { $node } is paused, so its messages and clients must wait.
pause = { $node } é pausado, e suas mensagens e seus clientes têm de esperar.

# resume = { $node } resumes.
resume = { $node } volta a rodar.

# campaign = { $node } is asked to start an election.
campaign = { $node } recebe ordem de iniciar uma eleição.

# election-timeout = For this term, { $node }'s election timeout is set to { $heartbeats } ticks.
election-timeout = Neste mandato, o timeout de eleição de { $node } passa a ser de { $heartbeats } ticks.

# transfer-leader = { $node } is asked to transfer leadership to { $to }.
transfer-leader = { $node } recebe ordem de transferir a liderança para { $to }.

# options = { $node } will use the new settings the next time it starts.
options = { $node } usará os novos ajustes na próxima vez que iniciar.

# join = { $node } starts with an empty disk and waits for the leader to contact it.
join = { $node } inicia com o disco vazio e espera que o líder entre em contato.

# restore = { $node }'s disk is restored from a snapshot to form a new cluster of { $members }.
restore = O disco de { $node } é restaurado de um snapshot para formar um novo cluster com { $members }.

# force-new-cluster = { $node } is forced to form a new cluster of its own, and keeps the committed data on its disk.
force-new-cluster = { $node } é forçado a formar sozinho um novo cluster, e mantém os dados efetivados do seu disco.

# new-cluster = { $node } is given an empty data directory to form a new cluster of { $members }.
new-cluster = { $node } recebe um diretório de dados vazio para formar um novo cluster com { $members }.

# reconfigure = { $node } is asked to propose a new configuration (voters: { $voters }).
reconfigure = { $node } recebe ordem de propor uma nova configuração (votantes: { $voters }).

# reconfigure-with-learners = { $node } is asked to propose a new configuration (voters: { $voters }; learners: { $learners }).
reconfigure-with-learners = { $node } recebe ordem de propor uma nova configuração (votantes: { $voters }; aprendizes: { $learners }).

# disk-sync = { $node } now takes { $time } to sync its disk.
disk-sync = { $node } agora leva { $time } para sincronizar o disco.

# disk-full = { $node }'s disk is full, so the node will stop the next time it has to write.
disk-full = O disco de { $node } está cheio, então o nó vai parar assim que precisar gravar.

# disk-free = { $node } has free disk space again.
disk-free = { $node } volta a ter espaço em disco.

# disk-lies = { $node }'s disk now reports syncs before they finish, so a crash can lose data.
disk-lies = O disco de { $node } agora confirma o sync antes de concluí-lo, e uma queda pode causar perda de dados.

# disk-is-honest = { $node }'s disk now reports syncs correctly.
disk-is-honest = O disco de { $node } agora confirma o sync corretamente.

# wipe = { $node }'s disk has been erased.
wipe = O disco de { $node } foi apagado.

# clock-correct = { $node }'s clock now runs at the correct speed.
clock-correct = O relógio de { $node } agora anda na velocidade certa.

# clock-fast = { $node }'s clock now runs { $share } too fast, so its timeouts expire early.
clock-fast = O relógio de { $node } agora anda { $share } mais rápido, então seus prazos expiram antes.

# clock-slow = { $node }'s clock now runs { $share } too slow, so its timeouts expire late.
clock-slow = O relógio de { $node } agora anda { $share } mais devagar, então seus prazos expiram depois.

# clock-jump = { $node }'s clock jumps forward by { $time }.
clock-jump = O relógio de { $node } salta { $time } para a frente.

# link-cut = The link from { $from } to { $to } is cut.
link-cut = O enlace de { $from } para { $to } é cortado.

# link-healed = The link from { $from } to { $to } is restored.
link-healed = O enlace de { $from } para { $to } é religado.

# latency = { $shape ->
#     [bell] Messages from { $from } to { $to } now take { $time }, usually near the middle of that range.
#     [long-tail] Messages from { $from } to { $to } now take { $time }, usually near the minimum.
#    *[even] Messages from { $from } to { $to } now take { $time }.
# }
latency = { $shape ->
    [bell] As mensagens de { $from } para { $to } agora levam { $time }, em geral perto do meio desse intervalo.
    [long-tail] As mensagens de { $from } para { $to } agora levam { $time }, em geral perto do mínimo.
   *[even] As mensagens de { $from } para { $to } agora levam { $time }.
}

# no-loss = On the link from { $from } to { $to }, no messages are lost at random.
no-loss = No enlace de { $from } para { $to }, nenhuma mensagem se perde ao acaso.

# loss = On the link from { $from } to { $to }, { $share } of messages are lost.
loss = No enlace de { $from } para { $to }, { $share } das mensagens se perdem.

# no-duplicates = On the link from { $from } to { $to }, no messages are duplicated at random.
no-duplicates = No enlace de { $from } para { $to }, nenhuma mensagem é duplicada ao acaso.

# duplicates = On the link from { $from } to { $to }, { $share } of messages are duplicated.
duplicates = No enlace de { $from } para { $to }, { $share } das mensagens são duplicadas.

# no-reordering = On the link from { $from } to { $to }, no messages are reordered at random.
no-reordering = No enlace de { $from } para { $to }, nenhuma mensagem é reordenada ao acaso.

# reordering = On the link from { $from } to { $to }, { $share } of messages are reordered.
reordering = No enlace de { $from } para { $to }, { $share } das mensagens são reordenadas.

# unlimited-bandwidth = The link from { $from } to { $to } has unlimited bandwidth.
unlimited-bandwidth = O enlace de { $from } para { $to } tem banda ilimitada.

# bandwidth = The link from { $from } to { $to } is limited to { $kilobytes } kB/s.
bandwidth = O enlace de { $from } para { $to } fica limitado a { $kilobytes } kB/s.

# span = { $min } to { $max }
span = { $min } a { $max }

# isolated = No node can reach any other.
isolated = Nenhum nó consegue falar com outro.

# one-side = Only { $nodes } can reach each other.
one-side = Só há comunicação entre { $nodes }.

# split = The network is partitioned: { $sides }.
split = A rede está particionada: { $sides }.

# no-node = no nodes
no-node = nenhum nó

# heal = The network has healed.
heal = A rede foi religada.

# deliver = A message is delivered immediately.
deliver = Uma mensagem é entregue imediatamente.

# drop = A message is dropped.
drop = Uma mensagem é descartada.

# duplicate = A message is duplicated, and both copies arrive together.
duplicate = Uma mensagem é duplicada, e as duas cópias chegam juntas.

# delay = A message is delayed by { $time }.
delay = Uma mensagem atrasa { $time }.

# hold = A message is held until it is released.
hold = Uma mensagem fica retida até ser liberada.

# release = A message is released and delivered.
release = Uma mensagem é liberada e entregue.

# request = A client sends a request to { $node }.
request = Um cliente faz uma requisição a { $node }.

# cancel-request = A client abandons request { $request }.
cancel-request = Um cliente abandona a requisição { $request }.

# open-stream = A client opens a stream to { $node }.
open-stream = Um cliente abre um stream com { $node }.

# send-on-stream = A client sends a request on stream { $stream }.
send-on-stream = Um cliente faz uma requisição no stream { $stream }.

# close-stream = A client closes stream { $stream }.
close-stream = Um cliente fecha o stream { $stream }.

# workload = { $clients ->
#     [0] The simulated clients stop.
#     [one] One simulated client starts.
#    *[other] { $clients } simulated clients start.
# }
workload = { $clients ->
    [0] Os clientes simulados param.
    [1] Um cliente simulado começa.
   *[other] { $clients } clientes simulados começam.
}

# start-program = A client starts on { $node }: { $command }.
start-program = Um cliente inicia em { $node }: { $command }.

# program = Client { $program } receives input.
program = O cliente { $program } recebe dados de entrada.

# output = { $node } prints { $line }
output = { $node } imprime { $line }
