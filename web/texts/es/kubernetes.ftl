# first-line = show /registry/deployments/default/web
first-line = show /registry/deployments/default/web

# background = { $objects ->
#     [one] 1 internal Kubernetes object.
#    *[other] { GROUPED($objects) } internal Kubernetes objects.
# }
background = { $objects ->
    [one] 1 objeto interno de Kubernetes.
   *[other] { GROUPED($objects) } objetos internos de Kubernetes.
}

# show-them = Show them
show-them = Mostrar

# hide-them = Hide them
hide-them = Ocultar

# purpose = { $verb ->
#     [create] create { $kind } { $object }
#     [renew] renew { $kind } { $object }
#    *[update] update { $kind } { $object }
# }
purpose = { $verb ->
    [create] crear { $kind } { $object }
    [renew] renovar { $kind } { $object }
   *[update] actualizar { $kind } { $object }
}

# asks-to-create = { $is-down ->
#     [yes] Kubernetes asks { $node } to create the { $kind } { $object }, but { $node } is down.
#    *[no] Kubernetes asks { $node } to create the { $kind } { $object }.
# }
asks-to-create = { $is-down ->
    [yes] Kubernetes pide a { $node } que cree el { $kind } { $object }, pero { $node } está caído.
   *[no] Kubernetes pide a { $node } que cree el { $kind } { $object }.
}

# asks-to-write = { $is-down ->
#     [yes] Kubernetes asks { $node } to update the { $kind } { $object } if it is still at revision { $revision }, but { $node } is down.
#    *[no] Kubernetes asks { $node } to update the { $kind } { $object } if it is still at revision { $revision }.
# }
asks-to-write = { $is-down ->
    [yes] Kubernetes pide a { $node } que actualice el { $kind } { $object } si sigue en la revisión { $revision }, pero { $node } está caído.
   *[no] Kubernetes pide a { $node } que actualice el { $kind } { $object } si sigue en la revisión { $revision }.
}

# applied = { $node } applies the write, so its catalog now holds the { $kind } { $object }.
applied = { $node } aplica la escritura, y su catálogo ya contiene el { $kind } { $object }.

# applied-fact = { $node } applies the write, so its catalog now holds the { $kind } { $object } ({ $fact }).
applied-fact = { $node } aplica la escritura, y su catálogo ya contiene el { $kind } { $object } ({ $fact }).

# exists = Conflict: { $object } already exists, so { $node } writes nothing.
exists = Conflicto: { $object } ya existe, así que { $node } no escribe nada.

# has-changed = Conflict: { $object } has changed since revision { $revision }, so { $node } writes nothing.
has-changed = Conflicto: { $object } ha cambiado desde la revisión { $revision }, así que { $node } no escribe nada.

# what-kubectl-did = What kubectl did
what-kubectl-did = Lo que hizo kubectl

# create-at = kube-apiserver to { $node }: create { $object } unless it exists
create-at = kube-apiserver a { $node }: crea { $object } si no existe

# write-at = kube-apiserver to { $node }: update { $object } if it is still at revision { $revision }
write-at = kube-apiserver a { $node }: actualiza { $object } si sigue en la revisión { $revision }

# why-create = If two people create { $object } at once, only the first succeeds. The second is told that the object already exists.
why-create = Si dos personas crean { $object } a la vez, solo lo logra la primera. A la segunda se le responde que el objeto ya existe.

# why-write = If two people change { $object } at once, only the first finds it at revision { $revision }. The second gets a *conflict* and must reread the object.
why-write = Si dos personas cambian { $object } a la vez, solo la primera lo encuentra en la revisión { $revision }. La segunda recibe un *conflicto* y debe releer el objeto.
