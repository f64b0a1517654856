# held = held
held = retida

# doomed = will be lost: the link is cut or the receiver is down
doomed = vai se perder: enlace cortado ou destino fora do ar

# delayed = delayed
delayed = atrasada

# copy = duplicate
copy = duplicata

# receiver-down = lost: the receiver is down
receiver-down = perdida: destino fora do ar

# network-full = lost: the network is overloaded
network-full = perdida: rede saturada

# link-cut = lost: the link is cut
link-cut = perdida: enlace cortado

# by-chance = lost in transit
by-chance = perdida no caminho

# dropped = dropped
dropped = descartada

# no-receiver = lost: the receiver is not in the cluster
no-receiver = perdida: o destino não está no cluster

# other-cluster = rejected: the two nodes belong to different clusters
other-cluster = rejeitada: os dois nós são de clusters diferentes

# other-member = rejected: it was meant for a member that has been removed
other-member = rejeitada: era para um membro que foi removido

# vote-request = vote? t{ $term }
vote-request = voto? t{ $term }

# pre-vote-request = pre-vote? t{ $term }
pre-vote-request = pré-voto? t{ $term }

# vote = ✓ vote
vote = ✓ voto

# pre-vote = ✓ pre-vote
pre-vote = ✓ pré-voto

# no-vote = ✕ no vote
no-vote = ✕ sem voto

# yes = yes
yes = sim

# no = no
no = não

# no-match = ✕ no match
no-match = ✕ diverge

# refused = ✕ rejected
refused = ✕ rejeitada

# proposal = proposal
proposal = proposta

# forwarded-write = write { $write }
forwarded-write = gravar { $write }

# read-index-request = ReadIndex
read-index-request = ReadIndex

# read-index = read at #{ $index }
read-index = ler em #{ $index }

# lease-request = lease?
lease-request = lease?

# lease = ✓ lease
lease = ✓ lease

# no-lease = ✕ no lease
no-lease = ✕ sem lease

# snapshot = snapshot #{ $index }
snapshot = snapshot #{ $index }

# timeout-now = TimeoutNow
timeout-now = TimeoutNow

# transfer = transfer
transfer = transferir

# heartbeat = heartbeat
heartbeat = heartbeat

# reply = reply
reply = resposta

# lost-label = lost: { $label }
lost-label = perdida: { $label }

# commit-short = commit
commit-short = efetivar

# vote-request-short = vote?
vote-request-short = voto?

# pre-vote-request-short = pre?
pre-vote-request-short = pré?

# read-short = read?
read-short = ler?

# cut = cut
cut = cortado

# lossy = lossy
lossy = perdas

# slow = slow
slow = lento

# changed = changed
changed = alterado

# fault-from-to = { $fault } from { $from } to { $to }
fault-from-to = de { $from } para { $to }: { $fault }

# from-to = { $name }, { $from } to { $to }
from-to = { $name }, de { $from } para { $to }

# with-entries = { $entries ->
#     [one] { $message }, 1 entry at index { $index }
#    *[other] { $message }, { $entries } entries starting at index { $index }
# }
with-entries = { $entries ->
    [1] { $message }, 1 entrada no índice { $index }
   *[other] { $message }, { $entries } entradas a partir do índice { $index }
}

# rejected = { $message }, rejected
rejected = { $message }, rejeição

# several = { $messages ->
#     [one] 1 message
#    *[other] { $messages } messages
# }
several = { $messages ->
    [one] { $messages } mensagem
   *[other] { $messages } mensagens
}

# with-label = { $label }: { $message }
with-label = { $label }: { $message }

# with-state = { $message }, { $state }
with-state = { $message }, { $state }

# term = term
term = mandato

# index = index
index = índice

# after-index = previous index
after-index = índice anterior

# of-term = log term
of-term = mandato no log

# entries = entries
entries = entradas

# commit = commit index
commit = índice de commit

# says = answer
says = resposta

# waiting = waits for its receiver to resume
waiting = espera o destinatário ser retomado

# no-such-node = { $message } is addressed to { $receiver }, but there is no such node
no-such-node = { $message } vai para { $receiver }, mas esse nó não existe

# has-entry = ✓ has #{ $index }
has-entry = ✓ tem #{ $index }

# commit-up-to = commit #{ $index }
commit-up-to = efetivar #{ $index }

# probe = has #{ $index }?
probe = tem #{ $index }?

# redirect = ask { $node }
redirect = pergunte a { $node }
