# first-line = show /registry/deployments/default/web
first-line = show /registry/deployments/default/web

# background = { $objects ->
#     [one] 1 internal Kubernetes object.
#    *[other] { GROUPED($objects) } internal Kubernetes objects.
# }
background = Kubernetesの内部オブジェクトが{ GROUPED($objects) }個あります。

# show-them = Show them
show-them = 表示

# hide-them = Hide them
hide-them = 隠す

# purpose = { $verb ->
#     [create] create { $kind } { $object }
#     [renew] renew { $kind } { $object }
#    *[update] update { $kind } { $object }
# }
purpose = { $verb ->
    [create] { $kind } { $object }を作成
    [renew] { $kind } { $object }を延長
   *[update] { $kind } { $object }を更新
}

# asks-to-create = { $is-down ->
#     [yes] Kubernetes asks { $node } to create the { $kind } { $object }, but { $node } is down.
#    *[no] Kubernetes asks { $node } to create the { $kind } { $object }.
# }
asks-to-create = { $is-down ->
    [yes] Kubernetesが{ $node }に{ $kind } { $object }の作成を要求しますが、{ $node }はダウン中です。
   *[no] Kubernetesが{ $node }に{ $kind } { $object }の作成を要求します。
}

# asks-to-write = { $is-down ->
#     [yes] Kubernetes asks { $node } to update the { $kind } { $object } if it is still at revision { $revision }, but { $node } is down.
#    *[no] Kubernetes asks { $node } to update the { $kind } { $object } if it is still at revision { $revision }.
# }
asks-to-write = { $is-down ->
    [yes] Kubernetesが{ $node }に、リビジョン{ $revision }のままなら{ $kind } { $object }を更新するよう要求しますが、{ $node }はダウン中です。
   *[no] Kubernetesが{ $node }に、リビジョン{ $revision }のままなら{ $kind } { $object }を更新するよう要求します。
}

# applied = { $node } applies the write, so its catalog now holds the { $kind } { $object }.
applied = { $node }が書き込みを適用し、カタログに{ $kind } { $object }が入ります。

# applied-fact = { $node } applies the write, so its catalog now holds the { $kind } { $object } ({ $fact }).
applied-fact = { $node }が書き込みを適用し、カタログに{ $kind } { $object }（{ $fact }）が入ります。

# exists = Conflict: { $object } already exists, so { $node } writes nothing.
exists = 競合：{ $object }はすでに存在するため、{ $node }は何も書き込みません。

# has-changed = Conflict: { $object } has changed since revision { $revision }, so { $node } writes nothing.
has-changed = 競合：{ $object }はリビジョン{ $revision }の後に変更されているため、{ $node }は何も書き込みません。

# what-kubectl-did = What kubectl did
what-kubectl-did = kubectlがしたこと

# create-at = kube-apiserver to { $node }: create { $object } unless it exists
create-at = kube-apiserverから{ $node }へ：{ $object }がなければ作成

# write-at = kube-apiserver to { $node }: update { $object } if it is still at revision { $revision }
write-at = kube-apiserverから{ $node }へ：{ $object }がリビジョン{ $revision }のままなら更新

# why-create = If two people create { $object } at once, only the first succeeds. The second is told that the object already exists.
why-create = 2人が同時に{ $object }を作成すると、成功するのは先の1人だけです。後の人には、すでに存在するという応答が返ります。

# why-write = If two people change { $object } at once, only the first finds it at revision { $revision }. The second gets a *conflict* and must reread the object.
why-write = 2人が同時に{ $object }を変更すると、リビジョン{ $revision }のまま変更できるのは先の1人だけです。後の人は*競合*となり、オブジェクトを読み直す必要があります。
