# title = Where things stand
title = Cómo están las cosas

# leads-alone = { $system ->
#     [redis] { $node } is the primary.
#     [zookeeper] { $node } leads epoch { $term }.
#    *[other] { $node } leads term { $term }.
# }
leads-alone = { $system ->
    [redis] { $node } es el primario.
    [zookeeper] { $node } lidera la época { $term }.
   *[other] { $node } lidera el mandato { $term }.
}

# reaches-all = { $system ->
#     [redis] { $node } is the primary, and reaches every other node.
#     [zookeeper] { $node } leads epoch { $term }, and reaches every other node.
#    *[other] { $node } leads term { $term }, and reaches every other node.
# }
reaches-all = { $system ->
    [redis] { $node } es el primario y llega a todos los demás nodos.
    [zookeeper] { $node } lidera la época { $term } y llega a todos los demás nodos.
   *[other] { $node } lidera el mandato { $term } y llega a todos los demás nodos.
}

# reaches-members = { $node } leads term { $term }, and reaches every other member.
reaches-members = { $node } lidera el mandato { $term } y llega a todos los demás miembros.

# reaches-some = { $system ->
#     [redis] { $node } is the primary, but cannot reach { $nodes }.
#     [zookeeper] { $node } leads epoch { $term }, but cannot reach { $nodes }.
#    *[other] { $node } leads term { $term }, but cannot reach { $nodes }.
# }
reaches-some = { $system ->
    [redis] { $node } es el primario, pero no llega a { $nodes }.
    [zookeeper] { $node } lidera la época { $term }, pero no llega a { $nodes }.
   *[other] { $node } lidera el mandato { $term }, pero no llega a { $nodes }.
}

# non-members = { $count ->
#     [one] { $nodes } is not a member.
#    *[other] { $nodes } are not members.
# }
non-members = { $count ->
    [one] { $nodes } no es miembro.
   *[other] { $nodes } no son miembros.
}

# no-leader = { $system ->
#     [redis] There is no working primary.
#    *[other] There is no working leader.
# }
no-leader = { $system ->
    [redis] No hay ningún primario operativo.
   *[other] No hay ningún líder operativo.
}

# claims = { $system ->
#     [redis] { $node } regards itself as the primary.
#    *[other] { $node } regards itself as the leader.
# }
claims = { $system ->
    [redis] { $node } se considera el primario.
   *[other] { $node } se considera el líder.
}

# all-identical = { $count ->
#     [2] Both catalogs are identical.
#    *[other] All { SPELL($count) } catalogs are identical.
# }
all-identical = Los { $count } catálogos son idénticos.

# identical = The catalogs of { $nodes } are identical.
identical = Los catálogos de { $nodes } son idénticos.

# differ = { $count ->
#     [one] { $nodes }'s catalog differs from { $newest }'s.
#    *[other] The catalogs of { $nodes } differ from { $newest }'s.
# }
differ = { $count ->
    [one] El catálogo de { $nodes } difiere del de { $newest }.
   *[other] Los catálogos de { $nodes } difieren del de { $newest }.
}

# no-requests = Your writes, reads and deletions will be listed here.
no-requests = Aquí aparecerán las escrituras, las lecturas y los borrados.

# requests = Requests, in log order
requests = Peticiones, en el orden del log

# told = client was told
told = respuesta

# write = { $write } via { $node }
write = { $write } vía { $node }

# read = read of { $key } via { $node }
read = leer { $key } en { $node }

# deletion = deletion of { $key } via { $node }
deletion = borrar { $key } en { $node }

# undecided = undecided
undecided = sin decidir

# committed = committed
committed = confirmada

# copied = on { $count } of { $of } servers
copied = en { $count } de { $of } servidores

# replaced = { $system ->
#     [redis] executed, then replaced
#    *[other] committed, then replaced
# }
replaced = { $system ->
    [redis] ejecutada y luego reemplazada
   *[other] confirmada y luego reemplazada
}

# deleted = { $system ->
#     [redis] executed, then deleted
#    *[other] committed, then deleted
# }
deleted = { $system ->
    [redis] ejecutada y luego borrada
   *[other] confirmada y luego borrada
}

# lost = lost
lost = perdida

# no-effect = no effect: { $error }
no-effect = sin efecto: { $error }

# stale = stale, because { $node } was further ahead
stale = obsoleta, porque { $node } iba por delante

# waiting = waiting
waiting = esperando

# no-answer = no answer
no-answer = sin respuesta

# error = error
error = error
