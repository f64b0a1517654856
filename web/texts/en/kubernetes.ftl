# Kubernetes objects.

# A first command for the console: the fields of an object.
first-line = show /registry/deployments/default/web

# The objects and entries that Kubernetes writes for its own housekeeping. They are hidden at first.
background = { $objects ->
    [one] 1 internal Kubernetes object.
   *[other] { GROUPED($objects) } internal Kubernetes objects.
}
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
    [yes] Kubernetes asks { $node } to update the { $kind } { $object } if it is still at revision { $revision }, but { $node } is down.
   *[no] Kubernetes asks { $node } to update the { $kind } { $object } if it is still at revision { $revision }.
}
applied = { $node } applies the write, so its catalog now holds the { $kind } { $object }.
# $fact is a detail of the object, such as “5 replicas”.
applied-fact = { $node } applies the write, so its catalog now holds the { $kind } { $object } ({ $fact }).
exists = Conflict: { $object } already exists, so { $node } writes nothing.
has-changed = Conflict: { $object } has changed since revision { $revision }, so { $node } writes nothing.

# The heading above the steps of a write that kubectl caused.
what-kubectl-did = What kubectl did

# The first of these steps.
create-at = kube-apiserver to { $node }: create { $object } unless it exists
write-at = kube-apiserver to { $node }: update { $object } if it is still at revision { $revision }

# Why the write has a condition.
why-create = If two people create { $object } at once, only the first succeeds. The second is told that the object already exists.
why-write = If two people change { $object } at once, only the first finds it at revision { $revision }. The second gets a *conflict* and must reread the object.
