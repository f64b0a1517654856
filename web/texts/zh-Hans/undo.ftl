# undo = Undo { $what }
undo = 撤销{ $what }

# redo = Redo { $what }
redo = 重做{ $what }

# nothing = Nothing to undo
nothing = 没有可撤销的操作

# what = { $kind ->
#     [crash] the crash
#     [restart] the restart
#     [pause] the pause
#     [write] the write
#     [read] the read
#     [delete] the deletion
#     [request] the request
#     [partition] the partition
#     [cut] the cut
#     [heal] the healing
#     [message] the message fault
#     [election] the election
#     [setting] the setting
#     [members] the member change
#     [question] the question
#    *[other] the last action
# }
what = { $kind ->
    [crash] 崩溃
    [restart] 重启
    [pause] 暂停
    [write] 写入
    [read] 读取
    [delete] 删除
    [request] 请求
    [partition] 分区
    [cut] 切断
    [heal] 恢复
    [message] 消息故障
    [election] 选举
    [setting] 设置
    [members] 成员变更
    [question] 问题
   *[other] 上一步操作
}

# undo-key = Ctrl-Z
undo-key = Ctrl+Z

# redo-key = Ctrl-Y
redo-key = Ctrl+Y

# help = undo / redo
help = 撤销 / 重做

# other-ending = The other ending:
other-ending = 另一种结局：
