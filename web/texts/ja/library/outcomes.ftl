# leads-now = { $leader } is now the head librarian.
leads-now = 今は{ $leader }が館長です。

# gap = The library was without a working head librarian for { $time }.
gap = 働ける館長がいなかった時間は{ $time }です。

# leads-most = { $leader } is still in charge and can make cards final, because { SPELL($count) } of { SPELL($of) } librarians are a majority.
leads-most = { $of }人中{ $count }人は過半数なので、{ $leader }は引き続き館長としてカードを確定できます。

# survived-one = The final card, { $entry }, survived.
survived-one = 確定したカード（{ $entry }）は残りました。

# survived-two = Both final cards survived.
survived-two = 確定したカードは2枚とも残りました。

# survived-many = All { SPELL($count) } final cards survived.
survived-many = 確定したカード{ $count }枚はすべて残りました。

# survived-all = Every final card survived.
survived-all = 確定したカードはすべて残りました。

# unreached = { $leader } cannot reach { $nodes }, but it still has a majority and can make cards final.
unreached = { $leader }は{ $nodes }と連絡できませんが、まだ過半数がいるのでカードを確定できます。

# nothing-discarded = No card had to be thrown away.
nothing-discarded = 捨てたカードはありません。

# too-few = With { $count } of { $of } librarians at work, no card can become final, because a majority needs { SPELL($missing) } more.
too-few = 勤務中なのは{ $of }人中{ $count }人で、過半数にあと{ $missing }人足りないため、カードを確定できません。

# divided = No side has a majority, so no card can become final until a majority is connected again.
divided = どの側も過半数に満たないため、過半数が再びつながるまでカードを確定できません。

# committed = { CAPITAL($entry) } is final, because a majority has stored it.
committed = 過半数が引き出しにしまったので、{ $entry }は確定しました。

# all-committed = { CAPITAL($entries) } are final, because a majority has stored them.
all-committed = 過半数が引き出しにしまったので、{ $entries }は確定しました。

# inherited = { CAPITAL($entry) } is final, because { $leader } had it when it was elected and then made a card of its own tenure final.
inherited = { $leader }が当選時に持っていて、その後自分の期のカードを確定したので、{ $entry }も確定しました。

# overruled = { CAPITAL($entry) } is lost, because a conflicting card became final instead.
overruled = 食い違うカードが代わりに確定したので、{ $entry }は失われました。

# discarded = { CAPITAL($entry) } is lost: it never became final, and { $nodes } threw it away.
discarded = { $entry }は確定しないまま{ $nodes }が捨てたので、失われました。

# no-promise = Its reader was never told OK, so no promise was broken.
no-promise = 利用者にOKは返していないので、約束は破られていません。

# current = That is the latest final value.
current = これは確定した最新の値です。

# majority = Only the side with { $nodes } can make cards final.
majority = カードを確定できるのは{ $nodes }の側だけです。

# deposed = { $node } returned with a later tenure and made { $leader } hand back the keys, which asking around first would have prevented.
deposed = { $node }が後の期で復帰して{ $leader }に鍵を返させましたが、先に聞いて回っていれば防げました。

# leads-all = { $leader } is still in charge, and reaches every librarian.
leads-all = { $leader }は引き続き館長で、全員と連絡できます。

# repeated = { CAPITAL($entry) } is final, because it was requested again.
repeated = もう一度依頼されたので、{ $entry }は確定しました。

# vanished = { CAPITAL($entry) } is lost, because no librarian has its card.
vanished = 誰もそのカードを持っていないので、{ $entry }は失われました。

# sent-to-crashed = { CAPITAL($entry) } is lost: it was sent to { $node }, who is away, and no librarian has its card.
sent-to-crashed = 依頼先の{ $node }が不在で、誰もそのカードを持っていないので、{ $entry }は失われました。

# awaits-entry = { CAPITAL($entry) } is undecided until { $leader } makes a card of its own tenure final.
awaits-entry = { $leader }が自分の期のカードを確定するまで、{ $entry }は未確定です。

# doomed = { CAPITAL($entry) } is undecided, but { $leader } lacks it, so its next final card would rule it out.
doomed = { $entry }は未確定ですが、{ $leader }の手元にはないので、{ $leader }が次のカードを確定すると失われます。

# awaits-quorum = { CAPITAL($entry) } is undecided: it is with { $nodes }, and survives if the next head librarian to make a card final has it.
awaits-quorum = { $entry }は未確定です。{ $nodes }の手元にあり、次にカードを確定する館長が持っていれば残ります。

# under-way = { CAPITAL($entry) } is undecided, because it may still reach a head librarian.
under-way = まだ館長に届く可能性があるので、{ $entry }は未確定です。

# untold = Its reader cannot know that it succeeded.
untold = 利用者には、成功したことが分かりません。

# minority = Without a majority, { $nodes } can win no election, although every election begins a new tenure.
minority = 過半数に満たない{ $nodes }は選挙に勝てませんが、選挙のたびに新しい期が始まります。

# unaware = { $node } still believes that it is the head librarian.
unaware = { $node }はまだ自分が館長だと思っています。

# client-waits = A reader is still waiting for an answer.
client-waits = まだ返事を待っている利用者がいます。
