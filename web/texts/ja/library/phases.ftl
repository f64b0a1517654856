# request = { $leader } receives { $entry } from a reader and writes a card.
request = { $leader }が利用者から{ $entry }を受け取り、カードを書きます。

# copies = { $leader } sends copies of { $entry } to its assistants.
copies = { $leader }が{ $entry }の写しを司書たちに送ります。

# acknowledge = The assistants send a receipt for each copy.
acknowledge = 写しをしまった司書が受領書を送ります。

# success = With a majority, { $entry } is final, and the reader is told OK.
success = 過半数に達して{ $entry }が確定し、利用者にOKが返ります。

# catalogs = Each assistant that hears the news files { $entry } in its catalog.
catalogs = 知らせを聞いた司書から、{ $entry }を目録に綴じます。

# no-heartbeats = The head librarian has fallen silent.
no-heartbeats = 館長からの連絡が途絶えました。

# no-leader = The post of head librarian is vacant.
no-leader = 館長が空席です。

# random-wait = Each assistant waits for a random time before it applies for the post.
random-wait = 司書はそれぞれランダムな時間だけ待ってから立候補します。

# wait = Each assistant waits for a while before it applies for the post.
wait = 司書はそれぞれしばらく待ってから立候補します。

# refuse-for-log = { $voter } refuses { $candidate }, because its own cards are more up-to-date.
refuse-for-log = { $voter }は、自分のカードのほうが新しいので{ $candidate }を断ります。

# rival = { $node } also applies for tenure { $term }.
rival = { $node }も第{ $term }期に立候補します。

# cut-off = Most assistants no longer hear from the head librarian, so their patience is running out.
cut-off = 大半の司書には館長の連絡が届かなくなり、待ちきれなくなってきます。

# retries = Nobody has got the post, so the assistants apply for one tenure after another.
retries = 誰も館長になれなかったので、期を改めて立候補が続きます。

# stands-in-vain = { $node } cannot reach most of the others, so it applies for one tenure after another.
stands-in-vain = { $node }は過半数と連絡が取れないので、期を改めて立候補を繰り返します。

# series = Each further book comes as soon as the last is final, and takes the same course.
series = 続く本は、前の本が確定するとすぐに届き、同じ道をたどります。
