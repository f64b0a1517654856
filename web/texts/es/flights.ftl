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

# vote-request = vote? t{ $term }
vote-request = ¿voto? t{ $term }

# pre-vote-request = pre-vote? t{ $term }
pre-vote-request = ¿prevoto? t{ $term }

# vote = ✓ vote
vote = ✓ voto

# pre-vote = ✓ pre-vote
pre-vote = ✓ prevoto

# no-vote = ✕ no vote
no-vote = ✕ sin voto

# yes = yes
yes = sí

# no = no
no = no

# no-match = ✕ no match
no-match = ✕ no coincide

# refused = ✕ rejected
refused = ✕ rechazado

# proposal = proposal
proposal = propone

# forwarded-write = write { $write }
forwarded-write = escribe { $write }

# read-index-request = ReadIndex
read-index-request = ReadIndex

# read-index = read at #{ $index }
read-index = lee en #{ $index }

# lease-request = lease?
lease-request = ¿lease?

# lease = ✓ lease
lease = ✓ lease

# no-lease = ✕ no lease
no-lease = ✕ sin lease

# snapshot = snapshot #{ $index }
snapshot = snapshot #{ $index }

# timeout-now = TimeoutNow
timeout-now = TimeoutNow

# transfer = transfer
transfer = traspaso

# heartbeat = heartbeat
heartbeat = latido

# reply = reply
reply = respuesta

# lost-label = lost: { $label }
lost-label = perdido: { $label }

# commit-short = commit
commit-short = commit

# vote-request-short = vote?
vote-request-short = ¿voto?

# pre-vote-request-short = pre?
pre-vote-request-short = ¿pre?

# read-short = read?
read-short = ¿leer?

# cut = cut
cut = cortado

# lossy = lossy
lossy = pérdidas

# slow = slow
slow = lento

# changed = changed
changed = alterado

# fault-from-to = { $fault } from { $from } to { $to }
fault-from-to = de { $from } a { $to }: { $fault }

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

# several = { $messages ->
#     [one] 1 message
#    *[other] { $messages } messages
# }
several = { $messages ->
    [one] 1 mensaje
   *[other] { $messages } mensajes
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
after-index = índice previo

# of-term = log term
of-term = su mandato

# entries = entries
entries = entradas

# commit = commit index
commit = commitIndex

# says = answer
says = respuesta

# waiting = waits for its receiver to resume
waiting = espera a que el receptor se reanude

# no-such-node = { $message } is addressed to { $receiver }, but there is no such node
no-such-node = { $message } va a { $receiver }, pero ese nodo no existe

# has-entry = ✓ has #{ $index }
has-entry = ✓ tiene #{ $index }

# commit-up-to = commit #{ $index }
commit-up-to = commit #{ $index }

# probe = has #{ $index }?
probe = ¿tienes #{ $index }?

# redirect = ask { $node }
redirect = pregunta a { $node }
