# held = held
held = festgehalten

# doomed = will be lost: the link is cut or the receiver is down
doomed = geht verloren: Verbindung getrennt oder Empfänger aus

# delayed = delayed
delayed = verzögert

# copy = duplicate
copy = Duplikat

# receiver-down = lost: the receiver is down
receiver-down = verloren: Empfänger aus

# network-full = lost: the network is overloaded
network-full = verloren: Netz überlastet

# link-cut = lost: the link is cut
link-cut = verloren: Verbindung getrennt

# by-chance = lost in transit
by-chance = unterwegs verloren

# dropped = dropped
dropped = verworfen

# no-receiver = lost: the receiver is not in the cluster
no-receiver = verloren: Empfänger nicht im Cluster

# other-cluster = rejected: the two nodes belong to different clusters
other-cluster = abgelehnt: Knoten aus verschiedenen Clustern

# other-member = rejected: it was meant for a member that has been removed
other-member = abgelehnt: an ein entferntes Mitglied gerichtet

# append = append { $index }
append = Append { $index }

# append-several = append { $first }–{ $last }
append-several = Append { $first }–{ $last }

# vote-request = RequestVote t{ $term }
vote-request = RequestVote T{ $term }

# pre-vote-request = PreVote t{ $term }
pre-vote-request = PreVote T{ $term }

# yes = yes
yes = ja

# no = no
no = nein

# no-match = no match
no-match = passt nicht

# proposal = proposal
proposal = Vorschlag

# read-index-request = ReadIndex
read-index-request = ReadIndex

# read-index = read at { $index }
read-index = lies bei { $index }

# lease-request = lease?
lease-request = Lease?

# lease = lease
lease = Lease

# no-lease = no lease
no-lease = keine Lease

# snapshot = snapshot
snapshot = Snapshot

# from-to = { $name }, { $from } to { $to }
from-to = { $name }, { $from } an { $to }

# with-entries = { $entries ->
#     [one] { $message }, 1 entry at index { $index }
#    *[other] { $message }, { $entries } entries starting at index { $index }
# }
with-entries = { $entries ->
    [one] { $message }, 1 Eintrag an Index { $index }
   *[other] { $message }, { $entries } Einträge ab Index { $index }
}

# rejected = { $message }, rejected
rejected = { $message }, abgelehnt

# with-label = { $label }: { $message }
with-label = { $label }: { $message }

# with-state = { $message }, { $state }
with-state = { $message }, { $state }

# term = term
term = Term

# index = index
index = Index

# after-index = previous index
after-index = Index davor

# of-term = log term
of-term = Log-Term

# entries = entries
entries = Einträge

# commit = commit index
commit = Commit-Index

# says = answer
says = Antwort

# waiting = { $messages ->
#     [one] 1 message is waiting for { $node } to resume
#    *[other] { $messages } messages are waiting for { $node } to resume
# }
waiting = { $messages ->
    [one] 1 Nachricht wartet, bis { $node } weiterläuft
   *[other] { $messages } Nachrichten warten, bis { $node } weiterläuft
}

# no-such-node = { $message } is addressed to { $receiver }, but there is no such node
no-such-node = { $message } geht an { $receiver }, doch diesen Knoten gibt es nicht

# has-entry = { $node } has entry { $index }
has-entry = { $node } hat Eintrag { $index }

# vote-from = vote from { $node }
vote-from = Stimme von { $node }

# pre-vote-from = pre-vote from { $node }
pre-vote-from = PreVote von { $node }

# entry-committed = entry { $index } committed
entry-committed = Eintrag { $index } committet
