# leads-now = { $leader } is now the head librarian.
leads-now = { $leader } 现在是馆长。

# gap = The library was without a working head librarian for { $time }.
gap = 图书馆有 { $time }没有能履职的馆长。

# leads-most = { $leader } is still in charge and can make cards final, because { SPELL($count) } of { SPELL($of) } librarians are a majority.
leads-most = { $of } 位馆员中的 { $count } 位已构成多数，{ $leader } 仍是馆长，可以让卡片生效。

# survived-one = The final card, { $entry }, survived.
survived-one = 已生效的卡片（{ $entry }）得以保留。

# survived-two = Both final cards survived.
survived-two = 两张已生效的卡片都得以保留。

# survived-many = All { SPELL($count) } final cards survived.
survived-many = { $count } 张已生效的卡片全部得以保留。

# survived-all = Every final card survived.
survived-all = 已生效的卡片全部得以保留。

# unreached = { $leader } cannot reach { $nodes }, but it still has a majority and can make cards final.
unreached = { $leader } 联系不上 { $nodes }，但仍有多数支持，可以让卡片生效。

# nothing-discarded = No card had to be thrown away.
nothing-discarded = 没有卡片被扔掉。

# too-few = With { $count } of { $of } librarians at work, no card can become final, because a majority needs { SPELL($missing) } more.
too-few = { $of } 位馆员中有 { $count } 位在岗，距多数还差 { $missing } 位，卡片无法生效。

# divided = No side has a majority, so no card can become final until a majority is connected again.
divided = 哪一方都不占多数，在多数馆员恢复联系之前，卡片无法生效。

# committed = { CAPITAL($entry) } is final, because a majority has stored it.
committed = 多数馆员已收好，因此 { $entry } 已生效。

# all-committed = { CAPITAL($entries) } are final, because a majority has stored them.
all-committed = 多数馆员已收好，因此 { $entries } 都已生效。

# inherited = { CAPITAL($entry) } is final, because { $leader } had it when it was elected and then made a card of its own tenure final.
inherited = { $leader } 当选时持有它，随后又让本届的卡片生效，因此 { $entry } 已生效。

# overruled = { CAPITAL($entry) } is lost, because a conflicting card became final instead.
overruled = 与之冲突的卡片生效了，因此 { $entry } 已丢失。

# discarded = { CAPITAL($entry) } is lost: it never became final, and { $nodes } threw it away.
discarded = { $entry } 已丢失：它从未生效，被 { $nodes } 扔掉了。

# no-promise = Its reader was never told OK, so no promise was broken.
no-promise = 读者从未收到 OK，所以没有违背承诺。

# current = That is the latest final value.
current = 这是最新生效的值。

# majority = Only the side with { $nodes } can make cards final.
majority = 只有 { $nodes } 所在的一方能让卡片生效。

# deposed = { $node } returned with a later tenure and made { $leader } hand back the keys, which asking around first would have prevented.
deposed = { $node } 带着更晚的一届回来，迫使 { $leader } 交还钥匙，而事先探探口风本可避免这一点。

# leads-all = { $leader } is still in charge, and reaches every librarian.
leads-all = { $leader } 仍是馆长，能联系上每位馆员。

# repeated = { CAPITAL($entry) } is final, because it was requested again.
repeated = 读者再次提出了请求，因此 { $entry } 已生效。

# vanished = { CAPITAL($entry) } is lost, because no librarian has its card.
vanished = { $entry } 已丢失，因为没有哪位馆员有它的卡片。

# sent-to-crashed = { CAPITAL($entry) } is lost: it was sent to { $node }, who is away, and no librarian has its card.
sent-to-crashed = { $entry } 已丢失：它被送往不在岗的 { $node }，而且没有哪位馆员有它的卡片。

# awaits-entry = { CAPITAL($entry) } is undecided until { $leader } makes a card of its own tenure final.
awaits-entry = 在 { $leader } 让本届的卡片生效之前，{ $entry } 尚无定论。

# doomed = { CAPITAL($entry) } is undecided, but { $leader } lacks it, so its next final card would rule it out.
doomed = { $entry } 尚无定论，但 { $leader } 没有它，所以 { $leader } 的下一张卡片一生效，它就会被排除。

# awaits-quorum = { CAPITAL($entry) } is undecided: it is with { $nodes }, and survives if the next head librarian to make a card final has it.
awaits-quorum = { $entry } 尚无定论：它在 { $nodes } 手里，若下一位让卡片生效的馆长持有它，就能保留。

# under-way = { CAPITAL($entry) } is undecided, because it may still reach a head librarian.
under-way = { $entry } 尚无定论，因为它仍可能送到某位馆长手里。

# untold = Its reader cannot know that it succeeded.
untold = 读者无从得知请求已成功。

# minority = Without a majority, { $nodes } can win no election, although every election begins a new tenure.
minority = { $nodes } 不占多数，无法赢得选举，但每次选举都会开始新的一届。

# unaware = { $node } still believes that it is the head librarian.
unaware = { $node } 仍以为自己是馆长。

# client-waits = A reader is still waiting for an answer.
client-waits = 还有一位读者在等待答复。
