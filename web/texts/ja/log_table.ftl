# title = Table of logs
title = ログの表

# heading = What can happen from here?
heading = ここから何が起こりうるか

# edit = Edit the logs
edit = ログを編集

# back = Back to the table
back = 表に戻る

# hint = Each digit is an entry's term. You can also paste a table.
hint = 数字1桁が1つのエントリの任期です。表の貼り付けもできます。

# stale = The grid shows the last table that could be read.
stale = グリッドには、最後に読み取れた表を表示しています。

# examples = Examples
examples = 例

# random = Random
random = ランダム

# undo = Undo
undo = 元に戻す

# add-node = Add a node
add-node = ノードを追加

# start = Start the cluster here
start = この状態から起動

# no-start = No cluster can start from impossible logs.
no-start = ありえないログからはクラスターを起動できません。

# variants = Variants
variants = バリエーション

# no-op = A new leader appends a no-op entry
no-op = 新しいリーダーはno-opエントリを追加する

# fast-back-up = The leader goes back by whole terms
fast-back-up = リーダーは任期単位で戻る

# append = Append an entry to the log of { $node }
append = { $node }のログにエントリを追加

# settings = Settings of { $node }
settings = { $node }の設定

# entry = Entry { $index } of term { $term } on { $node }
entry = { $node }にある任期{ $term }のエントリ{ $index }

# term = Term
term = 任期

# delete = Delete
delete = 削除

# leads = leader
leads = リーダー

# down = down
down = ダウン

# unknown = unknown log
unknown = ログ不明

# nobody = nobody
nobody = なし

# first-index = First index
first-index = 先頭インデックス

# remove-node = Remove the node
remove-node = ノードを削除

# from-paper = Figure { $figure } of the Raft paper
from-paper = Raft論文の図{ $figure }

# example-majority = A majority is not enough
example-majority = 過半数だけでは足りない

# example-longest = The longest log loses
example-longest = 最長のログが負ける

# example-two-leaders = Lost only after several elections
example-two-leaders = 選挙を重ねて初めて失われる

# example-impossible = Impossible logs
example-impossible = ありえないログ

# example-unknown = Two logs are unknown
example-unknown = 2つのログが不明

# reach = Can Raft reach these logs?
reach = Raftでこのログは生じうるか？

# reached = { $elections ->
#     [0] Yes, without any election.
#     [one] Yes, with one election.
#    *[other] Yes, with { SPELL($elections) } elections.
# }
reached = { $elections ->
    [0] はい。選挙なしで生じます。
   *[other] はい。{ $elections }回の選挙で生じます。
}

# unshown = { $count ->
#     [one] This history needs a leader in term { $terms }, which the table does not show.
#    *[other] This history needs leaders in terms { $terms }, which the table does not show.
# }
unshown = この経緯には、表には現れない任期{ $terms }のリーダーが必要です。

# violated = No: { $property } (§{ $section }).
violated = いいえ。「{ $property }」（§{ $section }）に反します。

# assumed = Taken as given: { $facts }
assumed = 前提：{ $facts }

# no-history = No history was found.
no-history = ここに至る経緯は見つかりませんでした。

# possible = Raft *can* reach these logs.
possible = Raftでこのログは*生じえます*。

# impossible = Raft can *never* reach these logs.
impossible = Raftでこのログは*決して*生じません。

# pointless = There is no answer for impossible logs.
pointless = ありえないログには答えがありません。

# leaders = Who can become leader?
leaders = リーダーになれるのは？

# winners = { $nodes }.
winners = { $nodes }です。

# no-winner = Nobody.
no-winner = どのノードもなれません。

# perhaps-winners = For { $nodes }, it may depend on the unknown logs.
perhaps-winners = { $nodes }については、不明なログ次第かもしれません。

# verdict = { $verdict ->
#     [yes] yes
#     [no] no
#    *[unknown] perhaps
# }
verdict = { $verdict ->
    [yes] なれる
    [no] なれない
   *[unknown] 場合による
}

# voters = { $nodes } would vote for it
voters = { $nodes }の票を得られる

# few-voters = only { $nodes } would vote for it
few-voters = { $nodes }の票しか得られない

# no-voters = nobody else would vote for it
no-voters = 他のノードの票は得られない

# open-voters = it may depend on the unknown logs
open-voters = 不明なログ次第の可能性あり

# can-win = { $verdict ->
#     [yes] { $node } *can* become leader.
#     [no] { $node } *cannot* become leader.
#    *[unknown] Whether { $node } can become leader may depend on the unknown logs.
# }
can-win = { $verdict ->
    [yes] { $node }はリーダーに*なれます*。
    [no] { $node }はリーダーに*なれません*。
   *[unknown] { $node }がリーダーになれるかどうかは、不明なログ次第かもしれません。
}

