# writes = { $down ->
#     [yes] A client asks { $node } to write { $value }, but { $node } is down.
#    *[no] A client asks { $node } to write { $value }.
# }
writes = { $down ->
    [yes] クライアントが{ $node }に{ $value }の書き込みを要求しますが、{ $node }はダウン中です。
   *[no] クライアントが{ $node }に{ $value }の書き込みを要求します。
}

# reads = { $down ->
#     [yes] A client asks { $node } to read { $key }, but { $node } is down.
#    *[no] A client asks { $node } to read { $key }.
# }
reads = { $down ->
    [yes] クライアントが{ $node }に{ $key }の読み取りを要求しますが、{ $node }はダウン中です。
   *[no] クライアントが{ $node }に{ $key }の読み取りを要求します。
}

# deletes = { $down ->
#     [yes] A client asks { $node } to delete { $key }, but { $node } is down.
#    *[no] A client asks { $node } to delete { $key }.
# }
deletes = { $down ->
    [yes] クライアントが{ $node }に{ $key }の削除を要求しますが、{ $node }はダウン中です。
   *[no] クライアントが{ $node }に{ $key }の削除を要求します。
}

# asks = { $down ->
#     [yes] A client sends { $node } a request ({ $command }), but { $node } is down.
#    *[no] A client sends { $node } a request ({ $command }).
# }
asks = { $down ->
    [yes] クライアントが{ $node }に要求（{ $command }）を送りますが、{ $node }はダウン中です。
   *[no] クライアントが{ $node }に要求（{ $command }）を送ります。
}

# finds = The client at { $node } reads { $value }.
finds = { $node }のクライアントに{ $value }が返ります。

# finds-nothing = The client at { $node } is told that the key does not exist.
finds-nothing = { $node }のクライアントに、キーが存在しないという応答が返ります。

# hears = The client at { $node } receives OK.
hears = { $node }のクライアントにOKが返ります。

# hears-success = The client at { $node } receives SUCCESS: the transaction's condition held.
hears-success = トランザクションの条件が成立し、{ $node }のクライアントにSUCCESSが返ります。

# hears-failure = The client at { $node } receives FAILURE: the transaction's condition did not hold.
hears-failure = トランザクションの条件が成立せず、{ $node }のクライアントにFAILUREが返ります。

# failed = The request to { $node } failed: { $error }.
failed = { $node }への要求が失敗しました：{ $error }。

# gives-up = The client at { $node } gets no answer, so the outcome is unknown: the request may take effect anyway.
gives-up = { $node }のクライアントは応答なしに終わります。結果は不明で、要求は反映されるかもしれません。

# node-gives-up = { $node } has no answer for its client: { $error }. The request may take effect anyway.
node-gives-up = { $node }のクライアントは応答なしに終わります：{ $error }。それでも要求は反映されるかもしれません。

# lease-expired = Lease { $lease } has expired, so { $node } proposes revoking it.
lease-expired = リース{ $lease }が失効したため、{ $node }が取り消しを提案します。

# keeps-alive = A client keeps lease { $lease } alive by renewing it regularly through { $node }.
keeps-alive = クライアントが{ $node }経由で定期的に更新し、リース{ $lease }を維持します。

# watches = A client starts watching { $key } on { $node }.
watches = クライアントが{ $node }で{ $key }のウォッチを始めます。

# watches-from = A client watches { $key } on { $node }, starting from revision { $revision }.
watches-from = クライアントが{ $node }で{ $key }をリビジョン{ $revision }からウォッチします。

# queues = The client at { $node } waits its turn for { $lock } by watching the client ahead of it.
queues = { $node }のクライアントが、1つ前のクライアントをウォッチして{ $lock }の順番を待ちます。

# sees-changes = { $changes ->
#     [one] { $node } sends 1 change to a watcher, up to revision { $revision }.
#    *[other] { $node } sends { GROUPED($changes) } changes to a watcher, up to revision { $revision }.
# }
sees-changes = { $node }がリビジョン{ $revision }までの変更{ GROUPED($changes) }件をウォッチャーに送ります。

# stream-broke = A client's stream to { $node } has broken, so the client will reconnect.
stream-broke = { $node }へのストリームが切れたため、クライアントは再接続します。

# stream-ended = A client's stream to { $node } has ended: { $error }.
stream-ended = クライアントから{ $node }へのストリームが終了しました：{ $error }。

# left-unreachable = A client could not reach { $node }.
left-unreachable = クライアントは{ $node }に接続できませんでした。

# left-learner = { $node } has refused a client, because it is only a learner.
left-learner = { $node }はラーナーなので、クライアントを拒否しました。

# left-after-error = { $node } could not serve a client.
left-after-error = { $node }はクライアントの要求を処理できませんでした。

# moves-request = The client moves to { $node } and sends its request there.
moves-request = クライアントは{ $node }に移り、そこへ要求を送ります。

# moves-watch = The client moves to { $node }, where its watch continues.
moves-watch = クライアントは{ $node }に移り、そこでウォッチを続けます。

# moves-lease = The client moves to { $node } to renew its lease there.
moves-lease = クライアントは{ $node }に移り、そこでリースを更新します。

# no-answer = The client at { $node } gets no answer in time.
no-answer = { $node }のクライアントは時間内に応答を得られません。

# hears-members = The client at { $node } receives the list of members.
hears-members = { $node }のクライアントがメンバーの一覧を受け取ります。
