# first-line = show /registry/deployments/default/web
first-line = show /registry/deployments/default/web

# background = { $objects ->
#     [one] 1 internal Kubernetes object.
#    *[other] { GROUPED($objects) } internal Kubernetes objects.
# }
background = { $objects ->
    [one] { $objects } objet interne à Kubernetes.
   *[other] { GROUPED($objects) } objets internes à Kubernetes.
}

# show-them = Show them
show-them = Afficher

# hide-them = Hide them
hide-them = Masquer

# purpose = { $verb ->
#     [create] create { $kind } { $object }
#     [renew] renew { $kind } { $object }
#    *[update] update { $kind } { $object }
# }
purpose = { $verb ->
    [create] créer { $kind } { $object }
    [renew] renouveler { $kind } { $object }
   *[update] modifier { $kind } { $object }
}

# asks-to-create = { $is-down ->
#     [yes] Kubernetes asks { $node } to create the { $kind } { $object }, but { $node } is down.
#    *[no] Kubernetes asks { $node } to create the { $kind } { $object }.
# }
asks-to-create = { $is-down ->
    [yes] Kubernetes demande à { $node } de créer l’objet { $kind } { $object }, mais { $node } est en panne.
   *[no] Kubernetes demande à { $node } de créer l’objet { $kind } { $object }.
}

# asks-to-write = { $is-down ->
#     [yes] Kubernetes asks { $node } to update the { $kind } { $object } if it is still at revision { $revision }, but { $node } is down.
#    *[no] Kubernetes asks { $node } to update the { $kind } { $object } if it is still at revision { $revision }.
# }
asks-to-write = { $is-down ->
    [yes] Kubernetes demande à { $node } de modifier l’objet { $kind } { $object } s’il est toujours à la révision { $revision }, mais { $node } est en panne.
   *[no] Kubernetes demande à { $node } de modifier l’objet { $kind } { $object } s’il est toujours à la révision { $revision }.
}

# applied = { $node } applies the write, so its catalog now holds the { $kind } { $object }.
applied = { $node } applique l’écriture : son catalogue contient désormais l’objet { $kind } { $object }.

# applied-fact = { $node } applies the write, so its catalog now holds the { $kind } { $object } ({ $fact }).
applied-fact = { $node } applique l’écriture : son catalogue contient désormais l’objet { $kind } { $object } ({ $fact }).

# exists = Conflict: { $object } already exists, so { $node } writes nothing.
exists = Conflit : { $object } existe déjà, donc { $node } n’écrit rien.

# has-changed = Conflict: { $object } has changed since revision { $revision }, so { $node } writes nothing.
has-changed = Conflit : { $object } a changé depuis la révision { $revision }, donc { $node } n’écrit rien.

# what-kubectl-did = What kubectl did
what-kubectl-did = Ce qu’a fait kubectl

# create-at = kube-apiserver to { $node }: create { $object } unless it exists
create-at = kube-apiserver à { $node } : créer { $object } s’il n’existe pas

# write-at = kube-apiserver to { $node }: update { $object } if it is still at revision { $revision }
write-at = kube-apiserver à { $node } : modifier { $object } s’il est toujours à la révision { $revision }

# why-create = If two people create { $object } at once, only the first succeeds. The second is told that the object already exists.
why-create = Si deux personnes créent { $object } en même temps, seule la première y parvient. La seconde apprend que l’objet existe déjà.

# why-write = If two people change { $object } at once, only the first finds it at revision { $revision }. The second gets a *conflict* and must reread the object.
why-write = Si deux personnes modifient { $object } en même temps, seule la première le trouve à la révision { $revision }. La seconde obtient un *conflit* et doit relire l’objet.
