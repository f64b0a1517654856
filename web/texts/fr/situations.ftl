# no-leader = There is no leader. The next node to reach its election timeout will try to become leader.
no-leader = Il n’y a pas de leader. Le prochain nœud dont le délai d’élection expire tentera de le devenir.

# only-node = { $leader } is the only node, and it is the leader.
only-node = { $leader } est le seul nœud, et il est leader.

# leads = { $leader } is the leader.
leads = { $leader } est le leader.

# no-other-node = No other node is running.
no-other-node = Aucun autre nœud n’est en marche.

# only-catalog-is-empty = Its catalog is empty.
only-catalog-is-empty = Son catalogue est vide.

# all-are-empty = { $count ->
#     [2] Both catalogs are empty.
#    *[other] All { SPELL($count) } catalogs are empty.
# }
all-are-empty = Les { SPELL($count) } catalogues sont vides.

# all-are-same = { $count ->
#     [2] Both catalogs are identical.
#    *[other] All { SPELL($count) } catalogs are identical.
# }
all-are-same = Les { SPELL($count) } catalogues sont identiques.

# running-are-empty = The { SPELL($count) } nodes that are up have empty catalogs.
running-are-empty = Les { SPELL($count) } nœuds en marche ont un catalogue vide.

# running-are-same = The { SPELL($count) } nodes that are up have identical catalogs.
running-are-same = Les { SPELL($count) } nœuds en marche ont le même catalogue.

# nodes-run = { $count ->
#     [0] No nodes are running.
#     [one] Only 1 of { $all } nodes is running.
#    *[other] Only { $count } of { $all } nodes are running.
# }
nodes-run = { $count ->
    [0] Aucun nœud n’est en marche.
    [one] Un seul nœud sur { $all } est en marche.
   *[other] Seuls { $count } nœuds sur { $all } sont en marche.
}

# voters-run = { $count ->
#     [0] No voters are running.
#     [one] Only 1 of { $all } voters is running.
#    *[other] Only { $count } of { $all } voters are running.
# }
voters-run = { $count ->
    [0] Aucun votant n’est en marche.
    [one] Un seul votant sur { $all } est en marche.
   *[other] Seuls { $count } votants sur { $all } sont en marche.
}

# no-commit = Without a quorum, nothing can be committed.
no-commit = Sans quorum, rien ne peut être validé.

# paused-leader = While the leader, { $leader }, is paused, it cannot commit.
paused-leader = Tant que le leader, { $leader }, est en pause, il ne peut rien valider.

# unheard-leader = The leader, { $leader }, is still running, but it is out of touch with a majority and cannot commit.
unheard-leader = Le leader, { $leader }, tourne encore, mais il est sans contact avec une majorité et ne peut rien valider.

# old-leader = { $old } still believes it is the leader, but only { $new } can commit new writes.
old-leader = { $old } se croit encore leader, mais seul { $new } peut valider de nouvelles écritures.

# its-catalog-has = Its catalog still holds { $value }.
its-catalog-has = Son catalogue contient encore { $value }.

# its-catalog-lacks = Its catalog is missing the latest write.
its-catalog-lacks = Son catalogue n’a pas la dernière écriture.

# catalog-has = { $node }'s catalog still holds { $value }.
catalog-has = Le catalogue de { $node } contient encore { $value }.

# catalog-lacks = { $node }'s catalog is missing the latest write.
catalog-lacks = Le catalogue de { $node } n’a pas la dernière écriture.

# catalogs-have = { SPELL($count, case: "upper") } catalogs still hold { $value }.
catalogs-have = { SPELL($count, case: "upper") } catalogues contiennent encore { $value }.

# catalogs-lack = { SPELL($count, case: "upper") } catalogs are missing the latest write.
catalogs-lack = { SPELL($count, case: "upper") } catalogues n’ont pas la dernière écriture.