# longest-loses = { $node } has the longest log, and yet it *cannot* become leader.
longest-loses = { $node }のログは最も長いのに、リーダーには*なれません*。

# survival = What is certain to survive if all nodes restart?
survival = 全ノードが再起動しても必ず残るのは？

# safe = { $count ->
#     [0] None of these entries.
#     [one] Entry { $first }.
#     [2] Entries { $first } and { $last }.
#    *[other] Entries { $first } to { $last }.
# }
safe = { $count ->
    [0] 必ず残るエントリはありません。
    [1] エントリ{ $first }です。
   *[other] エントリ{ $first }から{ $last }までです。
}

# none-known = No entry is known to be certain.
none-known = 必ず残ると分かっているエントリはありません。

# fate = { $fate ->
#     [certain] certain to survive
#     [doomed] must go
#     [depends] depends on the next leaders
#    *[unknown] undecided
# }
fate = { $fate ->
    [certain] 必ず残る
    [doomed] 必ず消える
    [depends] 今後のリーダー次第
   *[unknown] 判定不能
}

# ask-entry = Click any entry to ask about it.
ask-entry = エントリをクリックすると、その行方を調べられます。

# loss = Can entry { $index } of term { $term } be lost?
loss = 任期{ $term }のエントリ{ $index }は失われうるか？

# loss-answer = { $fate ->
#     [certain] No, every future leader has it.
#     [doomed] Yes, it can never be committed.
#     [depends] Yes, depending on the next leaders.
#    *[unknown] Undecided, since some logs are unknown.
# }
loss-answer = { $fate ->
    [certain] いいえ。今後のどのリーダーも必ず持っています。
    [doomed] はい。決してコミットされません。
    [depends] はい。今後のリーダー次第で失われます。
   *[unknown] 不明なログがあるため、判定できません。
}

# entry-fate = { $fate ->
#     [certain] *Entry { $index } of term { $term }* is certain to survive.
#     [doomed] *Entry { $index } of term { $term }* can never be committed.
#     [depends] *Entry { $index } of term { $term }* can survive or be lost, depending on the next leaders.
#    *[unknown] The fate of *entry { $index } of term { $term }* is undecided, since some logs are unknown.
# }
entry-fate = { $fate ->
    [certain] *任期{ $term }のエントリ{ $index }*は必ず残ります。
    [doomed] *任期{ $term }のエントリ{ $index }*は決してコミットされません。
    [depends] *任期{ $term }のエントリ{ $index }*は、今後のリーダー次第で残ることも失われることもあります。
   *[unknown] 不明なログがあるため、*任期{ $term }のエントリ{ $index }*の行方は判定できません。
}

# majority-loses = *Entry { $index } of term { $term }* is on { SPELL($holders) } of { SPELL($nodes) } nodes, and it can still be lost.
majority-loses = *任期{ $term }のエントリ{ $index }*は{ $nodes }台中{ $holders }台にありますが、それでも失われることがあります。

# repair = How does { $leader } repair the other logs?
repair = { $leader }はほかのログをどう修復する？

# probes = Each pair is the prevLogIndex and prevLogTerm of a request.
probes = それぞれの組は、要求のprevLogIndexとprevLogTermです。

# repaired = { $count ->
#     [0] { $node } accepts { $accepted } and ends with { $log }.
#    *[other] { $node } refuses { $refused }, accepts { $accepted } and ends with { $log }.
# }
repaired = { $count ->
    [0] { $node }は{ $accepted }を受け入れ、ログは{ $log }になります。
   *[other] { $node }は{ $refused }を拒否してから{ $accepted }を受け入れ、ログは{ $log }になります。
}

# backs-up = Its nextIndex goes { $plain }, or { $fast } with the fast back-up.
backs-up = そのnextIndexは{ $plain }と変わり、高速バックトラックでは{ $fast }と変わります。

# show-how = Show how
show-how = 過程を見る

# show-loss = Show the loss
show-loss = 失われる例

# show-survival = Show it surviving
show-survival = 残る例

# how-reached = How these logs can arise
how-reached = このログが生じるまで

# how-elected = How { $node } can become leader
how-elected = { $node }がリーダーになるまで

# how-lost = How entry { $index } of term { $term } can be lost
how-lost = 任期{ $term }のエントリ{ $index }が失われる過程

# how-kept = How entry { $index } of term { $term } survives
how-kept = 任期{ $term }のエントリ{ $index }が残る過程

# play = Play it on the nodes
play = ノードで再生

