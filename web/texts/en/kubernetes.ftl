# Objects of Kubernetes.

# A first command for the console: the fields of an object.
first-line = show /registry/deployments/default/web

# The objects and entries of Kubernetes itself, which are hidden at first.
background = { $objects ->
    [one] 1 object of Kubernetes itself.
   *[other] { GROUPED($objects) } objects of Kubernetes itself.
}
most-entries = Most entries are of Kubernetes itself.
other-entries = Without the entries of Kubernetes itself.
no-entry = The newest entries are all of Kubernetes itself.
see-catalog = See the catalog
show-them = Show them
hide-them = Hide them

# What an entry is for.
purpose = { $verb ->
    [create] create { $kind } { $object }
    [renew] renew { $kind } { $object }
   *[update] update { $kind } { $object }
}

# A write and what comes of it.
asks-to-create = { $is-down ->
    [yes] Kubernetes asks { $node } to create the { $kind } { $object }, but { $node } is down.
   *[no] Kubernetes asks { $node } to create the { $kind } { $object }.
}
asks-to-write = { $is-down ->
    [yes] Kubernetes asks { $node } to write the { $kind } { $object }, if it is still at revision { $revision }, but { $node } is down.
   *[no] Kubernetes asks { $node } to write the { $kind } { $object }, if it is still at revision { $revision }.
}
applied = { $node } applies it: its catalog now has the { $kind } { $object }.
applied-fact = { $node } applies it: its catalog now has the { $kind } { $object }, { $fact }.
exists = Conflict: { $object } exists already. { $node } writes nothing.
has-changed = Conflict: { $object } has changed since revision { $revision }. { $node } writes nothing.

# The heading of a write's way, by what has caused it.
what-kubectl-did = What kubectl did

# The first step on this way. Of an old write it is no longer known which node was asked.
create-at = kube-apiserver to { $node }: create { $object }, if there is none
create = Kubernetes: create { $object }, if there is none
write-at = kube-apiserver to { $node }: write { $object }, if it is still at revision { $revision }
write = Kubernetes: write { $object }, if it is still at revision { $revision }

# Why it has such a condition.
why-create = Two people create { $object } at once? etcd accepts the first. The other one hears that it exists already.
why-write = Two people change { $object } at once? Only the first finds revision { $revision }. The other one hears of a *conflict*, and reads again.
