# writes = { $down ->
#     [yes] A client asks { $node } to write { $value }, but { $node } is down.
#    *[no] A client asks { $node } to write { $value }.
# }
writes = { $down ->
    [yes] 客户端请求 { $node } 写入 { $value }，但 { $node } 已宕机。
   *[no] 客户端请求 { $node } 写入 { $value }。
}

# reads = { $down ->
#     [yes] A client asks { $node } to read { $key }, but { $node } is down.
#    *[no] A client asks { $node } to read { $key }.
# }
reads = { $down ->
    [yes] 客户端请求 { $node } 读取 { $key }，但 { $node } 已宕机。
   *[no] 客户端请求 { $node } 读取 { $key }。
}

# deletes = { $down ->
#     [yes] A client asks { $node } to delete { $key }, but { $node } is down.
#    *[no] A client asks { $node } to delete { $key }.
# }
deletes = { $down ->
    [yes] 客户端请求 { $node } 删除 { $key }，但 { $node } 已宕机。
   *[no] 客户端请求 { $node } 删除 { $key }。
}

# asks = { $down ->
#     [yes] A client sends { $node } a request ({ $command }), but { $node } is down.
#    *[no] A client sends { $node } a request ({ $command }).
# }
asks = { $down ->
    [yes] 客户端向 { $node } 发送请求（{ $command }），但 { $node } 已宕机。
   *[no] 客户端向 { $node } 发送请求（{ $command }）。
}

# finds = The client at { $node } reads { $value }.
finds = { $node } 的客户端读到 { $value }。

# finds-nothing = The client at { $node } is told that the key does not exist.
finds-nothing = { $node } 的客户端得知该键不存在。

# hears = The client at { $node } receives OK.
hears = { $node } 的客户端收到 OK。

# hears-success = The client at { $node } receives SUCCESS: the transaction's condition held.
hears-success = { $node } 的客户端收到 SUCCESS：事务的条件成立。

# hears-failure = The client at { $node } receives FAILURE: the transaction's condition did not hold.
hears-failure = { $node } 的客户端收到 FAILURE：事务的条件不成立。

# failed = The request to { $node } failed: { $error }.
failed = 发往 { $node } 的请求失败：{ $error }。

# gives-up = The client at { $node } gets no answer, so the outcome is unknown: the request may take effect anyway.
gives-up = { $node } 的客户端没有得到答复，因此结果未知：请求仍有可能生效。

# node-gives-up = { $node } has no answer for its client: { $error }. The request may take effect anyway.
node-gives-up = { $node } 没有答复可给客户端：{ $error }。请求仍有可能生效。

# lease-expired = Lease { $lease } has expired, so { $node } proposes revoking it.
lease-expired = 租约 { $lease } 已过期，于是 { $node } 提议撤销它。

# keeps-alive = A client keeps lease { $lease } alive by renewing it regularly through { $node }.
keeps-alive = 客户端通过 { $node } 定期续约，使租约 { $lease } 保持有效。

# watches = A client starts watching { $key } on { $node }.
watches = 客户端开始在 { $node } 上监听 { $key }。

# watches-from = A client watches { $key } on { $node }, starting from revision { $revision }.
watches-from = 客户端在 { $node } 上从修订号 { $revision } 开始监听 { $key }。

# queues = The client at { $node } waits its turn for { $lock } by watching the client ahead of it.
queues = { $node } 的客户端监听排在前面的客户端，排队等待 { $lock }。

# sees-changes = { $changes ->
#     [one] { $node } sends 1 change to a watcher, up to revision { $revision }.
#    *[other] { $node } sends { GROUPED($changes) } changes to a watcher, up to revision { $revision }.
# }
sees-changes = { $node } 向监听者发送 { GROUPED($changes) } 项变更，直到修订号 { $revision }。

# stream-broke = A client's stream to { $node } has broken, so the client will reconnect.
stream-broke = 客户端到 { $node } 的流已中断，客户端将重新连接。

# stream-ended = A client's stream to { $node } has ended: { $error }.
stream-ended = 客户端到 { $node } 的流已结束：{ $error }。

# left-unreachable = A client could not reach { $node }.
left-unreachable = 客户端无法连接到 { $node }。

# left-learner = { $node } has refused a client, because it is only a learner.
left-learner = { $node } 只是学习者，因此拒绝了客户端。

# left-after-error = { $node } could not serve a client.
left-after-error = { $node } 未能处理客户端的请求。

# moves-request = The client moves to { $node } and sends its request there.
moves-request = 客户端转到 { $node }，并向它发送请求。

# moves-watch = The client moves to { $node }, where its watch continues.
moves-watch = 客户端转到 { $node }，在那里继续监听。

# moves-lease = The client moves to { $node } to renew its lease there.
moves-lease = 客户端转到 { $node }，在那里续约。

# no-answer = The client at { $node } gets no answer in time.
no-answer = { $node } 的客户端没有及时得到答复。

# hears-members = The client at { $node } receives the list of members.
hears-members = { $node } 上的客户端收到了成员列表。
