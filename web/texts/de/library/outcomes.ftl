# leads-now = { $leader } is now the head librarian.
leads-now = { $leader } ist jetzt der Leiter.

# gap = The library was without a working head librarian for { $time }.
gap = Die Bibliothek war { $time } lang ohne arbeitsfähigen Leiter.

# leads-most = { $leader } is still in charge and can make cards final, because { SPELL($count) } of { SPELL($of) } librarians are a majority.
leads-most = { $leader } bleibt Leiter und kann Karten für gültig erklären, denn { $count } von { $of } sind eine Mehrheit.

# survived-one = The final card, { $entry }, survived.
survived-one = Was gültig war, ist erhalten: { $entry }.

# survived-two = Both final cards survived.
survived-two = Beide gültigen Karten sind erhalten.

# survived-many = All { SPELL($count) } final cards survived.
survived-many = Alle { SPELL($count) } gültigen Karten sind erhalten.

# survived-all = Every final card survived.
survived-all = Alle gültigen Karten sind erhalten.

# unreached = { $leader } cannot reach { $nodes }, but it still has a majority and can make cards final.
unreached = { $leader } erreicht { $nodes } nicht, hat aber eine Mehrheit und kann Karten für gültig erklären.

# nothing-discarded = No card had to be thrown away.
nothing-discarded = Keine Karte musste weggeworfen werden.

# too-few = With { $count } of { $of } librarians at work, no card can become final, because a majority needs { SPELL($missing) } more.
too-few = Mit { $count } von { $of } Bibliothekaren im Dienst wird keine Karte gültig, denn eine Mehrheit braucht { $missing } mehr.

# divided = No side has a majority, so no card can become final until a majority is connected again.
divided = Keine Seite hat die Mehrheit, also wird keine Karte gültig, bis wieder eine Mehrheit verbunden ist.

# committed = { CAPITAL($entry) } is final, because a majority has stored it.
committed = { CAPITAL($entry) } ist gültig, weil eine Mehrheit die Karte abgelegt hat.

# all-committed = { CAPITAL($entries) } are final, because a majority has stored them.
all-committed = { CAPITAL($entries) } sind gültig, weil eine Mehrheit sie abgelegt hat.

# inherited = { CAPITAL($entry) } is final, because { $leader } had it when it was elected and then made a card of its own tenure final.
inherited = { CAPITAL($entry) } ist gültig, weil { $leader } die Karte bei seiner Wahl hatte und dann eine aus seiner Amtszeit für gültig erklärte.

# overruled = { CAPITAL($entry) } is lost, because a conflicting card became final instead.
overruled = { CAPITAL($entry) } ist verloren, weil stattdessen eine widersprechende Karte gültig wurde.

# discarded = { CAPITAL($entry) } is lost: it never became final, and { $nodes } threw it away.
discarded = { CAPITAL($entry) } ist verloren: Die Karte war nie gültig und wurde von { $nodes } weggeworfen.

# no-promise = Its reader was never told OK, so no promise was broken.
no-promise = Der Leser hat nie ein OK gehört, also wurde keine Zusage gebrochen.

# current = That is the latest final value.
current = Das ist der neueste gültige Wert.

# majority = Only the side with { $nodes } can make cards final.
majority = Nur die Seite mit { $nodes } kann Karten für gültig erklären.
