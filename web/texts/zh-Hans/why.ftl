# title = Why?
title = 为什么？

# key = why?
key = 为什么？

# help = ask why, about the shown moment
help = 就当前显示的时刻问为什么

# hint = You can also click an entry, a value, a vote, the client or the timeline.
hint = 也可以点击条目、值、选票、客户端或时间线来提问。

# to-cause = Show when
to-cause = 跳到那一刻

# close = Close the answer
close = 关闭回答

# node-reason = { $node }: { $reason }.
node-reason = { $node }：{ $reason }。
