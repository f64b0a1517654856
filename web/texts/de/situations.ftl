# no-leader = There is no leader. The next node to reach its election timeout will try to become leader.
no-leader = Es gibt keinen Leader. Wer als Nächster seinen Election-Timeout erreicht, versucht, Leader zu werden.

# only-node = { $leader } is the only node, and it is the leader.
only-node = { $leader } ist der einzige Knoten und zugleich Leader.

# leads = { $leader } is the leader.
leads = { $leader } ist Leader.

# no-other-node = No other node is running.
no-other-node = Kein anderer Knoten läuft.

# only-catalog-is-empty = Its catalog is empty.
only-catalog-is-empty = Sein Katalog ist leer.

# all-are-empty = { $count ->
#     [2] Both catalogs are empty.
#    *[other] All { SPELL($count) } catalogs are empty.
# }
all-are-empty = Alle { SPELL($count) } Kataloge sind leer.

# all-are-same = { $count ->
#     [2] Both catalogs are identical.
#    *[other] All { SPELL($count) } catalogs are identical.
# }
all-are-same = Alle { SPELL($count) } Kataloge sind gleich.

# running-are-empty = The { SPELL($count) } nodes that are up have empty catalogs.
running-are-empty = Die { SPELL($count) } laufenden Knoten haben leere Kataloge.

# running-are-same = The { SPELL($count) } nodes that are up have identical catalogs.
running-are-same = Die { SPELL($count) } laufenden Knoten haben gleiche Kataloge.

# nodes-run = { $count ->
#     [0] No nodes are running.
#     [one] Only 1 of { $all } nodes is running.
#    *[other] Only { $count } of { $all } nodes are running.
# }
nodes-run = { $count ->
    [0] Kein Knoten läuft.
    [one] Nur 1 von { $all } Knoten läuft.
   *[other] Nur { $count } von { $all } Knoten laufen.
}

# voters-run = { $count ->
#     [0] No voters are running.
#     [one] Only 1 of { $all } voters is running.
#    *[other] Only { $count } of { $all } voters are running.
# }
voters-run = { $count ->
    [0] Kein Voter läuft.
    [one] Nur 1 von { $all } Votern läuft.
   *[other] Nur { $count } von { $all } Votern laufen.
}

# no-commit = Without a quorum, nothing can be committed.
no-commit = Ohne Quorum ist kein Commit möglich.

# paused-leader = While the leader, { $leader }, is paused, it cannot commit.
paused-leader = Solange Leader { $leader } pausiert ist, kann er nichts committen.

# unheard-leader = The leader, { $leader }, is still running, but it is out of touch with a majority and cannot commit.
unheard-leader = Leader { $leader } läuft noch, hat aber keinen Kontakt zu einer Mehrheit und kann nichts committen.

# old-leader = { $old } still believes it is the leader, but only { $new } can commit new writes.
old-leader = { $old } hält sich noch für den Leader, doch nur { $new } kann neue Writes committen.

# its-catalog-has = Its catalog still holds { $value }.
its-catalog-has = In seinem Katalog steht noch { $value }.

# its-catalog-lacks = Its catalog is missing the latest write.
its-catalog-lacks = Seinem Katalog fehlt der neueste Write.

# catalog-has = { $node }'s catalog still holds { $value }.
catalog-has = Im Katalog von { $node } steht noch { $value }.

# catalog-lacks = { $node }'s catalog is missing the latest write.
catalog-lacks = Dem Katalog von { $node } fehlt der neueste Write.

# catalogs-have = { SPELL($count, case: "upper") } catalogs still hold { $value }.
catalogs-have = In { SPELL($count) } Katalogen steht noch { $value }.

# catalogs-lack = { SPELL($count, case: "upper") } catalogs are missing the latest write.
catalogs-lack = { SPELL($count, case: "upper") } Katalogen fehlt der neueste Write.
