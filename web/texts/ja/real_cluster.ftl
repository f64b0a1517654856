# title = Members
title = メンバー

# first-line = etcdctl endpoint status -w table
first-line = etcdctl endpoint status -w table

# leads = { $node } has been leader for { $time }, in term { $term }.
leads = { $node }が{ $time }前から任期{ $term }のリーダーです。

# leads-longer = { $node } has been leader for at least { $time }, in term { $term }.
leads-longer = { $node }が少なくとも{ $time }前から任期{ $term }のリーダーです。

# other-leads = The leader of term { $term } is a member that is not being polled.
other-leads = 任期{ $term }のリーダーは、取得対象外のメンバーです。

# no-leader = None of the responding members knows of a leader.
no-leader = 応答のあるメンバーは、どれもリーダーを知りません。

# nobody-answers = No member is responding: { $error }.
nobody-answers = どのメンバーも応答しません：{ $error }。

# silent-leader = { $node } is reported to be the leader, but has not responded for { $time }.
silent-leader = リーダーは{ $node }と報告されていますが、{ $time }前から応答がありません。

# no-space = The NOSPACE alarm is active, so the cluster is rejecting new data.
no-space = NOSPACEアラームが発生しているため、クラスターは新しいデータを拒否しています。

# corrupt = The CORRUPT alarm is active, because the members' data is inconsistent.
corrupt = メンバー間でデータが一致しないため、CORRUPTアラームが発生しています。

# is-silent = { $node } has not responded for { $time }.
is-silent = { $node }は{ $time }前から応答がありません。

# lags = { $node } is { GROUPED($count) } entries behind.
lags = { $node }は{ GROUPED($count) }エントリ遅れています。

# is-full = { $node }'s database is using { $percent }% of its quota.
is-full = { $node }のデータベースはクォータの{ $percent }%を使用しています。

# entries-behind = entries behind
entries-behind = エントリの遅れ

# of-quota = of its quota
of-quota = クォータ使用率

# to-sync = to sync its log
to-sync = ログ同期時間

# to-answer = to respond
to-answer = 応答時間

# name = Name
name = 名前

# role = Role
role = 役割

# term = Term
term = 任期

# committed = Committed
committed = コミット済み

# applied = Applied
applied = 適用済み

# behind = Behind
behind = 遅れ

# revision = Revision
revision = リビジョン

# size = Database
size = データベース

# in-use = …in use
in-use = うち使用中

# quota = Quota
quota = クォータ

# answer = Response time
answer = 応答時間

# sync = Log sync
sync = ログ同期

# commit = Database commit
commit = DBコミット

# peer = Peer round trip
peer = ピア間の往復

# version = Version
version = バージョン

# percent = { $percent }%
percent = { $percent }%

# at-most = ≤ { $time }
at-most = ≤ { $time }

# very-long = very long
very-long = 非常に長い

# note = “Behind” counts the entries that a responding member has committed but this member has not yet applied. Times marked ≤ are 99th percentiles over the last minute, taken from the member's metrics.
note = 「遅れ」は、応答のあるメンバーがコミット済みで、このメンバーがまだ適用していないエントリの数です。≤の付いた時間は、メンバーのメトリクスから求めた直近1分間の99パーセンタイルです。

# error = { $node }: { $error }
error = { $node }：{ $error }

# keys-error = Could not list the keys on { $node }: { $error }
keys-error = { $node }のキーの一覧を取得できませんでした：{ $error }

# not-asked-note = Members marked “not polled” are known only from the cluster's member list. To see their status, add their addresses to the endpoints.
not-asked-note = 「対象外」のメンバーは、クラスターのメンバー一覧でしか把握していません。状態を見るには、そのアドレスをエンドポイントに追加してください。

# hidden-value = hidden
hidden-value = 非表示

# silent = no reply
silent = 無応答

# not-asked = not polled
not-asked = 対象外

# milliseconds = { $count } ms
milliseconds = { $count } ms

# seconds = { $count } s
seconds = { $count }秒

# minutes = { $count } min
minutes = { $count }分

# hours = { $count } h
hours = { $count }時間

# former-leader = None of the responding members knows of a leader that is still in office.
former-leader = 応答のあるメンバーは、どれも現職のリーダーを知りません。

# only-learners = Only learners are reporting, and they cannot tell whether there is still a leader.
only-learners = 状態を報告しているのはラーナーだけで、リーダーがまだいるかどうかは判断できません。

# mixed = These members belong to { $count } different clusters.
mixed = これらのメンバーは{ $count }個の別々のクラスターに属しています。

# cluster = Cluster
cluster = クラスター

# mixed-note = Each cluster has its own terms, log and keys. To see the keys, attach to one cluster at a time.
mixed-note = 任期、ログ、キーはクラスターごとに別です。キーを見るには、クラスターに1つずつ接続してください。

# refuses = { $node } is responding, but refuses to report its status.
refuses = { $node }は応答していますが、状態の報告を拒否しています。

# no-status = no status
no-status = 状態不明

# is-overdue = { $node } is slow to respond, so its status may be out of date.
is-overdue = { $node } の応答が遅れているため、表示中の状態は古い可能性があります。
