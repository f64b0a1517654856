# request = { $leader } receives { $entry } from a reader and writes a card.
request = { $leader } 从读者那里收到{ $entry }，写下一张卡片。

# copies = { $leader } sends copies of { $entry } to its assistants.
copies = { $leader } 把{ $entry }的抄件发给助理们。

# acknowledge = The assistants send a receipt for each copy.
acknowledge = 助理们收好抄件后发出回执。

# success = With a majority, { $entry } is final, and the reader is told OK.
success = 达到多数后，{ $entry }生效，读者得到 OK。

# catalogs = Each assistant that hears the news files { $entry } in its catalog.
catalogs = 得到消息的助理把{ $entry }编入目录。

# no-heartbeats = The head librarian has fallen silent.
no-heartbeats = 馆长没有消息了。

# no-leader = The post of head librarian is vacant.
no-leader = 馆长一职空缺。

# random-wait = Each assistant waits for a random time before it applies for the post.
random-wait = 每位助理各等待一段随机的时间，再竞聘。

# wait = Each assistant waits for a while before it applies for the post.
wait = 每位助理各等待一会儿，再竞聘。

# refuse-for-log = { $voter } refuses { $candidate }, because its own cards are more up-to-date.
refuse-for-log = { $voter } 的卡片更新，因此回绝 { $candidate }。

# rival = { $node } also applies for tenure { $term }.
rival = { $node } 也竞聘第 { $term } 届馆长。

# cut-off = Most assistants no longer hear from the head librarian, so their patience is running out.
cut-off = 大多数助理再也收不到馆长的消息，耐心正在耗尽。

# retries = Nobody has got the post, so the assistants apply for one tenure after another.
retries = 没有人当选，于是助理们一届接一届地竞聘。

# stands-in-vain = { $node } cannot reach most of the others, so it applies for one tenure after another.
stands-in-vain = { $node } 联系不到大多数助理，于是一届接一届地竞聘。

# series = Each further book comes as soon as the last is final, and takes the same course.
series = 之后的每本书都在上一本生效后立即送来，过程相同。
