# title = Why?
title = なぜ？

# key = why?
key = なぜ？

# help = ask why, about the shown moment
help = 表示中の時点について理由を尋ねる

# hint = You can also click an entry, a value, a vote, the client or the timeline.
hint = エントリ、値、票、クライアント、タイムラインをクリックして尋ねることもできます。

# to-cause = Show when
to-cause = その時点へ

# close = Close the answer
close = 答えを閉じる

# node-reason = { $node }: { $reason }.
node-reason = { $node }：{ $reason }。
