# no-leader = There is no leader. The next node to reach its election timeout will try to become leader.
no-leader = Não há líder. O próximo nó cujo timeout de eleição expirar tentará se tornar líder.

# only-node = { $leader } is the only node, and it is the leader.
only-node = { $leader } é o único nó e é o líder.

# leads = { $leader } is the leader.
leads = { $leader } é o líder.

# no-other-node = No other node is running.
no-other-node = Nenhum outro nó está no ar.

# only-catalog-is-empty = Its catalog is empty.
only-catalog-is-empty = Seu catálogo está vazio.

# all-are-empty = { $count ->
#     [2] Both catalogs are empty.
#    *[other] All { SPELL($count) } catalogs are empty.
# }
all-are-empty = Os { SPELL($count) } catálogos estão vazios.

# all-are-same = { $count ->
#     [2] Both catalogs are identical.
#    *[other] All { SPELL($count) } catalogs are identical.
# }
all-are-same = Os { SPELL($count) } catálogos são idênticos.

# running-are-empty = The { SPELL($count) } nodes that are up have empty catalogs.
running-are-empty = Os { SPELL($count) } nós no ar têm catálogos vazios.

# running-are-same = The { SPELL($count) } nodes that are up have identical catalogs.
running-are-same = Os { SPELL($count) } nós no ar têm catálogos idênticos.

# nodes-run = { $count ->
#     [0] No nodes are running.
#     [one] Only 1 of { $all } nodes is running.
#    *[other] Only { $count } of { $all } nodes are running.
# }
nodes-run = { $count ->
    [0] Nenhum nó está no ar.
    [1] Só 1 de { $all } nós está no ar.
   *[other] Só { $count } de { $all } nós estão no ar.
}

# voters-run = { $count ->
#     [0] No voters are running.
#     [one] Only 1 of { $all } voters is running.
#    *[other] Only { $count } of { $all } voters are running.
# }
voters-run = { $count ->
    [0] Nenhum votante está no ar.
    [1] Só 1 de { $all } votantes está no ar.
   *[other] Só { $count } de { $all } votantes estão no ar.
}

# no-commit = Without a quorum, nothing can be committed.
no-commit = Sem quórum, nada pode ser efetivado.

# paused-leader = While the leader, { $leader }, is paused, it cannot commit.
paused-leader = Enquanto estiver pausado, o líder, { $leader }, não pode efetivar nada.

# unheard-leader = The leader, { $leader }, is still running, but it is out of touch with a majority and cannot commit.
unheard-leader = O líder, { $leader }, continua ativo, mas está sem contato com uma maioria e não pode efetivar nada.

# old-leader = { $old } still believes it is the leader, but only { $new } can commit new writes.
old-leader = { $old } ainda acha que é o líder, mas só { $new } pode efetivar novas escritas.

# its-catalog-has = Its catalog still holds { $value }.
its-catalog-has = Seu catálogo ainda tem { $value }.

# its-catalog-lacks = Its catalog is missing the latest write.
its-catalog-lacks = Seu catálogo não tem a última escrita.

# catalog-has = { $node }'s catalog still holds { $value }.
catalog-has = O catálogo de { $node } ainda tem { $value }.

# catalog-lacks = { $node }'s catalog is missing the latest write.
catalog-lacks = O catálogo de { $node } não tem a última escrita.

# catalogs-have = { SPELL($count, case: "upper") } catalogs still hold { $value }.
catalogs-have = { SPELL($count, case: "upper") } catálogos ainda têm { $value }.

# catalogs-lack = { SPELL($count, case: "upper") } catalogs are missing the latest write.
catalogs-lack = { SPELL($count, case: "upper") } catálogos não têm a última escrita.
