# name = Raft, as in the paper
name = 論文どおりのRaft

# about = Figure 2, without etcd's extensions
about = etcdの拡張を含まない、図2そのまま

# loaded = The nodes start with the logs of the table.
loaded = ノードは表のログを持った状態で起動します。

# handed = { $node } is handed a hand-made { $name } in { $from }'s name.
handed = { $from }の名前で手作りした{ $name }を{ $node }に渡します。

# propose = { $count ->
#     [one] { $node } is asked to append an entry to its log.
#    *[other] { $node } is asked to append { $count } entries to its log.
# }
propose = { $node }に、エントリを{ $count }件ログに追加するよう指示します。

# replicate = { $node } is asked to send AppendEntries to { $to }.
replicate = { $node }に、{ $to }へAppendEntriesを送るよう指示します。

# hold-next = The next message from { $node } to { $to } will be held until it is released.
hold-next = { $node }から{ $to }への次のメッセージは、解放されるまで保留されます。

# defers = From now on, { $node } puts off one of its duties.
defers = これ以降、{ $node } は処理の1つを後回しにします。

# defers-nothing = { $node } no longer puts off any of its duties.
defers-nothing = { $node } はもう処理を後回しにしません。

# set-no-op = { $is-on ->
#     [yes] From now on, a new leader appends a no-op entry.
#    *[no] From now on, a new leader does not append a no-op entry.
# }
set-no-op = { $is-on ->
    [yes] 今後、新しいリーダーはno-opエントリを追加します。
   *[no] 今後、新しいリーダーはno-opエントリを追加しません。
}

# set-fast-back-up = { $is-on ->
#     [yes] From now on, a leader can back up by a whole term after a rejection.
#    *[no] From now on, a leader goes back by one entry after a rejection.
# }
set-fast-back-up = { $is-on ->
    [yes] 今後、リーダーは拒否されると任期1つ分をまとめて戻れます。
   *[no] 今後、リーダーは拒否されるとエントリ1件分だけ戻ります。
}

# set-max-entries = { $count ->
#     [0] From now on, an AppendEntries can carry any number of entries.
#     [one] From now on, an AppendEntries carries at most one entry.
#    *[other] From now on, an AppendEntries carries at most { $count } entries.
# }
set-max-entries = { $count ->
    [0] 今後、1つのAppendEntriesでエントリを何件でも運べます。
   *[other] 今後、1つのAppendEntriesで運ぶエントリは最大{ $count }件です。
}

# set-timers = { $is-on ->
#     [yes] The election timers are running.
#    *[no] The election timers are stopped, so a node starts an election only when it is told to.
# }
set-timers = { $is-on ->
    [yes] 選挙タイマーが動いています。
   *[no] 選挙タイマーが止まっているので、ノードは指示されたときだけ選挙を始めます。
}

# set-sending = { $is-on ->
#     [yes] A leader now sends AppendEntries by itself.
#    *[no] A leader now sends AppendEntries only when it is told to.
# }
set-sending = { $is-on ->
    [yes] 今後、リーダーは自動でAppendEntriesを送ります。
   *[no] 今後、リーダーは指示されたときだけAppendEntriesを送ります。
}

# with-rejection = a rejection
with-rejection = 拒否の応答

# would-lose-committed = { $node } stops because the AppendEntries would delete entries that it has committed.
would-lose-committed = このAppendEntriesに従うとコミット済みのエントリが消えてしまうため、{ $node }は停止します。

# beyond = Beyond Figure 2
beyond = 図2の範囲外

# note-conflict = With the fast back-up, the rejection also tells the leader how far to back up.
note-conflict = 高速バックトラックでは、拒否の応答で、どこまで戻ればよいかもリーダーに伝えます。

# note-past-end = { $from }'s log is too short, so the fast back-up moves nextIndex just past its end (XLen).
note-past-end = { $from }のログが短すぎるので、高速バックトラックはnextIndexをその末尾の直後（XLen）に移します。

# note-past-term = { $node } also has entries from term { $term } (XTerm), so the fast back-up moves nextIndex just past the last of them.
note-past-term = { $node }にも任期{ $term }（XTerm）のエントリがあるので、高速バックトラックはnextIndexをその最後のエントリの直後に移します。

# note-before-term = { $node } has no entry from term { $term } (XTerm), so the fast back-up moves nextIndex to where that term begins in { $from }'s log (XIndex).
note-before-term = { $node }には任期{ $term }（XTerm）のエントリがないので、高速バックトラックはnextIndexを、{ $from }のログでその任期が始まる位置（XIndex）に移します。

# note-duplicate = A client has repeated a request. The node can tell from its serial number, and does not execute it again (§8).
note-duplicate = クライアントが同じ要求を再送しました。ノードはシリアル番号でそれを見分け、二度は実行しません（§8）。

# settings = Variants of Raft
settings = Raftのバリエーション

# no-op = No-op entry
no-op = no-opエントリ

# no-op-hint = whether a new leader appends a no-op entry
no-op-hint = 新しいリーダーがno-opエントリを追加するかどうか

# fast-back-up = Fast back-up
fast-back-up = 高速バックトラック

# fast-back-up-hint = whether a leader can skip a whole term after a rejection
fast-back-up-hint = 拒否されたリーダーが任期1つ分をまとめて飛ばせるかどうか

# max-entries = Entries per message
max-entries = 1通あたりのエントリ数

# max-entries-hint = a number, such as 1, or unlimited
max-entries-hint = 1などの数、またはunlimited

# manual = Manual mode
manual = 手動モード

# manual-hint = whether nodes start elections and send AppendEntries only when they are told to
manual-hint = 選挙の開始とAppendEntriesの送信を、指示されたときだけ行うかどうか

# manual-mode = In manual mode, nodes start elections and send AppendEntries only when they are told to.
manual-mode = 手動モードでは、ノードは指示されたときだけ選挙を始めたりAppendEntriesを送ったりします。

# leave-manual-mode = Let them run
leave-manual-mode = 自動で動かす

# hand = Make a message…
hand = メッセージを作る…

# hand-to-node = Hand it a message…
hand-to-node = メッセージを渡す…

# hand-title = Hand-made message
hand-title = 手作りのメッセージ

# message = message
message = メッセージ

# from = from
from = 送信元

# to = to
to = 宛先

# entries = entries (terms)
entries = entries（任期）

# deliver = Deliver
deliver = 届ける

# time-out = Let { $node } time out
time-out = { $node }をタイムアウトさせる

# not-a-number = { $field } must be a whole number, such as 3.
not-a-number = { $field }には3のような整数を入力してください。

# not-terms = Give the term of each entry, such as 2 2 3, or leave the field empty.
not-terms = 2 2 3のように各エントリの任期を入力するか、空欄のままにしてください。
