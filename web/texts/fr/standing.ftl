# title = Where things stand
title = Où en est-on

# leads-alone = { $system ->
#     [redis] { $node } is the primary.
#     [zookeeper] { $node } leads epoch { $term }.
#    *[other] { $node } leads term { $term }.
# }
leads-alone = { $system ->
    [redis] { $node } est le primaire.
    [zookeeper] { $node } dirige l’époque { $term }.
   *[other] { $node } dirige le mandat { $term }.
}

# reaches-all = { $system ->
#     [redis] { $node } is the primary, and reaches every other node.
#     [zookeeper] { $node } leads epoch { $term }, and reaches every other node.
#    *[other] { $node } leads term { $term }, and reaches every other node.
# }
reaches-all = { $system ->
    [redis] { $node } est le primaire et joint tous les autres nœuds.
    [zookeeper] { $node } dirige l’époque { $term } et joint tous les autres nœuds.
   *[other] { $node } dirige le mandat { $term } et joint tous les autres nœuds.
}

# reaches-members = { $node } leads term { $term }, and reaches every other member.
reaches-members = { $node } dirige le mandat { $term } et joint tous les autres membres.

# reaches-some = { $system ->
#     [redis] { $node } is the primary, but cannot reach { $nodes }.
#     [zookeeper] { $node } leads epoch { $term }, but cannot reach { $nodes }.
#    *[other] { $node } leads term { $term }, but cannot reach { $nodes }.
# }
reaches-some = { $system ->
    [redis] { $node } est le primaire, mais ne joint pas { $nodes }.
    [zookeeper] { $node } dirige l’époque { $term }, mais ne joint pas { $nodes }.
   *[other] { $node } dirige le mandat { $term }, mais ne joint pas { $nodes }.
}

# non-members = { $count ->
#     [one] { $nodes } is not a member.
#    *[other] { $nodes } are not members.
# }
non-members = { $count ->
    [one] { $nodes } n’est pas membre.
   *[other] { $nodes } ne sont pas membres.
}

# no-leader = { $system ->
#     [redis] There is no working primary.
#    *[other] There is no working leader.
# }
no-leader = { $system ->
    [redis] Aucun primaire n’est opérationnel.
   *[other] Aucun leader n’est opérationnel.
}

# claims = { $system ->
#     [redis] { $node } regards itself as the primary.
#    *[other] { $node } regards itself as the leader.
# }
claims = { $system ->
    [redis] { $node } se considère comme le primaire.
   *[other] { $node } se considère comme le leader.
}

# all-identical = { $count ->
#     [2] Both catalogs are identical.
#    *[other] All { SPELL($count) } catalogs are identical.
# }
all-identical = Les { $count } catalogues sont identiques.

# identical = The catalogs of { $nodes } are identical.
identical = Les catalogues de { $nodes } sont identiques.

# differ = { $count ->
#     [one] { $nodes }'s catalog differs from { $newest }'s.
#    *[other] The catalogs of { $nodes } differ from { $newest }'s.
# }
differ = { $count ->
    [one] Le catalogue de { $nodes } diffère de celui de { $newest }.
   *[other] Les catalogues de { $nodes } diffèrent de celui de { $newest }.
}

# no-requests = Your writes, reads and deletions will be listed here.
no-requests = Vos écritures, lectures et suppressions apparaîtront ici.

# requests = Requests, in log order
requests = Requêtes, dans l’ordre du journal

# told = client was told
told = réponse

# write = { $write } via { $node }
write = { $write } via { $node }

# read = read of { $key } via { $node }
read = lire { $key } sur { $node }

# deletion = deletion of { $key } via { $node }
deletion = supprimer { $key } sur { $node }

# undecided = undecided
undecided = en suspens

# committed = committed
committed = validée

# copied = on { $count } of { $of } servers
copied = sur { $count } des { $of } serveurs

# replaced = { $system ->
#     [redis] executed, then replaced
#    *[other] committed, then replaced
# }
replaced = { $system ->
    [redis] exécutée, puis remplacée
   *[other] validée, puis remplacée
}

# deleted = { $system ->
#     [redis] executed, then deleted
#    *[other] committed, then deleted
# }
deleted = { $system ->
    [redis] exécutée, puis supprimée
   *[other] validée, puis supprimée
}

# lost = lost
lost = perdue

# no-effect = no effect: { $error }
no-effect = sans effet : { $error }

# stale = stale, because { $node } was further ahead
stale = périmée, car { $node } était plus avancé

# waiting = waiting
waiting = en attente

# no-answer = no answer
no-answer = pas de réponse

# error = error
error = erreur
