# first-line = show /registry/deployments/default/web
first-line = show /registry/deployments/default/web

# background = { $objects ->
#     [one] 1 internal Kubernetes object.
#    *[other] { GROUPED($objects) } internal Kubernetes objects.
# }
background = { $objects ->
    [1] 1 objeto interno do Kubernetes.
   *[other] { GROUPED($objects) } objetos internos do Kubernetes.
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
    [create] criar { $kind } { $object }
    [renew] renovar { $kind } { $object }
   *[update] atualizar { $kind } { $object }
}

# asks-to-create = { $is-down ->
#     [yes] Kubernetes asks { $node } to create the { $kind } { $object }, but { $node } is down.
#    *[no] Kubernetes asks { $node } to create the { $kind } { $object }.
# }
asks-to-create = { $is-down ->
    [yes] O Kubernetes pede que { $node } crie o { $kind } { $object }, mas { $node } está fora do ar.
   *[no] O Kubernetes pede que { $node } crie o { $kind } { $object }.
}

# asks-to-write = { $is-down ->
#     [yes] Kubernetes asks { $node } to update the { $kind } { $object } if it is still at revision { $revision }, but { $node } is down.
#    *[no] Kubernetes asks { $node } to update the { $kind } { $object } if it is still at revision { $revision }.
# }
asks-to-write = { $is-down ->
    [yes] O Kubernetes pede que { $node } atualize o { $kind } { $object } se ele ainda estiver na revisão { $revision }, mas { $node } está fora do ar.
   *[no] O Kubernetes pede que { $node } atualize o { $kind } { $object } se ele ainda estiver na revisão { $revision }.
}

# applied = { $node } applies the write, so its catalog now holds the { $kind } { $object }.
applied = { $node } aplica a escrita, e seu catálogo passa a conter o { $kind } { $object }.

# applied-fact = { $node } applies the write, so its catalog now holds the { $kind } { $object } ({ $fact }).
applied-fact = { $node } aplica a escrita, e seu catálogo passa a conter o { $kind } { $object } ({ $fact }).

# exists = Conflict: { $object } already exists, so { $node } writes nothing.
exists = Conflito: { $object } já existe, então { $node } não escreve nada.

# has-changed = Conflict: { $object } has changed since revision { $revision }, so { $node } writes nothing.
has-changed = Conflito: { $object } mudou desde a revisão { $revision }, então { $node } não escreve nada.

# what-kubectl-did = What kubectl did
what-kubectl-did = O que o kubectl fez

# create-at = kube-apiserver to { $node }: create { $object } unless it exists
create-at = kube-apiserver para { $node }: criar { $object } se ainda não existir

# write-at = kube-apiserver to { $node }: update { $object } if it is still at revision { $revision }
write-at = kube-apiserver para { $node }: atualizar { $object } se ainda estiver na revisão { $revision }

# why-create = If two people create { $object } at once, only the first succeeds. The second is told that the object already exists.
why-create = Se duas pessoas criarem { $object } ao mesmo tempo, só a primeira consegue. A segunda é avisada de que o objeto já existe.

# why-write = If two people change { $object } at once, only the first finds it at revision { $revision }. The second gets a *conflict* and must reread the object.
why-write = Se duas pessoas alterarem { $object } ao mesmo tempo, só a primeira o encontra na revisão { $revision }. A segunda recebe um *conflito* e precisa reler o objeto.
