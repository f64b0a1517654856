# first-line = show /registry/deployments/default/web
first-line = show /registry/deployments/default/web

# background = { $objects ->
#     [one] 1 internal Kubernetes object.
#    *[other] { GROUPED($objects) } internal Kubernetes objects.
# }
background = { $objects ->
    [one] 1 internes Kubernetes-Objekt.
   *[other] { GROUPED($objects) } interne Kubernetes-Objekte.
}

# show-them = Show them
show-them = Einblenden

# hide-them = Hide them
hide-them = Ausblenden

# purpose = { $verb ->
#     [create] create { $kind } { $object }
#     [renew] renew { $kind } { $object }
#    *[update] update { $kind } { $object }
# }
purpose = { $verb ->
    [create] { $kind } { $object } anlegen
    [renew] { $kind } { $object } erneuern
   *[update] { $kind } { $object } ändern
}

# asks-to-create = { $is-down ->
#     [yes] Kubernetes asks { $node } to create the { $kind } { $object }, but { $node } is down.
#    *[no] Kubernetes asks { $node } to create the { $kind } { $object }.
# }
asks-to-create = { $is-down ->
    [yes] Kubernetes bittet { $node }, { $kind } { $object } anzulegen, doch { $node } ist aus.
   *[no] Kubernetes bittet { $node }, { $kind } { $object } anzulegen.
}

# asks-to-write = { $is-down ->
#     [yes] Kubernetes asks { $node } to update the { $kind } { $object } if it is still at revision { $revision }, but { $node } is down.
#    *[no] Kubernetes asks { $node } to update the { $kind } { $object } if it is still at revision { $revision }.
# }
asks-to-write = { $is-down ->
    [yes] Kubernetes bittet { $node }, { $kind } { $object } zu ändern, falls es noch bei Revision { $revision } steht, doch { $node } ist aus.
   *[no] Kubernetes bittet { $node }, { $kind } { $object } zu ändern, falls es noch bei Revision { $revision } steht.
}

# applied = { $node } applies the write, so its catalog now holds the { $kind } { $object }.
applied = { $node } wendet den Write an, sein Katalog enthält nun also { $kind } { $object }.

# applied-fact = { $node } applies the write, so its catalog now holds the { $kind } { $object } ({ $fact }).
applied-fact = { $node } wendet den Write an, sein Katalog enthält nun also { $kind } { $object } ({ $fact }).

# exists = Conflict: { $object } already exists, so { $node } writes nothing.
exists = Konflikt: { $object } gibt es schon, daher schreibt { $node } nichts.

# has-changed = Conflict: { $object } has changed since revision { $revision }, so { $node } writes nothing.
has-changed = Konflikt: { $object } hat sich seit Revision { $revision } geändert, daher schreibt { $node } nichts.

# what-kubectl-did = What kubectl did
what-kubectl-did = Was kubectl getan hat

# create-at = kube-apiserver to { $node }: create { $object } unless it exists
create-at = kube-apiserver an { $node }: { $object } anlegen, falls es noch fehlt

# write-at = kube-apiserver to { $node }: update { $object } if it is still at revision { $revision }
write-at = kube-apiserver an { $node }: { $object } ändern, falls noch bei Revision { $revision }

# why-create = If two people create { $object } at once, only the first succeeds. The second is told that the object already exists.
why-create = Legen zwei Personen { $object } gleichzeitig an, gelingt das nur der ersten. Die zweite erfährt, dass es das Objekt schon gibt.

# why-write = If two people change { $object } at once, only the first finds it at revision { $revision }. The second gets a *conflict* and must reread the object.
why-write = Ändern zwei Personen { $object } gleichzeitig, findet es nur die erste bei Revision { $revision } vor. Die zweite erhält einen *Konflikt* und muss das Objekt neu lesen.
