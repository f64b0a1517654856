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

# append = append { $index }
append = append { $index }

# append-several = append { $first }–{ $last }
append-several = append { $first }–{ $last }

# vote-request = RequestVote t{ $term }
vote-request = RequestVote m{ $term }

# pre-vote-request = PreVote t{ $term }
pre-vote-request = PreVote m{ $term }

# yes = yes
yes = sim

# no = no
no = não

# no-match = no match
no-match = diverge

# proposal = proposal
proposal = proposta

# read-index-request = ReadIndex
read-index-request = ReadIndex

# read-index = read at { $index }
read-index = ler em { $index }

# lease-request = lease?
lease-request = lease?

# lease = lease
lease = lease

# no-lease = no lease
no-lease = sem lease

# snapshot = snapshot
snapshot = snapshot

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

# waiting = { $messages ->
#     [one] 1 message is waiting for { $node } to resume
#    *[other] { $messages } messages are waiting for { $node } to resume
# }
waiting = { $messages ->
    [1] 1 mensagem espera { $node } voltar
   *[other] { $messages } mensagens esperam { $node } voltar
}

# no-such-node = { $message } is addressed to { $receiver }, but there is no such node
no-such-node = { $message } vai para { $receiver }, mas esse nó não existe

# has-entry = { $node } has entry { $index }
has-entry = { $node } tem a entrada { $index }

# vote-from = vote from { $node }
vote-from = voto de { $node }

# pre-vote-from = pre-vote from { $node }
pre-vote-from = pré-voto de { $node }

# entry-committed = entry { $index } committed
entry-committed = entrada { $index } efetivada
