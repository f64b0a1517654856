# partitions = Partitions
partitions = 网络分区

# partitions-note = A partition cuts the links between groups of nodes. A node that belongs to two groups acts as a bridge. To cut a single link or isolate one node, use that node's ⋯ menu.
partitions-note = 分区会切断各组节点之间的链路。同时属于两个组的节点起桥接作用。要切断单条链路或隔离单个节点，请使用该节点的 ⋯ 菜单。

# leader-alone = Isolate leader
leader-alone = 隔离领导者

# leader-in-minority = Leader in minority
leader-in-minority = 领导者在少数派

# bridge = Two bridged groups
bridge = 桥接的两组

# three-groups = Three groups
three-groups = 分成三组

# heal = Heal all
heal = 全部恢复

# links = All links
links = 所有链路

# links-note = To change a single link, use the ⋯ menu of one of its nodes.
links-note = 要更改单条链路，请使用其任一端节点的 ⋯ 菜单。

# disks = All disks
disks = 所有磁盘

# disks-note = To change a single disk, use its node's ⋯ menu.
disks-note = 要更改单块磁盘，请使用所在节点的 ⋯ 菜单。

# clients = Clients
clients = 客户端

# clients-note = Each client sends a request, waits for the response, and pauses before sending the next one. Clients retry just as real ones do.
clients-note = 每个客户端发出请求后会等待响应，稍停片刻再发下一个。它们也会像真实的客户端那样重试。

# members = Members
members = 成员

# members-note = Membership changes go through etcd's own checks, so each button waits until etcd accepts its change.
members-note = 成员变更要通过 etcd 的检查，因此每个按钮都会等到 etcd 接受变更为止。

# add-member = Add { $node }
add-member = 添加 { $node }

# add-learner = Add { $node } as learner
add-learner = 添加学习者 { $node }

# promote-learner = Promote { $node }
promote-learner = 提升 { $node }

# remove-member = Remove { $node }
remove-member = 移除 { $node }

# peer-urls-of = Peer URLs for
peer-urls-of = Peer URL：

# node-settings = Node settings
node-settings = 节点设置

# node-settings-note = Like etcd's command-line flags, these settings take effect the next time a node starts.
node-settings-note = 和 etcd 的命令行参数一样，这些设置在节点下次启动时生效。

# more-on-members = Member lists and addresses
more-on-members = 成员列表和地址
