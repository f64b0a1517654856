# outside = non-member
outside = 非メンバー

# votes-for = Votes for { $node }:
votes-for = { $node }の得票：

# counts-entry = { $node }, entry { $index }:
counts-entry = { $node }、エントリ{ $index }：

# configuration-entry = configuration
configuration-entry = 構成

# snapshot-of-term = snapshot · term { $term }
snapshot-of-term = スナップショット · 任期{ $term }

# saved = snapshot, log not yet shortened
saved = スナップショット（ログは未短縮）

# saved-hint = A snapshot up to index { $index } is saved, but the log has not been shortened yet.
saved-hint = インデックス{ $index }までのスナップショットは保存済みですが、ログは未短縮です。

# snapshot-reply = InstallSnapshot reply
snapshot-reply = InstallSnapshot応答

# joint-entry = the joint configuration
joint-entry = ジョイント構成

# new-entry = the new configuration
new-entry = 新しい構成

# menu-snapshot = Take a snapshot
menu-snapshot = スナップショットを作成

# menu-crash = Crash in next snapshot
menu-crash = 次のスナップショット中にクラッシュ

# menu-add = Add as a member
menu-add = メンバーに追加

# menu-remove = Remove as a member
menu-remove = メンバーから削除

# menu-members = Change the members…
menu-members = メンバーを変更…

# read-mode-hint = whether reads go through the log, or the leader answers them without it
read-mode-hint = 読み取りがログを通るか、リーダーがログなしで応答するか

# first-members = The initial configuration consists of { $members }.
first-members = 最初の構成は{ $members }です。

# reconfigure = { $node } is asked to change the members to { $members }.
reconfigure = { $node }に、メンバーを{ $members }に変更するよう指示します。

# add = { $node } is asked to add { $member } to the members.
add = { $node }に、{ $member }をメンバーに追加するよう指示します。

# remove = { $node } is asked to remove { $member } from the members.
remove = { $node }に、{ $member }をメンバーから削除するよう指示します。

# snapshot = { $node } is asked to take a snapshot.
snapshot = { $node }に、スナップショットを作成するよう指示します。

# will-crash = { $node } will crash between the two disk writes of its next snapshot.
will-crash = { $node }は、次のスナップショットの2回の書き込みの間にクラッシュします。

# set-timeout = { $node } is given a new election timeout.
set-timeout = { $node }の選挙タイムアウトを設定します。

# set-heartbeat = Leaders are given a new heartbeat interval.
set-heartbeat = リーダーのハートビート間隔を設定します。

# set-snapshots = From now on, a node takes a snapshot whenever lastApplied has advanced by { $count }.
set-snapshots = 今後、ノードはlastAppliedが{ $count }進むたびにスナップショットを作成します。

# set-no-snapshots = From now on, a node takes a snapshot only when it is told to.
set-no-snapshots = 今後、ノードは指示されたときだけスナップショットを作成します。

# set-read-index = From now on, the leader answers reads without the log.
set-read-index = 今後、リーダーはログなしで読み取りに応答します。

# set-read-log = From now on, reads go through the log.
set-read-log = 今後、読み取りはログを通ります。

# uses = { $node } now uses the configuration of { $new }.
uses = { $node }は現在、{ $new }からなる構成を使っています。

# uses-joint = { $node } now needs both a majority of { $old } and a majority of { $new }.
uses-joint = { $node }には現在、{ $old }の過半数と{ $new }の過半数の両方が必要です。

# switches = { $node } appends the configuration { $members } and uses it at once.
switches = { $node }は構成{ $members }を追加し、すぐに使い始めます。

# completes = The joint configuration is committed, so { $node } appends the new configuration { $members }.
completes = ジョイント構成がコミットされたので、{ $node }は新しい構成{ $members }を追加します。

# resigns = { $node } steps down because the new configuration, which leaves it out, is committed.
resigns = 自分を含まない新しい構成がコミットされたので、{ $node }は退任します。

# stores-uncounted = { $node } has stored the entries up to index { $index }, but does not count itself because it is no longer a member.
stores-uncounted = { $node }はインデックス{ $index }まで保存しましたが、もうメンバーではないので自分を数えません。

# interrupted = { $node } saves a snapshot up to index { $index }, but crashes before it can shorten its log.
interrupted = { $node }はインデックス{ $index }までのスナップショットを保存しますが、ログを短縮する前にクラッシュします。

# starts = { $node } starts from its snapshot up to index { $index }.
starts = { $node }はインデックス{ $index }までのスナップショットから起動します。

# recovers = { $node } starts from its snapshot up to index { $index }, and only now shortens its log.
recovers = { $node }はインデックス{ $index }までのスナップショットから起動し、ここでログを短縮します。

# ignores = { $node } ignores the snapshot because it has already committed the entries up to index { $index }.
ignores = インデックス{ $index }まではコミット済みなので、{ $node }はスナップショットを無視します。

# keeps = { $node } has the snapshot's last entry, { $index } from *term { $term }*, so it discards its log only up to there.
keeps = スナップショットの末尾にあたる*任期{ $term }*のエントリ{ $index }を持っているので、{ $node }はそこまでのログだけを破棄します。

# contradicts-snapshot = { $node } rejects the AppendEntries because it contradicts the snapshot's last entry.
contradicts-snapshot = スナップショットの末尾と矛盾するので、{ $node }はAppendEntriesを拒否します。

# title-query = { $node } receives a query
title-query = { $node }がクエリを受信

# awaits-commit = { $node } cannot answer the query until it has committed an entry from its own term.
awaits-commit = 自分の任期のエントリをコミットするまで、{ $node }はクエリに応答できません。

# awaits-majority = { $node } cannot answer the query until a majority has confirmed it as the leader.
awaits-majority = 過半数にリーダーだと確認されるまで、{ $node }はクエリに応答できません。

# answers-query = { $node } answers the query, because it has committed in its own term and a majority has confirmed it as the leader.
answers-query = 自分の任期でコミットし、過半数にリーダーだと確認されたので、{ $node }はクエリに応答します。
