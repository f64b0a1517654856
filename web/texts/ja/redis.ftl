# executed = { $node } executes { $entry } and acknowledges it at once, without waiting for its replicas.
executed = { $node }は{ $entry }を実行し、レプリカを待たずに成功を返します。

# written = { $node } writes { $entry } and answers OK at once, without waiting for its replicas.
written = { $node }は{ $entry }を書き込み、レプリカを待たずにOKを返します。

# copies = The copies of { $entry } are still on their way from { $leader } to its replicas.
copies = { $entry }のコピーは、まだ{ $leader }からレプリカへ向かう途中です。

# catalogs = Each replica applies { $entry } as soon as its copy arrives.
catalogs = 各レプリカは、コピーが届くとすぐに{ $entry }を適用します。

# patience = Each node has a sentinel, which watches the primary. The sentinels wait { $time } for it to answer.
patience = 各ノードのSentinelがプライマリを監視しています。Sentinelは応答を{ $time }待ちます。

# suspected = { $node }'s sentinel now regards { $primary } as down, but it needs the others to agree.
suspected = { $node }のSentinelは{ $primary }が停止したと見なしますが、他の同意が必要です。

# confirmed = { $node }'s sentinel learns that a quorum regards { $primary } as down.
confirmed = { $node }のSentinelは、クォーラムが{ $primary }を停止と見なしていることを知ります。

# authorised = A majority elects { $node }'s sentinel to carry out the failover.
authorised = 過半数が、フェイルオーバーの担当に{ $node }のSentinelを選びます。

# unauthorised = { $node }'s sentinel has not won enough votes to carry out a failover. It may try only once every { $time }.
unauthorised = { $node }のSentinelは、フェイルオーバーに必要な票を得られませんでした。試行は{ $time }に1回だけです。

# no-replica = { $node }'s sentinel finds no replica that is fit to be promoted, and gives up for now.
no-replica = { $node }のSentinelは昇格に適したレプリカを見つけられず、いったん諦めます。

# selected = { $node }'s sentinel picks { $replica }, the best replica that it can reach.
selected = { $node }のSentinelは、通信できる中で最良のレプリカ{ $replica }を選びます。

# tilted = { $node }'s sentinel notices a gap in its time, so it takes no decisions for a while (TILT).
tilted = { $node }のSentinelは時間の飛びに気づき、しばらく判断を控えます（TILT）。

# started-empty = { $node } still acts as a primary, although its disk had no keys.
started-empty = ディスクにキーがなかったのに、{ $node }はプライマリのまま動作します。

# started-saved = { $node } still acts as a primary, with the keys that it last saved.
started-saved = { $node }は、最後に保存したキーを持ってプライマリのまま動作します。

# promoted = { $node } is promoted to primary, with whatever data it has received.
promoted = { $node }は、受信済みのデータのままプライマリに昇格します。

# demoted = { $node } is told to stop being a primary, and becomes a replica of { $primary }.
demoted = { $node }はプライマリをやめるよう指示され、{ $primary }のレプリカになります。

# continues = { $node } now replicates { $primary }, and needs only the writes that it has missed.
continues = { $node }は{ $primary }の複製を始めます。必要なのは未受信の書き込みだけです。

# needs-all = { $node } cannot continue from where { $replica } left off, so it prepares a copy of all its data.
needs-all = { $node }は{ $replica }の続きから再開できないため、全データのコピーを用意します。

# replaced = { $node } discards all of its own data, and loads the copy from { $primary }.
replaced = { $node }は自分のデータをすべて捨て、{ $primary }のコピーを読み込みます。

# is-primary = { $node } is now the primary.
is-primary = 現在のプライマリは{ $node }です。

# gap = It took { $time } until the sentinels had a working primary again.
gap = Sentinelが稼働中のプライマリを再び得るまでに{ $time }かかりました。

# still-primary = { $node } is still the primary, and reaches { $count } of the { $of } other servers.
still-primary = プライマリは{ $node }のままで、他の{ $of }台中{ $count }台と通信できます。

# alone = { $node } carries on as a primary without any replica, because Redis needs no majority for a write.
alone = Redisの書き込みに過半数は不要なので、{ $node }はレプリカなしでプライマリを続けます。

# no-primary = No primary is running, and the sentinels lack the majority that they need to promote one.
no-primary = 動作中のプライマリがなく、昇格に必要なSentinelの過半数もそろいません。

# rival = { $node } still regards itself as a primary, too.
rival = { $node }も、まだ自分をプライマリだと思っています。

# copied = { CAPITAL($entry) } is on { $count } of { $of } servers, but Redis acknowledged it without waiting for a replica.
copied = { $entry }は{ $of }台中{ $count }台にありますが、Redisはレプリカを待たずに成功を返しました。

# survived = { CAPITAL($entry) } survived, because its copy had reached { $node } in time.
survived = コピーが{ $node }に間に合ったので、{ $entry }は残りました。

# endangered = { CAPITAL($entry) } was acknowledged, but is undecided: it is only on { $nodes }, and will be lost if a primary without it prevails.
endangered = { $entry }は成功を返しましたが未確定です。{ $nodes }にしかなく、それを持たないプライマリが残れば失われます。

# in-transit = { CAPITAL($entry) } was acknowledged, but is undecided: no server has it, although a copy may still arrive.
in-transit = { $entry }は成功を返しましたが未確定です。どのサーバーにもありませんが、コピーが届く可能性はあります。

# lost = { CAPITAL($entry) } is lost, although Redis had told its client that the write succeeded.
lost = Redisはクライアントに成功を伝えていたのに、{ $entry }は失われました。

# side = { $count } of { $of } sentinels
side = Sentinel { $of }台中{ $count }台

# caught-up = { $nodes } has caught up with the primary
caught-up = { $nodes }がプライマリに追いつきました

# why-lost = By default, Redis waits neither for its replicas nor for its disk before it answers.
why-lost = 既定では、Redisはレプリカもディスクも待たずに応答します。
