# details = Details
details = 詳細

# events = Events
events = イベント

# lab = Faults
lab = 障害

# next-step = Next step
next-step = 次へ

# showing = { $from }–{ $to } of { GROUPED($total) }
showing = { $from }–{ $to } / { GROUPED($total) }

# logs = Logs
logs = ログ

# no-entries = The logs are empty.
no-entries = ログは空です。

# only-snapshot = No entries since the last snapshot.
only-snapshot = 最後のスナップショット以降のエントリはありません。

# index = #
index = #

# entry = entry
entry = エントリ

# compacted = ▨
compacted = ▨

# compacted-hint = compacted into a snapshot
compacted-hint = スナップショットに集約済み

# entry-hint = { $state ->
#     [committed] entry { $index }, term { $term }: { $text } (committed)
#     [synced] entry { $index }, term { $term }: { $text } (not yet committed)
#    *[unsynced] entry { $index }, term { $term }: { $text } (not yet on disk)
# }
entry-hint = { $state ->
    [committed] エントリ{ $index }、任期{ $term }：{ $text }（コミット済み）
    [synced] エントリ{ $index }、任期{ $term }：{ $text }（未コミット）
   *[unsynced] エントリ{ $index }、任期{ $term }：{ $text }（ディスク未保存）
}

# doomed-entry-hint = { $state ->
#     [committed] entry { $index }, term { $term }: { $text } (committed, about to be overwritten)
#     [synced] entry { $index }, term { $term }: { $text } (not yet committed, about to be overwritten)
#    *[unsynced] entry { $index }, term { $term }: { $text } (not yet on disk, about to be overwritten)
# }
doomed-entry-hint = { $state ->
    [committed] エントリ{ $index }、任期{ $term }：{ $text }（コミット済み、まもなく上書き）
    [synced] エントリ{ $index }、任期{ $term }：{ $text }（未コミット、まもなく上書き）
   *[unsynced] エントリ{ $index }、任期{ $term }：{ $text }（ディスク未保存、まもなく上書き）
}

# first-of-term = (no-op)
first-of-term = （no-op）

# lease-grant = lease { $seconds } s
lease-grant = リース{ $seconds }秒

# alarm = alarm
alarm = アラーム

# members = members
members = メンバー

# address = address
address = アドレス

# catalogs = Catalogs
catalogs = カタログ

# catalogs-note = number = revision on that node · – = not yet applied · ✕ = deleted
catalogs-note = 数字＝そのノードでのリビジョン · –＝未適用 · ✕＝削除済み

# contents = Data on each node
contents = 各ノードのデータ

# no-keys = No keys yet. Try this in the console:
no-keys = キーはまだありません。コンソールで試してみましょう：

# first-keys = first { GROUPED($count) } keys
first-keys = 最初の{ GROUPED($count) }個のキー

# key = key
key = キー

# value = value
value = 値

# revision = revision { $revision }
revision = リビジョン{ $revision }

# missing = –
missing = –

# missing-hint = not yet applied on this node
missing-hint = このノードでは未適用

# deleted = ✕
deleted = ✕

# deleted-hint = deleted on this node
deleted-hint = このノードでは削除済み

# older-value-hint = This node still has the older value “{ $value }” from revision { $revision }
older-value-hint = このノードには、リビジョン{ $revision }の古い値「{ $value }」が残っています

# lease-hint = will be deleted when lease { $lease } expires
lease-hint = リース{ $lease }が失効すると削除されます

# standard-error = Standard error
standard-error = 標準エラー出力

# hide-lines = hide lines containing…
hide-lines = この語を含む行を隠す…

# all-hidden = The filter hides every line near this moment.
all-hidden = この時点の前後の行は、すべてフィルターで隠れています。

# nothing-printed = Your program has printed nothing here recently, not counting reports of its state.
nothing-printed = 状態の報告を除き、プログラムは最近ここに何も出力していません。

# printed-times = ×{ GROUPED($count) }
printed-times = ×{ GROUPED($count) }

# printed-times-hint = printed several times in a row, most recently at the time shown
printed-times-hint = 続けて複数回出力されました（時刻は最後の出力のもの）

# drawer = Console and tools
drawer = コンソールとツール

# story = Story
story = 経過

# lesson = Lesson
lesson = レッスン

# task = Task
task = 課題

# story-about = See what your commands do.
story-about = コマンドの働きを確認できます。

# lab-about = Add nodes, split the network or slow it down.
lab-about = ノードの追加、分断、遅延を試せます。

# events-about = See what has happened, and go to any moment.
events-about = 出来事を見て、その時点へ移動できます。

# details-about = Inspect the data and the checked guarantees.
details-about = データと保証の検査結果を確認できます。

# welcome = { $nodes ->
#     [one] This computer runs { $system }, and holds a catalog of which book is on which shelf.
#    *[other] These { SPELL($nodes) } computers run { $system }, and each keeps a copy of a catalog that says which book is on which shelf.
# }
welcome = { $nodes ->
    [1] このコンピューターは{ $system }を動かし、どの本がどの棚にあるかのカタログを持っています。
   *[other] この{ $nodes }台のコンピューターは{ $system }を動かし、どの本がどの棚にあるかを記したカタログのコピーをそれぞれ持っています。
}

# welcome-paper = { $nodes ->
#     [one] This computer holds a catalog of which book is on which shelf.
#    *[other] These { SPELL($nodes) } computers each keep a copy of a catalog that says which book is on which shelf.
# }
welcome-paper = { $nodes ->
    [1] このコンピューターは、どの本がどの棚にあるかのカタログを持っています。
   *[other] この{ $nodes }台のコンピューターは、どの本がどの棚にあるかを記したカタログのコピーをそれぞれ持っています。
}

# welcome-raft = They keep the copies alike with Raft, a set of rules by which they elect a leader and follow its changes.
welcome-raft = リーダーを選んでその変更に従う、Raftというルールでコピーを揃えます。

# welcome-zab = They keep the copies alike with Zab, a set of rules by which they elect a leader and follow its changes.
welcome-zab = リーダーを選んでその変更に従う、Zabというルールでコピーを揃えます。

# welcome-redis = One of them, the primary, makes each change and passes it on to the others afterwards.
welcome-redis = そのうち1台のプライマリが変更を行い、後から他に伝えます。

# welcome-one = It has the only copy, so nothing can take over if it fails.
welcome-one = 他にコピーがないので、故障しても代わりはいません。

# welcome-title = One catalog, many copies
welcome-title = 1つのカタログ、複数のコピー

# welcome-briefly = etcd copies a catalog of books to each computer. Raft keeps these copies alike.
welcome-briefly = etcdは各コンピューターに本のカタログのコピーを置き、Raftで内容を揃えます。

# welcome-program = Each server runs your program on a simulated network.
welcome-program = 各サーバーは、模擬ネットワーク上であなたのプログラムを実行します。
