# label = The logs of the nodes
label = 各ノードのログ

# log-index = log index
log-index = ログ位置

# catalog = catalog
catalog = カタログ

# keys = keys
keys = キー

# configuration = config
configuration = 構成

# in-old = old
in-old = 旧

# in-new = new
in-new = 新

# in-both = both
in-both = 両方

# no-op = no-op
no-op = no-op

# snapshot = snapshot
snapshot = スナップショット

# as-known = matchIndex, as { $leader } knows them
as-known = matchIndex（{ $leader }が把握している値）

# committed = up to commitIndex
committed = commitIndexまで

# contradicted = conflicts with the leader
contradicted = リーダーと競合

# unsynced = not yet on disk
unsynced = ディスクに未保存

# entry-term = the entry's term
entry-term = エントリの任期

# select = Show the nextIndex and matchIndex that { $leader } keeps
select = { $leader }が持つnextIndexとmatchIndexを表示

# entry-hint = Entry { $index } of term { $term }: { $command }
entry-hint = 任期{ $term }のエントリ{ $index }：{ $command }

# fold-hint = Entries { $first } to { $last }
fold-hint = エントリ{ $first }～{ $last }

# snapshot-hint = A snapshot replaces the entries up to index { $index }.
snapshot-hint = インデックス{ $index }までのエントリはスナップショットに置き換えられています。

# cut-between = The link between { $from } and { $to } is cut.
cut-between = { $from }と{ $to }の間のリンクは切断されています。

# cut-from = The link from { $from } to { $to } is cut.
cut-from = { $from }から{ $to }へのリンクは切断されています。

# message = { $message } from { $from } to { $to }
message = { $from }から{ $to }への{ $message }

# voted = { $node } is in term { $term }, in which it has voted for { $candidate }.
voted = { $node }は任期{ $term }にいて、この任期では{ $candidate }に投票しました。

# not-voted = { $node } is in term { $term }, in which it has not voted.
not-voted = { $node }は任期{ $term }にいて、この任期では投票していません。

# empty-log = Its log is empty.
empty-log = ログは空です。

# has-entries = Its log has { $entries }.
has-entries = ログには{ $entries }があります。

# one-of-term = entry { $index } of term { $term }
one-of-term = 任期{ $term }のエントリ{ $index }

# several-of-term = entries { $first } to { $last } of term { $term }
several-of-term = 任期{ $term }のエントリ{ $first }から{ $last }

# older-entries = older entries up to index { $index }
older-entries = インデックス{ $index }までの古いエントリ

# entry-is = Entry { $index } is { $value }.
entry-is = エントリ{ $index }は{ $value }です。

# unsynced-from = From index { $index } on, the log is not yet on disk.
unsynced-from = インデックス{ $index }以降のログは、まだディスクに保存されていません。

# conflict-from = From index { $index } on, it conflicts with the log of { $leader }.
conflict-from = インデックス{ $index }以降は、{ $leader }のログと競合しています。

# progress = Its commitIndex is { $commit }, and its lastApplied is { $applied }.
progress = commitIndexは{ $commit }、lastAppliedは{ $applied }です。

# stored-commit = The commitIndex on its disk is { $commit }.
stored-commit = ディスク上のcommitIndexは{ $commit }です。

# believed = For this node, { $leader } has nextIndex { $next } and matchIndex { $matched }.
believed = { $leader }が記録しているこのノードのnextIndexは{ $next }、matchIndexは{ $matched }です。

# alone = It is cut off from all other nodes.
alone = 他のすべてのノードから孤立しています。

# same-side = It is on one side of the partition with { $nodes }.
same-side = 分断の中で{ $nodes }と同じ側にいます。

# member-of = Its part of the joint configuration: { $part }.
member-of = ジョイント構成での所属：{ $part }。

# holds = Its catalog has { $value }.
holds = カタログの内容は{ $value }です。

# variables = Variables
variables = 変数

# next = next { $index }
next = next { $index }

# after-entry = after { $term }
after-entry = { $term }の後

# last-entry = last: { $term }
last-entry = 末尾{ $term }
