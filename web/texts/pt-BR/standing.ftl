# title = Where things stand
title = Como estão as coisas

# leads-alone = { $system ->
#     [redis] { $node } is the primary.
#     [zookeeper] { $node } leads epoch { $term }.
#    *[other] { $node } leads term { $term }.
# }
leads-alone = { $system ->
    [redis] { $node } é o primário.
    [zookeeper] { $node } lidera a época { $term }.
   *[other] { $node } lidera o mandato { $term }.
}

# reaches-all = { $system ->
#     [redis] { $node } is the primary, and reaches every other node.
#     [zookeeper] { $node } leads epoch { $term }, and reaches every other node.
#    *[other] { $node } leads term { $term }, and reaches every other node.
# }
reaches-all = { $system ->
    [redis] { $node } é o primário e alcança todos os outros nós.
    [zookeeper] { $node } lidera a época { $term } e alcança todos os outros nós.
   *[other] { $node } lidera o mandato { $term } e alcança todos os outros nós.
}

# reaches-members = { $node } leads term { $term }, and reaches every other member.
reaches-members = { $node } lidera o mandato { $term } e alcança todos os outros membros.

# reaches-some = { $system ->
#     [redis] { $node } is the primary, but cannot reach { $nodes }.
#     [zookeeper] { $node } leads epoch { $term }, but cannot reach { $nodes }.
#    *[other] { $node } leads term { $term }, but cannot reach { $nodes }.
# }
reaches-some = { $system ->
    [redis] { $node } é o primário, mas não alcança { $nodes }.
    [zookeeper] { $node } lidera a época { $term }, mas não alcança { $nodes }.
   *[other] { $node } lidera o mandato { $term }, mas não alcança { $nodes }.
}

# non-members = { $count ->
#     [one] { $nodes } is not a member.
#    *[other] { $nodes } are not members.
# }
non-members = { $count ->
    [one] { $nodes } não é membro.
   *[other] { $nodes } não são membros.
}

# no-leader = { $system ->
#     [redis] There is no working primary.
#    *[other] There is no working leader.
# }
no-leader = { $system ->
    [redis] Não há primário operante.
   *[other] Não há líder operante.
}

# claims = { $system ->
#     [redis] { $node } regards itself as the primary.
#    *[other] { $node } regards itself as the leader.
# }
claims = { $system ->
    [redis] { $node } se considera o primário.
   *[other] { $node } se considera o líder.
}

# all-identical = { $count ->
#     [2] Both catalogs are identical.
#    *[other] All { SPELL($count) } catalogs are identical.
# }
all-identical = Os { $count } catálogos são idênticos.

# identical = The catalogs of { $nodes } are identical.
identical = Os catálogos de { $nodes } são idênticos.

# differ = { $count ->
#     [one] { $nodes }'s catalog differs from { $newest }'s.
#    *[other] The catalogs of { $nodes } differ from { $newest }'s.
# }
differ = { $count ->
    [one] O catálogo de { $nodes } difere do de { $newest }.
   *[other] Os catálogos de { $nodes } diferem do de { $newest }.
}

# no-requests = Your writes, reads and deletions will be listed here.
no-requests = Suas escritas, leituras e exclusões aparecerão aqui.

# requests = Requests, in log order
requests = Requisições, na ordem do log

# told = client was told
told = resposta

# write = { $write } via { $node }
write = { $write } via { $node }

# read = read of { $key } via { $node }
read = ler { $key } em { $node }

# deletion = deletion of { $key } via { $node }
deletion = excluir { $key } em { $node }

# undecided = undecided
undecided = em aberto

# committed = committed
committed = efetivada

# copied = on { $count } of { $of } servers
copied = em { $count } de { $of } servidores

# replaced = { $system ->
#     [redis] executed, then replaced
#    *[other] committed, then replaced
# }
replaced = { $system ->
    [redis] executada e depois substituída
   *[other] efetivada e depois substituída
}

# deleted = { $system ->
#     [redis] executed, then deleted
#    *[other] committed, then deleted
# }
deleted = { $system ->
    [redis] executada e depois excluída
   *[other] efetivada e depois excluída
}

# lost = lost
lost = perdida

# no-effect = no effect: { $error }
no-effect = sem efeito: { $error }

# stale = stale, because { $node } was further ahead
stale = obsoleta, pois { $node } estava à frente

# waiting = waiting
waiting = aguardando

# no-answer = no answer
no-answer = sem resposta

# error = error
error = erro
