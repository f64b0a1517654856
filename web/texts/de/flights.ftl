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

# vote-request = vote? t{ $term }
vote-request = Stimme? t{ $term }

# pre-vote-request = pre-vote? t{ $term }
pre-vote-request = PreVote? t{ $term }

# vote = ✓ vote
vote = ✓ Stimme

# pre-vote = ✓ pre-vote
pre-vote = ✓ PreVote

# no-vote = ✕ no vote
no-vote = ✕ Absage

# yes = yes
yes = ja

# no = no
no = nein

# no-match = ✕ no match
no-match = ✕ passt nicht

# refused = ✕ rejected
refused = ✕ abgelehnt

# proposal = proposal
proposal = Vorschlag

# forwarded-write = write { $write }
forwarded-write = schreibe { $write }

# read-index-request = ReadIndex
read-index-request = ReadIndex

# read-index = read at #{ $index }
read-index = lies bei #{ $index }

# lease-request = lease?
lease-request = Lease?

# lease = ✓ lease
lease = ✓ Lease

# no-lease = ✕ no lease
no-lease = ✕ keine Lease

# snapshot = snapshot #{ $index }
snapshot = Snapshot #{ $index }

# timeout-now = TimeoutNow
timeout-now = TimeoutNow

# transfer = transfer
transfer = Übergabe

# heartbeat = heartbeat
heartbeat = Heartbeat

# reply = reply
reply = Antwort

# lost-label = lost: { $label }
lost-label = verloren: { $label }

# commit-short = commit
commit-short = Commit

# vote-request-short = vote?
vote-request-short = Stimme?

# pre-vote-request-short = pre?
pre-vote-request-short = Pre?

# read-short = read?
read-short = lesen?

# cut = cut
cut = getrennt

# lossy = lossy
lossy = Verluste

# slow = slow
slow = langsam

# changed = changed
changed = geändert

# fault-from-to = { $fault } from { $from } to { $to }
fault-from-to = von { $from } zu { $to }: { $fault }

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

# several = { $messages ->
#     [one] 1 message
#    *[other] { $messages } messages
# }
several = { $messages ->
    [one] 1 Nachricht
   *[other] { $messages } Nachrichten
}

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

# waiting = waits for its receiver to resume
waiting = wartet, bis der Empfänger weiterläuft

# no-such-node = { $message } is addressed to { $receiver }, but there is no such node
no-such-node = { $message } geht an { $receiver }, doch diesen Knoten gibt es nicht

# has-entry = ✓ has #{ $index }
has-entry = ✓ hat #{ $index }

# commit-up-to = commit #{ $index }
commit-up-to = Commit #{ $index }

# probe = has #{ $index }?
probe = hast #{ $index }?

# redirect = ask { $node }
redirect = frag { $node }
