# undo = Undo { $what }
undo = { $what }を元に戻す

# redo = Redo { $what }
redo = { $what }をやり直す

# nothing = Nothing to undo
nothing = 元に戻す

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
    [crash] クラッシュ
    [restart] 再起動
    [pause] 一時停止
    [write] 書き込み
    [read] 読み取り
    [delete] 削除
    [request] リクエスト
    [partition] 分断
    [cut] 切断
    [heal] 復旧
    [message] メッセージ障害
    [election] 選挙
    [setting] 設定
    [members] メンバー変更
    [question] 質問
   *[other] 直前の操作
}

# undo-key = Ctrl-Z
undo-key = Ctrl+Z

# redo-key = Ctrl-Y
redo-key = Ctrl+Y

# help = undo / redo
help = 元に戻す / やり直す

# other-ending = The other ending:
other-ending = もう一つの結末：
