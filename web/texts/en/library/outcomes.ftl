# The common outcomes in the library.

leads-now = { $leader } is now the head librarian.
gap = The library was without a working head librarian for { $time }.
leads-most = { $leader } is still in charge and can make cards final, because { SPELL($count) } of { SPELL($of) } librarians are a majority.
survived-one = The final card, { $entry }, survived.
survived-two = Both final cards survived.
survived-many = All { SPELL($count) } final cards survived.
survived-all = Every final card survived.
unreached = { $leader } cannot reach { $nodes }, but it still has a majority and can make cards final.
nothing-discarded = No card had to be thrown away.
too-few = With { $count } of { $of } librarians at work, no card can become final, because a majority needs { SPELL($missing) } more.
divided = No side has a majority, so no card can become final until a majority is connected again.
committed = { CAPITAL($entry) } is final, because a majority has stored it.
all-committed = { CAPITAL($entries) } are final, because a majority has stored them.
inherited = { CAPITAL($entry) } is final, because { $leader } had it when it was elected and then made a card of its own tenure final.
overruled = { CAPITAL($entry) } is lost, because a conflicting card became final instead.
discarded = { CAPITAL($entry) } is lost: it never became final, and { $nodes } threw it away.
no-promise = Its reader was never told OK, so no promise was broken.
current = That is the latest final value.
majority = Only the side with { $nodes } can make cards final.
