# partitions = Partitions
partitions = 分断

# partitions-note = A partition cuts the links between groups of nodes. A node that belongs to two groups acts as a bridge. To cut a single link or isolate one node, use that node's ⋯ menu.
partitions-note = 分断は、ノードのグループ間のリンクを切断します。2つのグループに属するノードは橋渡し役になります。リンクを1本だけ切断したり、1台だけ孤立させたりするには、そのノードの⋯メニューを使います。

# leader-alone = Isolate leader
leader-alone = リーダーが孤立

# leader-in-minority = Leader in minority
leader-in-minority = リーダーが少数派

# bridge = Two bridged groups
bridge = 2グループと橋渡し役

# three-groups = Three groups
three-groups = 3グループ

# heal = Heal all
heal = すべて復旧

# links = All links
links = 全リンク

# links-note = To change a single link, use the ⋯ menu of one of its nodes.
links-note = リンクを1本だけ変更するには、どちらかの端のノードの⋯メニューを使います。

# disks = All disks
disks = 全ディスク

# disks-note = To change a single disk, use its node's ⋯ menu.
disks-note = ディスクを1台だけ変更するには、そのノードの⋯メニューを使います。

# clients = Clients
clients = クライアント

# clients-note = Each client sends a request, waits for the response, and pauses before sending the next one. Clients retry just as real ones do.
clients-note = 各クライアントは要求を送って応答を待ち、少し間を置いてから次を送ります。本物のクライアントと同じように再試行もします。

# members = Members
members = メンバー

# members-note = Membership changes go through etcd's own checks, so each button waits until etcd accepts its change.
members-note = メンバーシップの変更はetcdと同じ検査を受けるため、各ボタンはetcdが変更を受け付けるまで待ちます。

# add-member = Add { $node }
add-member = { $node }を追加

# add-learner = Add { $node } as learner
add-learner = ラーナー{ $node }を追加

# promote-learner = Promote { $node }
promote-learner = { $node }を昇格

# remove-member = Remove { $node }
remove-member = { $node }を削除

# peer-urls-of = Peer URLs for
peer-urls-of = ピアURLの対象

# node-settings = Node settings
node-settings = ノード設定

# node-settings-note = Like etcd's command-line flags, these settings take effect the next time a node starts.
node-settings-note = etcdのコマンドラインフラグと同じく、これらの設定はノードの次回起動時に反映されます。

# more-on-members = Member lists and addresses
more-on-members = メンバー一覧とアドレス
