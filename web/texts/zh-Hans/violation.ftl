# read-other = The write of { $written } by { $writer } was acknowledged, yet { $reader } later read { $read }.
read-other = { $writer } 写入 { $written } 已得到确认，之后 { $reader } 却读到了 { $read }。

# read-nothing = The write of { $written } by { $writer } was acknowledged, yet { $reader } later found no value.
read-nothing = { $writer } 写入 { $written } 已得到确认，之后 { $reader } 却没有读到任何值。

# client-of = a client of { $node }
client-of = { $node } 的客户端

# why-missed = Why { $reader } did not see { $written }
why-missed = 为什么 { $reader } 没读到 { $written }

# how-lost = How { $written } was lost
how-lost = { $written } 是怎么丢的

# no-order = No valid order of operations explains these responses
no-order = 没有任何合法的操作顺序能解释这些响应

# broken = Violated: { $promise }
broken = 违反：{ $promise }

# copied = { $entry } is in { $copies } of { $of } logs, on { $nodes }.
copied = { $of } 份日志中有 { $copies } 份含有 { $entry }，位于 { $nodes }。

# confirmed = { $client } receives OK.
confirmed = { $client } 收到 OK。

# dropped = { $node } *discards* { $entry }.
dropped = { $node } *丢弃* { $entry }。

# dropped-after = { $node } receives { $message } from { $from } and *discards* { $entry }.
dropped-after = { $node } 收到 { $from } 发来的 { $message }，随即*丢弃* { $entry }。

# started-without = { $node } restarts without { $entry }.
started-without = { $node } 重启后丢失了 { $entry }。

# reads = { $client } reads { $value } from { $node }.
reads = { $client } 从 { $node } 读到 { $value }。

# finds-nothing = { $client } finds no value on { $node }.
finds-nothing = { $client } 在 { $node } 上没有读到任何值。

# asks = { $client }: { $request }
asks = { $client }：{ $request }

# no-value = none
no-value = 无

# commits = { $node } reports that { $entries ->
#     [one] 1 entry is committed
#    *[other] { $entries } entries are committed
# }.
commits = { $node } 报告已提交 { $entries } 个条目。

# evidence = { $evidence }.
evidence = { $evidence }。

# leads = { $node } is the leader in term { $term }.
leads = { $node } 是任期 { $term } 的领导者。

# leads-without = { $node } is the leader in term { $term } but does not have { $entry }.
leads-without = { $node } 是任期 { $term } 的领导者，却没有 { $entry }。

# lead = { $nodes } are leaders in the same term, { $term }.
lead = { $nodes } 同为任期 { $term } 的领导者。

# lead-without = { $nodes } are leaders in the same term, { $term }, and the newest of them does not have { $entry }.
lead-without = { $nodes } 同为任期 { $term } 的领导者，其中最晚当选的没有 { $entry }。

# lead-apart = { $count ->
#     [one] { $node } is the leader in term { $term } and { $others }.
#    *[other] { $node } is the leader in term { $term }, { $others }.
# }
lead-apart = 领导者有 { $node }（任期 { $term }）、{ $others }。

# lead-apart-without = { $count ->
#     [one] { $node } is the leader in term { $term } and { $others }, but the newer leader does not have { $entry }.
#    *[other] { $node } is the leader in term { $term }, { $others }, but the newest leader does not have { $entry }.
# }
lead-apart-without = 领导者有 { $node }（任期 { $term }）、{ $others }，但最新的领导者没有 { $entry }。

# other-leader = { $node } in term { $term }
other-leader = { $node }（任期 { $term }）

# go-to-drop = Go to the moment when { $node } discards it
go-to-drop = 跳到 { $node } 丢弃它的时刻

# go-to-leader = Go to the moment when { $node } becomes leader
go-to-leader = 跳到 { $node } 成为领导者的时刻

# go-to-break = Go to the moment of the violation
go-to-break = 跳到违反性质的时刻

# go-to-first = Go to the first moment
go-to-first = 跳到第一个时刻

# time = { $time } s
time = { $time } s

# repeat = Run it again
repeat = 再运行一次

# save-test = Save as a test
save-test = 保存为测试

# repeating = Running the current version of your program several times with the same faults …
repeating = 正在以同样的故障多次运行当前版本的程序…

# repeated = { $broken } of { $runs } runs failed.
repeated = { $runs } 次运行中有 { $broken } 次失败。

# shortest = Shortest failing run: { $steps }.
shortest = 最短的失败运行：{ $steps }。

# left-out = Faults that affected individual messages were left out.
left-out = 针对单条消息的故障已略去。

# no-answer = Glassraft is not responding.
no-answer = Glassraft 没有响应。

# not-possible = The run cannot be repeated: { $reason }
not-possible = 无法重复这次运行：{ $reason }

# test-of-run = A saved run
test-of-run = 已保存的运行

# test-of-promise = Violation of { $promise }
test-of-promise = 违反{ $promise }
