# title = Glassraft: vote
title = Glassraft：投票

# connecting = Connecting…
connecting = 接続中…

# joined = You're in. Watch the screen.
joined = 参加しました。スクリーンをご覧ください。

# class-ended = The class has ended.
class-ended = 授業は終了しました。

# class-full = Cannot join: the class is full ({ $phones } phones).
class-full = 満員（{ $phones }台）のため参加できません。

# refused = Not connected: { $reason }.
refused = 未接続：{ $reason }。

# reconnecting = Connection lost. Reconnecting…
reconnecting = 接続が切れました。再接続中…

# answer-kept = You're offline. Your answer will be sent when you reconnect.
answer-kept = オフラインです。回答は再接続したときに送信されます。

# tap = Tap your answer
tap = 答えをタップ

# sending = Sending your answer…
sending = 回答を送信中…

# convince = Convince your neighbour, then vote again.
convince = 隣の人を説得してから、もう一度投票しましょう。

# answered = { $answered } of { $phones } answered.
answered = { $phones }人中{ $answered }人が回答しました。

# answered-again = { $answered } of { $phones } voted again.
answered-again = { $phones }人中{ $answered }人が再投票しました。

# may-change = { $count } You can still change your answer.
may-change = { $count }回答はまだ変更できます。

# too-late = Voting closed before your answer arrived.
too-late = 回答が届く前に投票が締め切られました。

# closed = Voting has closed. Watch the screen.
closed = 投票は締め切られました。スクリーンをご覧ください。

# yours = yours
yours = 選択中

# first = 1st vote
first = 1回目

# then = 2nd vote
then = 2回目

# explore = Step through it yourself
explore = 自分で1つずつ進める

# run = The run
run = 実行

# back = Back to class
back = 授業に戻る
