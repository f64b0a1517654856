# title = Glassraft: vote
title = Glassraft：投票

# connecting = Connecting…
connecting = 正在连接…

# joined = You're in. Watch the screen.
joined = 已加入，请看大屏幕。

# class-ended = The class has ended.
class-ended = 课堂已结束。

# class-full = Cannot join: the class is full ({ $phones } phones).
class-full = 无法加入：课堂已满（{ $phones } 部手机）。

# refused = Not connected: { $reason }.
refused = 未连接：{ $reason }。

# reconnecting = Connection lost. Reconnecting…
reconnecting = 连接已断开，正在重连…

# answer-kept = You're offline. Your answer will be sent when you reconnect.
answer-kept = 你已离线。重新连上后会发送你的答案。

# tap = Tap your answer
tap = 点选你的答案

# sending = Sending your answer…
sending = 正在发送答案…

# convince = Convince your neighbour, then vote again.
convince = 试着说服邻座，然后再投一次。

# answered = { $answered } of { $phones } answered.
answered = { $answered }/{ $phones } 人已作答。

# answered-again = { $answered } of { $phones } voted again.
answered-again = { $answered }/{ $phones } 人已重投。

# may-change = { $count } You can still change your answer.
may-change = { $count }你还可以修改答案。

# too-late = Voting closed before your answer arrived.
too-late = 你的答案送达时，投票已经结束了。

# closed = Voting has closed. Watch the screen.
closed = 投票已结束，请看大屏幕。

# yours = yours
yours = 你的选择

# first = 1st vote
first = 首轮

# then = 2nd vote
then = 次轮

# explore = Step through it yourself
explore = 自己一步步看

# run = The run
run = 本次运行

# back = Back to class
back = 返回课堂
