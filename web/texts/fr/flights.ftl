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

# append = append { $index }
append = ajout { $index }

# append-several = append { $first }–{ $last }
append-several = ajout { $first }–{ $last }

# vote-request = RequestVote t{ $term }
vote-request = RequestVote m{ $term }

# pre-vote-request = PreVote t{ $term }
pre-vote-request = PreVote m{ $term }

# yes = yes
yes = oui

# no = no
no = non

# no-match = no match
no-match = discordance

# proposal = proposal
proposal = proposition

# read-index-request = ReadIndex
read-index-request = ReadIndex

# read-index = read at { $index }
read-index = lire à { $index }

# lease-request = lease?
lease-request = bail ?

# lease = lease
lease = bail

# no-lease = no lease
no-lease = pas de bail

# snapshot = snapshot
snapshot = snapshot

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

# waiting = { $messages ->
#     [one] 1 message is waiting for { $node } to resume
#    *[other] { $messages } messages are waiting for { $node } to resume
# }
waiting = { $messages ->
    [one] 1 message attend que { $node } reprenne
   *[other] { $messages } messages attendent que { $node } reprenne
}

# no-such-node = { $message } is addressed to { $receiver }, but there is no such node
no-such-node = { $message } est adressé à { $receiver }, mais ce nœud n’existe pas

# has-entry = { $node } has entry { $index }
has-entry = { $node } a l’entrée { $index }

# vote-from = vote from { $node }
vote-from = voix de { $node }

# pre-vote-from = pre-vote from { $node }
pre-vote-from = pré-vote de { $node }

# entry-committed = entry { $index } committed
entry-committed = entrée { $index } validée
