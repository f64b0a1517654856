# name = Raft, as in the paper
name = 论文原版 Raft

# about = Figure 2, without etcd's extensions
about = 遵循图 2，不含 etcd 的扩展

# loaded = The nodes start with the logs of the table.
loaded = 各节点带着表中的日志启动。

# handed = { $node } is handed a hand-made { $name } in { $from }'s name.
handed = 一条手工构造的 { $name } 以 { $from } 的名义交给了 { $node }。

# propose = { $count ->
#     [one] { $node } is asked to append an entry to its log.
#    *[other] { $node } is asked to append { $count } entries to its log.
# }
propose = { $node } 被要求向日志追加 { $count } 个条目。

# replicate = { $node } is asked to send AppendEntries to { $to }.
replicate = { $node } 被要求向 { $to } 发送 AppendEntries。

# hold-next = The next message from { $node } to { $to } will be held until it is released.
hold-next = { $node } 发给 { $to } 的下一条消息将被扣留，直到被放行。

# defers = From now on, { $node } puts off one of its duties.
defers = 从现在起，{ $node } 推迟它的一项职责。

# defers-nothing = { $node } no longer puts off any of its duties.
defers-nothing = { $node } 不再推迟任何职责。

# set-no-op = { $is-on ->
#     [yes] From now on, a new leader appends a no-op entry.
#    *[no] From now on, a new leader does not append a no-op entry.
# }
set-no-op = { $is-on ->
    [yes] 从现在起，新领导者会追加一个空操作条目。
   *[no] 从现在起，新领导者不再追加空操作条目。
}

# set-fast-back-up = { $is-on ->
#     [yes] From now on, a leader can back up by a whole term after a rejection.
#    *[no] From now on, a leader goes back by one entry after a rejection.
# }
set-fast-back-up = { $is-on ->
    [yes] 从现在起，领导者被拒绝后可以一次回退整个任期。
   *[no] 从现在起，领导者被拒绝后只回退一个条目。
}

# set-max-entries = { $count ->
#     [0] From now on, an AppendEntries can carry any number of entries.
#     [one] From now on, an AppendEntries carries at most one entry.
#    *[other] From now on, an AppendEntries carries at most { $count } entries.
# }
set-max-entries = { $count ->
    [0] 从现在起，一条 AppendEntries 可以携带任意多个条目。
   *[other] 从现在起，一条 AppendEntries 最多携带 { $count } 个条目。
}

# set-timers = { $is-on ->
#     [yes] The election timers are running.
#    *[no] The election timers are stopped, so a node starts an election only when it is told to.
# }
set-timers = { $is-on ->
    [yes] 选举计时器正在运行。
   *[no] 选举计时器已停止，节点只在收到指令时才发起选举。
}

# set-sending = { $is-on ->
#     [yes] A leader now sends AppendEntries by itself.
#    *[no] A leader now sends AppendEntries only when it is told to.
# }
set-sending = { $is-on ->
    [yes] 现在领导者会自动发送 AppendEntries。
   *[no] 现在领导者只在收到指令时才发送 AppendEntries。
}

# with-rejection = a rejection
with-rejection = 拒绝回复

# would-lose-committed = { $node } stops because the AppendEntries would delete entries that it has committed.
would-lose-committed = 这条 AppendEntries 会删除 { $node } 已提交的条目，所以它停止了运行。

# beyond = Beyond Figure 2
beyond = 图 2 之外

# note-conflict = With the fast back-up, the rejection also tells the leader how far to back up.
note-conflict = 启用快速回退后，拒绝回复还会告诉领导者该回退多远。

# note-past-end = { $from }'s log is too short, so the fast back-up moves nextIndex just past its end (XLen).
note-past-end = { $from } 的日志太短，所以快速回退把 nextIndex 移到紧接其末尾的位置（XLen）。

# note-past-term = { $node } also has entries from term { $term } (XTerm), so the fast back-up moves nextIndex just past the last of them.
note-past-term = { $node } 也有任期 { $term }（XTerm）的条目，所以快速回退把 nextIndex 移到紧接其中最后一个的位置。

# note-before-term = { $node } has no entry from term { $term } (XTerm), so the fast back-up moves nextIndex to where that term begins in { $from }'s log (XIndex).
note-before-term = { $node } 没有任期 { $term }（XTerm）的条目，所以快速回退把 nextIndex 移到该任期在 { $from } 日志中的起点（XIndex）。

# note-duplicate = A client has repeated a request. The node can tell from its serial number, and does not execute it again (§8).
note-duplicate = 客户端重复发送了一个请求。节点凭序列号认出了它，不会再执行一遍（§8）。

# settings = Variants of Raft
settings = Raft 的变体

# no-op = No-op entry
no-op = 空操作条目

# no-op-hint = whether a new leader appends a no-op entry
no-op-hint = 新领导者是否追加空操作（no-op）条目

# fast-back-up = Fast back-up
fast-back-up = 快速回退

# fast-back-up-hint = whether a leader can skip a whole term after a rejection
fast-back-up-hint = 领导者被拒绝后能否跳过整个任期

# max-entries = Entries per message
max-entries = 每条消息的条目数

# max-entries-hint = a number, such as 1, or unlimited
max-entries-hint = 一个数（如 1），或 unlimited

# manual = Manual mode
manual = 手动模式

# manual-hint = whether nodes start elections and send AppendEntries only when they are told to
manual-hint = 节点是否只在收到指令时才发起选举和发送 AppendEntries

# manual-mode = In manual mode, nodes start elections and send AppendEntries only when they are told to.
manual-mode = 在手动模式下，节点只在收到指令时才发起选举和发送 AppendEntries。

# leave-manual-mode = Let them run
leave-manual-mode = 自动运行

# hand = Make a message…
hand = 构造消息…

# hand-to-node = Hand it a message…
hand-to-node = 交给它一条消息…

# hand-title = Hand-made message
hand-title = 手工构造的消息

# message = message
message = 消息

# from = from
from = 发送方

# to = to
to = 接收方

# entries = entries (terms)
entries = entries（任期）

# deliver = Deliver
deliver = 送达

# time-out = Let { $node } time out
time-out = 让 { $node } 超时

# not-a-number = { $field } must be a whole number, such as 3.
not-a-number = { $field } 必须是整数，如 3。

# not-terms = Give the term of each entry, such as 2 2 3, or leave the field empty.
not-terms = 请填写每个条目的任期，如 2 2 3，或者留空。
