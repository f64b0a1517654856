# no-leader = There is no leader. The next node to reach its election timeout will try to become leader.
no-leader = No hay líder. El próximo nodo que agote su timeout de elección intentará serlo.

# only-node = { $leader } is the only node, and it is the leader.
only-node = { $leader } es el único nodo, y es el líder.

# leads = { $leader } is the leader.
leads = { $leader } es el líder.

# no-other-node = No other node is running.
no-other-node = No hay ningún otro nodo activo.

# only-catalog-is-empty = Its catalog is empty.
only-catalog-is-empty = Su catálogo está vacío.

# all-are-empty = { $count ->
#     [2] Both catalogs are empty.
#    *[other] All { SPELL($count) } catalogs are empty.
# }
all-are-empty = Los { SPELL($count) } catálogos están vacíos.

# all-are-same = { $count ->
#     [2] Both catalogs are identical.
#    *[other] All { SPELL($count) } catalogs are identical.
# }
all-are-same = Los { SPELL($count) } catálogos son idénticos.

# running-are-empty = The { SPELL($count) } nodes that are up have empty catalogs.
running-are-empty = Los { SPELL($count) } nodos activos tienen el catálogo vacío.

# running-are-same = The { SPELL($count) } nodes that are up have identical catalogs.
running-are-same = Los { SPELL($count) } nodos activos tienen catálogos idénticos.

# nodes-run = { $count ->
#     [0] No nodes are running.
#     [one] Only 1 of { $all } nodes is running.
#    *[other] Only { $count } of { $all } nodes are running.
# }
nodes-run = { $count ->
    [0] No hay ningún nodo activo.
    [one] Solo 1 de { $all } nodos está activo.
   *[other] Solo { $count } de { $all } nodos están activos.
}

# voters-run = { $count ->
#     [0] No voters are running.
#     [one] Only 1 of { $all } voters is running.
#    *[other] Only { $count } of { $all } voters are running.
# }
voters-run = { $count ->
    [0] No hay ningún votante activo.
    [one] Solo 1 de { $all } votantes está activo.
   *[other] Solo { $count } de { $all } votantes están activos.
}

# no-commit = Without a quorum, nothing can be committed.
no-commit = Sin quórum no se puede confirmar nada.

# paused-leader = While the leader, { $leader }, is paused, it cannot commit.
paused-leader = Mientras el líder, { $leader }, esté en pausa, no puede confirmar nada.

# unheard-leader = The leader, { $leader }, is still running, but it is out of touch with a majority and cannot commit.
unheard-leader = El líder, { $leader }, sigue activo, pero no tiene contacto con una mayoría y no puede confirmar nada.

# old-leader = { $old } still believes it is the leader, but only { $new } can commit new writes.
old-leader = { $old } aún se cree líder, pero solo { $new } puede confirmar escrituras nuevas.

# its-catalog-has = Its catalog still holds { $value }.
its-catalog-has = Su catálogo aún contiene { $value }.

# its-catalog-lacks = Its catalog is missing the latest write.
its-catalog-lacks = A su catálogo le falta la última escritura.

# catalog-has = { $node }'s catalog still holds { $value }.
catalog-has = El catálogo de { $node } aún contiene { $value }.

# catalog-lacks = { $node }'s catalog is missing the latest write.
catalog-lacks = Al catálogo de { $node } le falta la última escritura.

# catalogs-have = { SPELL($count, case: "upper") } catalogs still hold { $value }.
catalogs-have = { SPELL($count, case: "upper") } catálogos aún contienen { $value }.

# catalogs-lack = { SPELL($count, case: "upper") } catalogs are missing the latest write.
catalogs-lack = A { SPELL($count) } catálogos les falta la última escritura.
