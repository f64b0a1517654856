# asked = A reader hands it to { $nodes }
asked = 利用者が{ $nodes }に渡す

# forwarded = { $node } passes it to the head librarian
forwarded = { $node }が館長に回す

# appended = { $nodes } writes { $entry } on card { $index }
appended = { $nodes }が{ $entry }をカード{ $index }に記入

# acknowledged = { $count ->
#     [one] { $nodes } sends a receipt
#    *[other] { $nodes } send receipts
# }
acknowledged = { $nodes }が受領書を送る

# decided = { $nodes }'s receipt makes a majority, so it is final
decided = { $nodes }の受領書で過半数に達し、確定

# decided-by-disk = { $nodes }'s own drawer completes a majority, so it is final
decided-by-disk = { $nodes }自身の引き出しで過半数に達し、確定

# committed = { $nodes } declares it final
committed = { $nodes }が確定を宣言

# committed-with = { $nodes } declares it final with a card of tenure { $term }
committed-with = { $nodes }が第{ $term }期のカードとともに確定

# applied = { $count ->
#     [one] { $nodes } files it
#    *[other] { $nodes } file it
# }
applied = { $nodes }が綴じる

# applied-and-responded = { $nodes } files it and answers the reader
applied-and-responded = { $nodes }が綴じて利用者に答える

# learned = { $count ->
#     [one] { $nodes } learns that it is final and files it
#    *[other] { $nodes } learn that it is final and file it
# }
learned = { $nodes }が確定を知って綴じる

# responded = The reader receives an answer
responded = 利用者が返事を受け取る

# failed = The reader's request ends in an error
failed = 利用者の依頼がエラーに終わる

# succeeded-with = { $nodes } takes over, and has the card
succeeded-with = カードを持つ{ $nodes }が引き継ぐ

# succeeded-without = { $nodes } takes over without the card
succeeded-without = カードを持たない{ $nodes }が引き継ぐ

# retried = { $nodes } writes the reader's second attempt on card { $index }
retried = { $nodes }が利用者の再依頼をカード{ $index }に記入

# superseded = { $nodes } declares a conflicting card final, so this one is lost
superseded = { $nodes }が食い違うカードを確定し、このカードは失われる

# stood-for = { $nodes } applies for tenure { $term }
stood-for = { $nodes }が第{ $term }期に立候補

# won = { $nodes } becomes head librarian
won = { $nodes }が館長に就任

# split = The vote for tenure { $term } is split
split = 第{ $term }期は票割れ

# asked-to-read = A reader asks { $nodes }
asked-to-read = 利用者が{ $nodes }に尋ねる

# asked-for-index = { $nodes } asks { $leader } which cards are final
asked-for-index = { $nodes }が{ $leader }にどこまで確定か尋ねる

# awaited-commit = { $nodes } first needs a final card of its own tenure
awaited-commit = { $nodes }はまず今期のカードの確定を待つ

# confirmed = The head librarian is confirmed by { $nodes }
confirmed = { $nodes }が館長を承認

# granted-index = { $nodes } says that card { $index } is final
granted-index = { $nodes }がカード{ $index }は確定と答える

# had-index = { $nodes } has filed card { $index }
had-index = { $nodes }はカード{ $index }を綴じ終えている

# awaited-index = { $nodes } waits to file card { $index }
awaited-index = { $nodes }はカード{ $index }を綴じるまで待つ

# found = The reader is told: { $value }
found = 利用者への答え：{ $value }

# found-stale = The reader is told: { $value }, which is out of date
found-stale = 利用者への答え：{ $value }（古い情報）

# restarted = { $nodes } returns with its cards up to number { $index }
restarted = { $nodes }がカード{ $index }までを持って復帰

# started-empty = { $nodes } starts without any cards
started-empty = { $nodes }がカードなしで始める

# lagged = Its catalog lags, because it does not know what is final
lagged = どこまで確定か分からず、目録が遅れている

# rejected = { $nodes } has no matching card { $index }
rejected = { $nodes }には一致するカード{ $index }がない

# backed-up = { $nodes } goes back to card { $index }
backed-up = { $nodes }がカード{ $index }まで戻る

# truncated = { $nodes } throws away its cards from number { $index } on
truncated = { $nodes }がカード{ $index }以降を捨てる

# applied-up-to = { $nodes } files its cards up to number { $index }
applied-up-to = { $nodes }がカード{ $index }まで綴じる

# caught-up = { $nodes } has caught up with the head librarian
caught-up = { $nodes }が館長に追いついた

# ahead-response = A head librarian writes a card, or the request fails
ahead-response = 館長がカードを書くか、依頼が失敗する

# ahead-storing = The assistants store it
ahead-storing = 司書たちがしまう

# ahead-majority = A majority sends receipts
ahead-majority = 過半数が受領書を送る

# ahead-fate = A later head librarian declares it final or replaces it
ahead-fate = 後の館長が確定するか差し替える

# ahead-applying = The head librarian files it
ahead-applying = 館長が綴じる

# ahead-learning = The assistants learn that it is final
ahead-learning = 司書たちが確定を知る

# ahead-timeout = An assistant applies for the post
ahead-timeout = 司書が立候補する

# ahead-votes = An applicant wins if a majority votes for it
ahead-votes = 過半数の支持を得た候補者が当選する

# ahead-confirmation = A majority confirms the head librarian
ahead-confirmation = 過半数が館長を承認する

# ahead-result = The reader receives a value or an error
ahead-result = 利用者が値かエラーを受け取る

# ahead-contact = A head librarian makes contact
ahead-contact = 館長から連絡が来る

# ahead-catching-up = The assistant files all final cards
ahead-catching-up = 司書が確定したカードをすべて綴じる

# unanswered = The reader gets no answer
unanswered = 利用者は応答なしで終了
