# held = held
held = retenu

# doomed = will be lost: the link is cut or the receiver is down
doomed = sera perdu : lien coupé ou destinataire en panne

# delayed = delayed
delayed = retardé

# copy = duplicate
copy = doublon

# receiver-down = lost: the receiver is down
receiver-down = perdu : destinataire en panne

# network-full = lost: the network is overloaded
network-full = perdu : réseau saturé

# link-cut = lost: the link is cut
link-cut = perdu : lien coupé

# by-chance = lost in transit
by-chance = perdu en route

# dropped = dropped
dropped = supprimé

# no-receiver = lost: the receiver is not in the cluster
no-receiver = perdu : destinataire hors du cluster

# other-cluster = rejected: the two nodes belong to different clusters
other-cluster = rejeté : les deux nœuds sont de clusters différents

# other-member = rejected: it was meant for a member that has been removed
other-member = rejeté : destiné à un membre retiré

# vote-request = vote? t{ $term }
vote-request = voix ? t{ $term }

# pre-vote-request = pre-vote? t{ $term }
pre-vote-request = pré-vote ? t{ $term }

# vote = ✓ vote
vote = ✓ voix

# pre-vote = ✓ pre-vote
pre-vote = ✓ pré-vote

# no-vote = ✕ no vote
no-vote = ✕ refus

# yes = yes
yes = oui

# no = no
no = non

# no-match = ✕ no match
no-match = ✕ discordance

# refused = ✕ rejected
refused = ✕ rejeté

# proposal = proposal
proposal = proposition

# forwarded-write = write { $write }
forwarded-write = écrire { $write }

# read-index-request = ReadIndex
read-index-request = ReadIndex

# read-index = read at #{ $index }
read-index = lire à #{ $index }

# lease-request = lease?
lease-request = bail ?

# lease = ✓ lease
lease = ✓ bail

# no-lease = ✕ no lease
no-lease = ✕ pas de bail

# snapshot = snapshot #{ $index }
snapshot = snapshot #{ $index }

# timeout-now = TimeoutNow
timeout-now = TimeoutNow

# transfer = transfer
transfer = transfert

# heartbeat = heartbeat
heartbeat = heartbeat

# reply = reply
reply = réponse

# lost-label = lost: { $label }
lost-label = perdu : { $label }

# commit-short = commit
commit-short = valider

# vote-request-short = vote?
vote-request-short = voix ?

# pre-vote-request-short = pre?
pre-vote-request-short = pré ?

# read-short = read?
read-short = lire ?

# cut = cut
cut = coupé

# lossy = lossy
lossy = pertes

# slow = slow
slow = lent

# changed = changed
changed = modifié

# fault-from-to = { $fault } from { $from } to { $to }
fault-from-to = de { $from } à { $to } : { $fault }

# from-to = { $name }, { $from } to { $to }
from-to = { $name }, de { $from } à { $to }

# with-entries = { $entries ->
#     [one] { $message }, 1 entry at index { $index }
#    *[other] { $message }, { $entries } entries starting at index { $index }
# }
with-entries = { $entries ->
    [one] { $message }, 1 entrée à l’index { $index }
   *[other] { $message }, { $entries } entrées à partir de l’index { $index }
}

# rejected = { $message }, rejected
rejected = { $message }, refus

# several = { $messages ->
#     [one] 1 message
#    *[other] { $messages } messages
# }
several = { $messages ->
    [one] { $messages } message
   *[other] { $messages } messages
}

# with-label = { $label }: { $message }
with-label = { $label } : { $message }

# with-state = { $message }, { $state }
with-state = { $message }, { $state }

# term = term
term = mandat

# index = index
index = index

# after-index = previous index
after-index = index précédent

# of-term = log term
of-term = son mandat

# entries = entries
entries = entrées

# commit = commit index
commit = index de commit

# says = answer
says = réponse

# waiting = waits for its receiver to resume
waiting = attend la reprise de son destinataire

# no-such-node = { $message } is addressed to { $receiver }, but there is no such node
no-such-node = { $message } est adressé à { $receiver }, mais ce nœud n’existe pas

# has-entry = ✓ has #{ $index }
has-entry = ✓ a #{ $index }

# commit-up-to = commit #{ $index }
commit-up-to = valider #{ $index }

# probe = has #{ $index }?
probe = as-tu #{ $index } ?

# redirect = ask { $node }
redirect = voir { $node }
