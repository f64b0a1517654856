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
no-promise = Der Leser hat nie ein OK erhalten, also wurde keine Zusage gebrochen.

# current = That is the latest final value.
current = Das ist der neueste gültige Wert.

# majority = Only the side with { $nodes } can make cards final.
majority = Nur die Seite mit { $nodes } kann Karten für gültig erklären.

# deposed = { $node } returned with a later tenure and made { $leader } hand back the keys, which asking around first would have prevented.
deposed = { $node } kam mit späterer Amtszeit zurück und zwang { $leader }, den Schlüsselbund abzugeben, was vorheriges Herumfragen verhindert hätte.

# leads-all = { $leader } is still in charge, and reaches every librarian.
leads-all = { $leader } bleibt Leiter und erreicht alle Bibliothekare.

# repeated = { CAPITAL($entry) } is final, because it was requested again.
repeated = { CAPITAL($entry) } ist gültig, weil die Anfrage wiederholt wurde.

# vanished = { CAPITAL($entry) } is lost, because no librarian has its card.
vanished = { CAPITAL($entry) } ist verloren, weil kein Bibliothekar die Karte hat.

# sent-to-crashed = { CAPITAL($entry) } is lost: it was sent to { $node }, who is away, and no librarian has its card.
sent-to-crashed = { CAPITAL($entry) } ist verloren: Der Empfänger { $node } ist abwesend, und kein Bibliothekar hat die Karte.

# awaits-entry = { CAPITAL($entry) } is undecided until { $leader } makes a card of its own tenure final.
awaits-entry = { CAPITAL($entry) } bleibt offen, bis { $leader } eine Karte seiner eigenen Amtszeit für gültig erklärt.

# doomed = { CAPITAL($entry) } is undecided, but { $leader } lacks it, so its next final card would rule it out.
doomed = { CAPITAL($entry) } ist offen, fehlt aber bei { $leader } und wäre mit dessen nächster gültiger Karte verloren.

# awaits-quorum = { CAPITAL($entry) } is undecided: it is with { $nodes }, and survives if the next head librarian to make a card final has it.
awaits-quorum = { CAPITAL($entry) } ist offen: Die Karte liegt bei { $nodes } und bleibt, wenn der nächste Leiter, der eine Karte für gültig erklärt, sie hat.

# under-way = { CAPITAL($entry) } is undecided, because it may still reach a head librarian.
under-way = { CAPITAL($entry) } ist offen, weil die Anfrage noch einen Leiter erreichen kann.

# untold = Its reader cannot know that it succeeded.
untold = Der Leser kann von diesem Erfolg nichts wissen.

# minority = Without a majority, { $nodes } can win no election, although every election begins a new tenure.
minority = Ohne Mehrheit scheitert jede Wahl bei { $nodes }, doch mit jeder beginnt eine neue Amtszeit.

# unaware = { $node } still believes that it is the head librarian.
unaware = { $node } hält sich noch für den Leiter.

# client-waits = A reader is still waiting for an answer.
client-waits = Ein Leser wartet noch auf eine Antwort.
