# title = Where things stand
title = Der aktuelle Stand

# leads-alone = { $system ->
#     [redis] { $node } is the primary.
#     [zookeeper] { $node } leads epoch { $term }.
#    *[other] { $node } leads term { $term }.
# }
leads-alone = { $system ->
    [redis] { $node } ist Primary.
    [zookeeper] { $node } führt in Epoche { $term }.
   *[other] { $node } führt in Term { $term }.
}

# reaches-all = { $system ->
#     [redis] { $node } is the primary, and reaches every other node.
#     [zookeeper] { $node } leads epoch { $term }, and reaches every other node.
#    *[other] { $node } leads term { $term }, and reaches every other node.
# }
reaches-all = { $system ->
    [redis] { $node } ist Primary und erreicht alle anderen Knoten.
    [zookeeper] { $node } führt in Epoche { $term } und erreicht alle anderen Knoten.
   *[other] { $node } führt in Term { $term } und erreicht alle anderen Knoten.
}

# reaches-members = { $node } leads term { $term }, and reaches every other member.
reaches-members = { $node } führt in Term { $term } und erreicht alle anderen Mitglieder.

# reaches-some = { $system ->
#     [redis] { $node } is the primary, but cannot reach { $nodes }.
#     [zookeeper] { $node } leads epoch { $term }, but cannot reach { $nodes }.
#    *[other] { $node } leads term { $term }, but cannot reach { $nodes }.
# }
reaches-some = { $system ->
    [redis] { $node } ist Primary, erreicht aber { $nodes } nicht.
    [zookeeper] { $node } führt in Epoche { $term }, erreicht aber { $nodes } nicht.
   *[other] { $node } führt in Term { $term }, erreicht aber { $nodes } nicht.
}

# non-members = { $count ->
#     [one] { $nodes } is not a member.
#    *[other] { $nodes } are not members.
# }
non-members = { $count ->
    [one] { $nodes } ist kein Mitglied.
   *[other] { $nodes } sind keine Mitglieder.
}

# no-leader = { $system ->
#     [redis] There is no working primary.
#    *[other] There is no working leader.
# }
no-leader = { $system ->
    [redis] Es gibt keinen arbeitsfähigen Primary.
   *[other] Es gibt keinen arbeitsfähigen Leader.
}

# claims = { $system ->
#     [redis] { $node } regards itself as the primary.
#    *[other] { $node } regards itself as the leader.
# }
claims = { $system ->
    [redis] { $node } hält sich für den Primary.
   *[other] { $node } hält sich für den Leader.
}

# all-identical = { $count ->
#     [2] Both catalogs are identical.
#    *[other] All { SPELL($count) } catalogs are identical.
# }
all-identical = Alle { $count } Kataloge sind gleich.

# identical = The catalogs of { $nodes } are identical.
identical = Die Kataloge von { $nodes } sind gleich.

# differ = { $count ->
#     [one] { $nodes }'s catalog differs from { $newest }'s.
#    *[other] The catalogs of { $nodes } differ from { $newest }'s.
# }
differ = { $count ->
    [one] Der Katalog von { $nodes } weicht von dem von { $newest } ab.
   *[other] Die Kataloge von { $nodes } weichen von dem von { $newest } ab.
}

# no-requests = Your writes, reads and deletions will be listed here.
no-requests = Hier erscheinen eigene Schreib-, Lese- und Löschanfragen.

# requests = Requests, in log order
requests = Anfragen in Log-Reihenfolge

# told = client was told
told = Antwort

# write = { $write } via { $node }
write = { $write } bei { $node }

# read = read of { $key } via { $node }
read = { $key } bei { $node } lesen

# deletion = deletion of { $key } via { $node }
deletion = { $key } bei { $node } löschen

# undecided = undecided
undecided = offen

# committed = committed
committed = committet

# copied = on { $count } of { $of } servers
copied = auf { $count } von { $of } Servern

# replaced = { $system ->
#     [redis] executed, then replaced
#    *[other] committed, then replaced
# }
replaced = { $system ->
    [redis] ausgeführt, dann ersetzt
   *[other] committet, dann ersetzt
}

# deleted = { $system ->
#     [redis] executed, then deleted
#    *[other] committed, then deleted
# }
deleted = { $system ->
    [redis] ausgeführt, dann gelöscht
   *[other] committet, dann gelöscht
}

# lost = lost
lost = verloren

# no-effect = no effect: { $error }
no-effect = ohne Wirkung: { $error }

# stale = stale, because { $node } was further ahead
stale = veraltet, weil { $node } schon weiter war

# waiting = waiting
waiting = wartet

# no-answer = no answer
no-answer = keine Antwort

# error = error
error = Fehler
