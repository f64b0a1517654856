# read-other = The write of { $written } by { $writer } was acknowledged, yet { $reader } later read { $read }.
read-other = { $writer }による{ $written }の書き込みは成功応答済みなのに、その後{ $reader }は{ $read }を読みました。

# read-nothing = The write of { $written } by { $writer } was acknowledged, yet { $reader } later found no value.
read-nothing = { $writer }による{ $written }の書き込みは成功応答済みなのに、その後{ $reader }が読むと値がありませんでした。

# client-of = a client of { $node }
client-of = { $node }のクライアント

# why-missed = Why { $reader } did not see { $written }
why-missed = { $reader }に{ $written }が見えなかった理由

# how-lost = How { $written } was lost
how-lost = { $written }が失われた経緯

# no-order = No valid order of operations explains these responses
no-order = これらの応答を説明できる正しい操作順序はありません

# broken = Violated: { $promise }
broken = 違反：{ $promise }

# copied = { $entry } is in { $copies } of { $of } logs, on { $nodes }.
copied = { $entry }は{ $of }台中{ $copies }台（{ $nodes }）のログにあります。

# confirmed = { $client } receives OK.
confirmed = { $client }にOKが返ります。

# dropped = { $node } *discards* { $entry }.
dropped = { $node }が{ $entry }を*破棄*します。

# dropped-after = { $node } receives { $message } from { $from } and *discards* { $entry }.
dropped-after = { $node }が{ $from }から{ $message }を受信し、{ $entry }を*破棄*します。

# started-without = { $node } restarts without { $entry }.
started-without = { $node }が{ $entry }を失った状態で再起動します。

# reads = { $client } reads { $value } from { $node }.
reads = { $client }が{ $node }から{ $value }を読みます。

# finds-nothing = { $client } finds no value on { $node }.
finds-nothing = { $client }が{ $node }で読むと、値がありません。

# asks = { $client }: { $request }
asks = { $client }：{ $request }

# no-value = none
no-value = なし

# commits = { $node } reports that { $entries ->
#     [one] 1 entry is committed
#    *[other] { $entries } entries are committed
# }.
commits = { $node }が、エントリ{ $entries }件をコミット済みと報告します。

# evidence = { $evidence }.
evidence = { $evidence }。

# leads = { $node } is the leader in term { $term }.
leads = { $node }が任期{ $term }のリーダーです。

# leads-without = { $node } is the leader in term { $term } but does not have { $entry }.
leads-without = { $node }は任期{ $term }のリーダーですが、{ $entry }を持っていません。

# lead = { $nodes } are leaders in the same term, { $term }.
lead = { $nodes }が同じ任期{ $term }のリーダーです。

# lead-without = { $nodes } are leaders in the same term, { $term }, and the newest of them does not have { $entry }.
lead-without = { $nodes }が同じ任期{ $term }のリーダーで、最も新しいリーダーは{ $entry }を持っていません。

# lead-apart = { $count ->
#     [one] { $node } is the leader in term { $term } and { $others }.
#    *[other] { $node } is the leader in term { $term }, { $others }.
# }
lead-apart = リーダーは{ $node }（任期{ $term }）、{ $others }です。

# lead-apart-without = { $count ->
#     [one] { $node } is the leader in term { $term } and { $others }, but the newer leader does not have { $entry }.
#    *[other] { $node } is the leader in term { $term }, { $others }, but the newest leader does not have { $entry }.
# }
lead-apart-without = { $count ->
    [1] リーダーは{ $node }（任期{ $term }）、{ $others }ですが、新しいほうのリーダーは{ $entry }を持っていません。
   *[other] リーダーは{ $node }（任期{ $term }）、{ $others }ですが、最も新しいリーダーは{ $entry }を持っていません。
}

# other-leader = { $node } in term { $term }
other-leader = { $node }（任期{ $term }）

# go-to-drop = Go to the moment when { $node } discards it
go-to-drop = { $node }が破棄した時点へ

# go-to-leader = Go to the moment when { $node } becomes leader
go-to-leader = { $node }がリーダーになった時点へ

# go-to-break = Go to the moment of the violation
go-to-break = 違反した時点へ

# go-to-first = Go to the first moment
go-to-first = 最初の時点へ

# time = { $time } s
time = { $time }秒

# repeat = Run it again
repeat = 再実行

# save-test = Save as a test
save-test = テストとして保存

# repeating = Running the current version of your program several times with the same faults …
repeating = 現在のプログラムを、同じ障害のもとで数回実行しています…

# repeated = { $broken } of { $runs } runs failed.
repeated = { $runs }回中{ $broken }回失敗しました。

# shortest = Shortest failing run: { $steps }.
shortest = 失敗する最短の実行：{ $steps }。

# left-out = Faults that affected individual messages were left out.
left-out = 個々のメッセージに対する障害は除いています。

# no-answer = Glassraft is not responding.
no-answer = Glassraftが応答しません。

# not-possible = The run cannot be repeated: { $reason }
not-possible = この実行は再現できません：{ $reason }

# test-of-run = A saved run
test-of-run = 保存した実行

# test-of-promise = Violation of { $promise }
test-of-promise = { $promise }の違反