# elected = { $count ->
#     [0] { $leader } wins term { $term } with its own vote.
#     [one] { $leader } wins term { $term } with the vote of { $voters }.
#    *[other] { $leader } wins term { $term } with the votes of { $voters }.
# }
elected = { $count ->
    [0] { $leader }が自分の票だけで任期{ $term }に当選します。
   *[other] { $leader }が{ $voters }の票を得て任期{ $term }に当選します。
}

# appends = { $count ->
#     [one] { $leader } appends an entry.
#    *[other] { $leader } appends { SPELL($count) } entries.
# }
appends = { $leader }がエントリを{ $count }件追加します。

# replicates = The leader's log reaches { $nodes }.
replicates = リーダーのログが{ $nodes }に届きます。

# replicates-part = Only a part of the leader's log reaches { $nodes }.
replicates-part = リーダーのログの一部だけが{ $nodes }に届きます。

# lost = No log has the entry any more.
lost = このエントリは、もうどのログにもありません。

# kept = Every log now has the entry.
kept = これで、すべてのログにこのエントリがあります。

# restarts = This begins with a restart of { $nodes }.
restarts = まず{ $nodes }が再起動します。

# round = Term { $term }
round = 任期{ $term }

# cover = Cover the answers
cover = 答えを隠す

# reveal = Reveal
reveal = 表示

# reveal-all = Reveal all answers
reveal-all = 答えをすべて表示

# ask-class = Ask the class
ask-class = クラスに出題

# vote-headline = Each row is the log of a node, and each number is the term of an entry.
vote-headline = 各行はノードのログ、各数字はエントリの任期です。

# yes = Yes
yes = はい

# no = No
no = いいえ

# not-length = Voters compare the terms of the last entries first, and the lengths only if those are equal.
not-length = 投票する側はまず最後のエントリの任期を比べ、それが同じときだけ長さを比べます。

# not-best = A candidate's log must be at least as up-to-date as those of a majority, not of all nodes.
not-best = 候補者のログは、全ノードではなく過半数のログと比べて、同じかそれ以上に新しければ十分です。

# not-majority = An entry on a majority is not safe as long as a node without it can win an election.
not-majority = 過半数にあるエントリでも、それを持たないノードが当選できるうちは安全ではありません。

# not-everywhere = An entry can be safe although some nodes lack it.
not-everywhere = 一部のノードが持っていなくても、エントリが安全なことはあります。

# why-safe = An entry is certain to survive if every future leader must have it.
why-safe = 今後のどのリーダーも必ず持つエントリは、確実に残ります。

# commit = What may { $leader } commit with these replicas?
commit = このレプリカで{ $leader }は何をコミットできますか？

# backs-up-alike = Its nextIndex goes { $plain }, even with the fast back-up.
backs-up-alike = nextIndexは、高速な後退でも{ $plain }と変わります。

# one-entry = One entry per AppendEntries
one-entry = AppendEntriesごとに1エントリ

# manual = Nodes act only when told to
manual = ノードは指示されたときだけ動く

# reached-exactly = Yes, and the nodes have played a history that ends in this table.
reached-exactly = はい。この表に至る履歴をノードで再生しました。

# ranking = Whose log is more up-to-date?
ranking = どのログが新しい？

# why = Why?
why = 理由

# acknowledgements = Whose acknowledgements count?
acknowledgements = どのノードの確認応答を数える？

# applications = What may be applied next?
applications = 次に適用できるのは？

# commit-known = What may { $leader } commit with this matchIndex?
commit-known = このmatchIndexで{ $leader }がコミットできるのは？

# majority = { $votes } of { $members }
majority = { $members }のうち{ $votes }

# majorities = votes: { $counts }
majorities = 得票：{ $counts }

# outside = not a member of { $members }
outside = { $members }のメンバーではない

# candidate = candidate
candidate = 候補者

# initial-member = initial member
initial-member = 初期メンバー

# snapshot = snapshot
snapshot = スナップショット

# configuration = Configuration
configuration = 構成

# configured = entry { $index } is { $members }
configured = エントリ{ $index }は{ $members }

# open-fate = The fate of this entry is undecided.
open-fate = このエントリが残るかは未確定です。

# example-joint = Two majorities
example-joint = 2つの過半数

# example-snapshot = The needed entries are compacted
example-snapshot = 必要なエントリが破棄済み

# example-match = What the leader knows
example-match = リーダーが知っていること

# more = More
more = その他

# own-configuration = Each node counts by the latest configuration in its own log. A joint one needs a majority of the old members and of the new ones, and a node that has never been a member does not stand.
own-configuration = 各ノードは自分のログの最新の構成で数えます。ジョイント構成には新旧両方の過半数が必要で、メンバーになったことのないノードは立候補しません。
