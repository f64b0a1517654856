# held = held
held = retenido

# doomed = will be lost: the link is cut or the receiver is down
doomed = se perderá: enlace cortado o destinatario caído

# delayed = delayed
delayed = retrasado

# copy = duplicate
copy = duplicado

# receiver-down = lost: the receiver is down
receiver-down = perdido: destinatario caído

# network-full = lost: the network is overloaded
network-full = perdido: red saturada

# link-cut = lost: the link is cut
link-cut = perdido: enlace cortado

# by-chance = lost in transit
by-chance = perdido en el camino

# dropped = dropped
dropped = descartado

# no-receiver = lost: the receiver is not in the cluster
no-receiver = perdido: el destinatario no está en el clúster

# other-cluster = rejected: the two nodes belong to different clusters
other-cluster = rechazado: los dos nodos son de clústeres distintos

# other-member = rejected: it was meant for a member that has been removed
other-member = rechazado: iba dirigido a un miembro ya eliminado

# append = append { $index }
append = añade { $index }

# append-several = append { $first }–{ $last }
append-several = añade { $first }–{ $last }

# vote-request = RequestVote t{ $term }
vote-request = RequestVote m{ $term }

# pre-vote-request = PreVote t{ $term }
pre-vote-request = PreVote m{ $term }

# yes = yes
yes = sí

# no = no
no = no

# no-match = no match
no-match = no coincide

# proposal = proposal
proposal = propone

# read-index-request = ReadIndex
read-index-request = ReadIndex

# read-index = read at { $index }
read-index = lee en { $index }

# lease-request = lease?
lease-request = ¿lease?

# lease = lease
lease = lease

# no-lease = no lease
no-lease = sin lease

# snapshot = snapshot
snapshot = snapshot

# from-to = { $name }, { $from } to { $to }
from-to = { $name }, de { $from } a { $to }

# with-entries = { $entries ->
#     [one] { $message }, 1 entry at index { $index }
#    *[other] { $message }, { $entries } entries starting at index { $index }
# }
with-entries = { $entries ->
    [one] { $message }, 1 entrada en el índice { $index }
   *[other] { $message }, { $entries } entradas desde el índice { $index }
}

# rejected = { $message }, rejected
rejected = { $message }, rechazo

# with-label = { $label }: { $message }
with-label = { $label }: { $message }

# with-state = { $message }, { $state }
with-state = { $message }, { $state }

# term = term
term = mandato

# index = index
index = índice

# after-index = previous index
after-index = índice previo

# of-term = log term
of-term = su mandato

# entries = entries
entries = entradas

# commit = commit index
commit = commitIndex

# says = answer
says = respuesta

# waiting = { $messages ->
#     [one] 1 message is waiting for { $node } to resume
#    *[other] { $messages } messages are waiting for { $node } to resume
# }
waiting = { $messages ->
    [one] 1 mensaje espera a que { $node } se reanude
   *[other] { $messages } mensajes esperan a que { $node } se reanude
}

# no-such-node = { $message } is addressed to { $receiver }, but there is no such node
no-such-node = { $message } va a { $receiver }, pero ese nodo no existe

# has-entry = { $node } has entry { $index }
has-entry = { $node } tiene la entrada { $index }

# vote-from = vote from { $node }
vote-from = voto de { $node }

# pre-vote-from = pre-vote from { $node }
pre-vote-from = prevoto de { $node }

# entry-committed = entry { $index } committed
entry-committed = entrada { $index } confirmada
