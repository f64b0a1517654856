# first-line = show /registry/deployments/default/web
first-line = show /registry/deployments/default/web

# background = { $objects ->
#     [one] 1 internal Kubernetes object.
#    *[other] { GROUPED($objects) } internal Kubernetes objects.
# }
background = { GROUPED($objects) } 个 Kubernetes 内部对象。

# show-them = Show them
show-them = 显示

# hide-them = Hide them
hide-them = 隐藏

# purpose = { $verb ->
#     [create] create { $kind } { $object }
#     [renew] renew { $kind } { $object }
#    *[update] update { $kind } { $object }
# }
purpose = { $verb ->
    [create] 创建 { $kind } { $object }
    [renew] 续约 { $kind } { $object }
   *[update] 更新 { $kind } { $object }
}

# asks-to-create = { $is-down ->
#     [yes] Kubernetes asks { $node } to create the { $kind } { $object }, but { $node } is down.
#    *[no] Kubernetes asks { $node } to create the { $kind } { $object }.
# }
asks-to-create = { $is-down ->
    [yes] Kubernetes 请求 { $node } 创建 { $kind } { $object }，但 { $node } 已宕机。
   *[no] Kubernetes 请求 { $node } 创建 { $kind } { $object }。
}

# asks-to-write = { $is-down ->
#     [yes] Kubernetes asks { $node } to update the { $kind } { $object } if it is still at revision { $revision }, but { $node } is down.
#    *[no] Kubernetes asks { $node } to update the { $kind } { $object } if it is still at revision { $revision }.
# }
asks-to-write = { $is-down ->
    [yes] Kubernetes 请求 { $node } 更新 { $kind } { $object }，条件是其修订号仍为 { $revision }，但 { $node } 已宕机。
   *[no] Kubernetes 请求 { $node } 更新 { $kind } { $object }，条件是其修订号仍为 { $revision }。
}

# applied = { $node } applies the write, so its catalog now holds the { $kind } { $object }.
applied = { $node } 应用了这次写入，目录中现在存有 { $kind } { $object }。

# applied-fact = { $node } applies the write, so its catalog now holds the { $kind } { $object } ({ $fact }).
applied-fact = { $node } 应用了这次写入，目录中现在存有 { $kind } { $object }（{ $fact }）。

# exists = Conflict: { $object } already exists, so { $node } writes nothing.
exists = 冲突：{ $object } 已存在，因此 { $node } 不作任何写入。

# has-changed = Conflict: { $object } has changed since revision { $revision }, so { $node } writes nothing.
has-changed = 冲突：{ $object } 在修订号 { $revision } 之后已被修改，因此 { $node } 不作任何写入。

# what-kubectl-did = What kubectl did
what-kubectl-did = kubectl 做了什么

# create-at = kube-apiserver to { $node }: create { $object } unless it exists
create-at = kube-apiserver 对 { $node } 说：若 { $object } 不存在就创建它

# write-at = kube-apiserver to { $node }: update { $object } if it is still at revision { $revision }
write-at = kube-apiserver 对 { $node } 说：若 { $object } 的修订号仍为 { $revision } 就更新它

# why-create = If two people create { $object } at once, only the first succeeds. The second is told that the object already exists.
why-create = 如果两个人同时创建 { $object }，只有第一个会成功，第二个会被告知对象已存在。

# why-write = If two people change { $object } at once, only the first finds it at revision { $revision }. The second gets a *conflict* and must reread the object.
why-write = 如果两个人同时修改 { $object }，只有第一个会看到修订号仍是 { $revision }。第二个会遇到*冲突*，必须重新读取对象。
