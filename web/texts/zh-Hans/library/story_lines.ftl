# asked = A reader hands it to { $nodes }
asked = 读者把它交给 { $nodes }

# forwarded = { $node } passes it to the head librarian
forwarded = { $node } 把它转交馆长

# appended = { $nodes } writes { $entry } on card { $index }
appended = { $nodes } 把 { $entry } 记为卡片 { $index }

# acknowledged = { $count ->
#     [one] { $nodes } sends a receipt
#    *[other] { $nodes } send receipts
# }
acknowledged = { $nodes } 发出回执

# decided = { $nodes }'s receipt makes a majority, so it is final
decided = { $nodes } 的回执凑成多数，卡片生效

# decided-by-disk = { $nodes }'s own drawer completes a majority, so it is final
decided-by-disk = { $nodes } 自己的抽屉凑成多数，卡片生效

# committed = { $nodes } declares it final
committed = { $nodes } 宣布它生效

# committed-with = { $nodes } declares it final with a card of tenure { $term }
committed-with = { $nodes } 宣布它随第 { $term } 届的卡片一并生效

# applied = { $count ->
#     [one] { $nodes } files it
#    *[other] { $nodes } file it
# }
applied = { $nodes } 把它编入目录

# applied-and-responded = { $nodes } files it and answers the reader
applied-and-responded = { $nodes } 把它编入目录并答复读者

# learned = { $count ->
#     [one] { $nodes } learns that it is final and files it
#    *[other] { $nodes } learn that it is final and file it
# }
learned = { $nodes } 得知它已生效，编入目录

# responded = The reader receives an answer
responded = 读者收到答复

# failed = The reader's request ends in an error
failed = 读者的请求以出错告终

# succeeded-with = { $nodes } takes over, and has the card
succeeded-with = { $nodes } 接任，且有这张卡片

# succeeded-without = { $nodes } takes over without the card
succeeded-without = { $nodes } 接任，但没有这张卡片

# retried = { $nodes } writes the reader's second attempt on card { $index }
retried = { $nodes } 把读者的重试记为卡片 { $index }

# superseded = { $nodes } declares a conflicting card final, so this one is lost
superseded = { $nodes } 宣布冲突的卡片生效，这张因此丢失

# stood-for = { $nodes } applies for tenure { $term }
stood-for = { $nodes } 竞聘第 { $term } 届馆长

# won = { $nodes } becomes head librarian
won = { $nodes } 成为馆长

# split = The vote for tenure { $term } is split
split = 第 { $term } 届的选票被瓜分

# asked-to-read = A reader asks { $nodes }
asked-to-read = 读者询问 { $nodes }

# asked-for-index = { $nodes } asks { $leader } which cards are final
asked-for-index = { $nodes } 问 { $leader } 哪些卡片已生效

# awaited-commit = { $nodes } first needs a final card of its own tenure
awaited-commit = { $nodes } 先要有一张本届的卡片生效

# confirmed = The head librarian is confirmed by { $nodes }
confirmed = 馆长得到 { $nodes } 的确认

# granted-index = { $nodes } says that card { $index } is final
granted-index = { $nodes } 说卡片 { $index } 已生效

# had-index = { $nodes } has filed card { $index }
had-index = { $nodes } 已把卡片 { $index } 编入目录

# awaited-index = { $nodes } waits to file card { $index }
awaited-index = { $nodes } 等待把卡片 { $index } 编入目录

# found = The reader is told: { $value }
found = 读者得知：{ $value }

# found-stale = The reader is told: { $value }, which is out of date
found-stale = 读者得知：{ $value }，但已过时

# restarted = { $nodes } returns with its cards up to number { $index }
restarted = { $nodes } 带着截至 { $index } 号的卡片回来

# started-empty = { $nodes } starts without any cards
started-empty = { $nodes } 开始时没有任何卡片

# lagged = Its catalog lags, because it does not know what is final
lagged = 不知道哪些已生效，所以目录落后

# rejected = { $nodes } has no matching card { $index }
rejected = { $nodes } 没有对得上的卡片 { $index }

# backed-up = { $nodes } goes back to card { $index }
backed-up = { $nodes } 回退到卡片 { $index }

# truncated = { $nodes } throws away its cards from number { $index } on
truncated = { $nodes } 扔掉从 { $index } 号起的卡片

# applied-up-to = { $nodes } files its cards up to number { $index }
applied-up-to = { $nodes } 把截至 { $index } 号的卡片编入目录

# caught-up = { $nodes } has caught up with the head librarian
caught-up = { $nodes } 已追上馆长

# ahead-response = A head librarian writes a card, or the request fails
ahead-response = 馆长写下卡片，或请求失败

# ahead-storing = The assistants store it
ahead-storing = 助理们把它收好

# ahead-majority = A majority sends receipts
ahead-majority = 多数馆员发出回执

# ahead-fate = A later head librarian declares it final or replaces it
ahead-fate = 后任馆长宣布它生效或将它替换

# ahead-applying = The head librarian files it
ahead-applying = 馆长把它编入目录

# ahead-learning = The assistants learn that it is final
ahead-learning = 助理们得知它已生效

# ahead-timeout = An assistant applies for the post
ahead-timeout = 一位助理竞聘馆长

# ahead-votes = An applicant wins if a majority votes for it
ahead-votes = 获多数支持的竞聘者胜出

# ahead-confirmation = A majority confirms the head librarian
ahead-confirmation = 多数馆员确认馆长

# ahead-result = The reader receives a value or an error
ahead-result = 读者收到值或错误

# ahead-contact = A head librarian makes contact
ahead-contact = 馆长前来联系

# ahead-catching-up = The assistant files all final cards
ahead-catching-up = 助理把生效的卡片都编入目录

# unanswered = The reader gets no answer
unanswered = 读者没有得到答复
