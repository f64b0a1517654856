# title = Table of logs
title = Tabelle der Logs

# heading = What can happen from here?
heading = Wie kann es weitergehen?

# edit = Edit the logs
edit = Logs bearbeiten

# back = Back to the table
back = Zurück zur Tabelle

# hint = Each digit is an entry's term. You can also paste a table.
hint = Jede Ziffer ist der Term eines Eintrags. Du kannst auch eine Tabelle einfügen.

# stale = The grid shows the last table that could be read.
stale = Das Raster zeigt die letzte lesbare Tabelle.

# examples = Examples
examples = Beispiele

# random = Random
random = Zufall

# undo = Undo
undo = Rückgängig

# add-node = Add a node
add-node = Neuer Knoten

# start = Start the cluster here
start = Cluster hier starten

# no-start = No cluster can start from impossible logs.
no-start = Mit unmöglichen Logs kann kein Cluster starten.

# variants = Variants
variants = Varianten

# no-op = A new leader appends a no-op entry
no-op = Ein neuer Leader hängt einen No-op-Eintrag an

# fast-back-up = The leader goes back by whole terms
fast-back-up = Der Leader geht um ganze Terms zurück

# append = Append an entry to the log of { $node }
append = Einen Eintrag an das Log von { $node } anhängen

# settings = Settings of { $node }
settings = Einstellungen von { $node }

# entry = Entry { $index } of term { $term } on { $node }
entry = Eintrag { $index } aus Term { $term } auf { $node }

# term = Term
term = Term

# delete = Delete
delete = Löschen

# leads = leader
leads = Leader

# down = down
down = aus

# unknown = unknown log
unknown = Log unbekannt

# nobody = nobody
nobody = niemand

# first-index = First index
first-index = Erster Index

# remove-node = Remove the node
remove-node = Knoten entfernen

# from-paper = Figure { $figure } of the Raft paper
from-paper = Abbildung { $figure } des Raft-Papers

# example-majority = A majority is not enough
example-majority = Eine Mehrheit genügt nicht

# example-longest = The longest log loses
example-longest = Das längste Log verliert

# example-two-leaders = Lost only after several elections
example-two-leaders = Erst nach mehreren Wahlen verloren

# example-impossible = Impossible logs
example-impossible = Unmögliche Logs

# example-unknown = Two logs are unknown
example-unknown = Zwei Logs sind unbekannt

# reach = Can Raft reach these logs?
reach = Können diese Logs in Raft entstehen?

# reached = { $elections ->
#     [0] Yes, without any election.
#     [one] Yes, with one election.
#    *[other] Yes, with { SPELL($elections) } elections.
# }
reached = { $elections ->
    [0] Ja, ganz ohne Wahl.
    [one] Ja, mit einer Wahl.
   *[other] Ja, mit { SPELL($elections) } Wahlen.
}

# unshown = { $count ->
#     [one] This history needs a leader in term { $terms }, which the table does not show.
#    *[other] This history needs leaders in terms { $terms }, which the table does not show.
# }
unshown = { $count ->
    [one] Dieser Ablauf braucht einen Leader in Term { $terms }, den die Tabelle nicht zeigt.
   *[other] Dieser Ablauf braucht Leader in den Terms { $terms }, die die Tabelle nicht zeigt.
}

# violated = No: { $property } (§{ $section }).
violated = Nein: { $property } (§{ $section }).

# assumed = Taken as given: { $facts }
assumed = Als gegeben gilt: { $facts }

# no-history = No history was found.
no-history = Es wurde kein Ablauf gefunden.

# possible = Raft *can* reach these logs.
possible = Diese Logs *können* in Raft entstehen.

# impossible = Raft can *never* reach these logs.
impossible = Diese Logs können in Raft *nie* entstehen.

# pointless = There is no answer for impossible logs.
pointless = Für unmögliche Logs gibt es keine Antwort.

# leaders = Who can become leader?
leaders = Wer kann Leader werden?

# winners = { $nodes }.
winners = { $nodes }.

# no-winner = Nobody.
no-winner = Niemand.

# perhaps-winners = For { $nodes }, it may depend on the unknown logs.
perhaps-winners = Bei { $nodes } kann es von den unbekannten Logs abhängen.

# verdict = { $verdict ->
#     [yes] yes
#     [no] no
#    *[unknown] perhaps
# }
verdict = { $verdict ->
    [yes] ja
    [no] nein
   *[unknown] vielleicht
}

# voters = { $nodes } would vote for it
voters = würde von { $nodes } gewählt

# few-voters = only { $nodes } would vote for it
few-voters = würde nur von { $nodes } gewählt

# no-voters = nobody else would vote for it
no-voters = würde von niemandem sonst gewählt

# open-voters = it may depend on the unknown logs
open-voters = hängt vielleicht von den unbekannten Logs ab

# can-win = { $verdict ->
#     [yes] { $node } *can* become leader.
#     [no] { $node } *cannot* become leader.
#    *[unknown] Whether { $node } can become leader may depend on the unknown logs.
# }
can-win = { $verdict ->
    [yes] { $node } *kann* Leader werden.
    [no] { $node } kann *nicht* Leader werden.
   *[unknown] Ob { $node } Leader werden kann, hängt vielleicht von den unbekannten Logs ab.
}

# longest-loses = { $node } has the longest log, and yet it *cannot* become leader.
longest-loses = { $node } hat das längste Log und kann trotzdem *nicht* Leader werden.

# survival = What is certain to survive if all nodes restart?
survival = Was bleibt sicher erhalten, wenn alle Knoten neu starten?

# safe = { $count ->
#     [0] None of these entries.
#     [one] Entry { $first }.
#     [2] Entries { $first } and { $last }.
#    *[other] Entries { $first } to { $last }.
# }
safe = { $count ->
    [0] Keiner dieser Einträge.
    [one] Eintrag { $first }.
   *[other] Die Einträge { $first } bis { $last }.
}

# none-known = No entry is known to be certain.
none-known = Von keinem Eintrag ist bekannt, dass er sicher ist.

# fate = { $fate ->
#     [certain] certain to survive
#     [doomed] must go
#     [depends] depends on the next leaders
#    *[unknown] undecided
# }
fate = { $fate ->
    [certain] bleibt sicher erhalten
    [doomed] muss weichen
    [depends] hängt von den nächsten Leadern ab
   *[unknown] offen
}

# ask-entry = Click any entry to ask about it.
ask-entry = Klick auf einen Eintrag, um nach ihm zu fragen.

# loss = Can entry { $index } of term { $term } be lost?
loss = Kann Eintrag { $index } aus Term { $term } verloren gehen?

# loss-answer = { $fate ->
#     [certain] No, every future leader has it.
#     [doomed] Yes, it can never be committed.
#     [depends] Yes, depending on the next leaders.
#    *[unknown] Undecided, since some logs are unknown.
# }
loss-answer = { $fate ->
    [certain] Nein, jeder künftige Leader hat ihn.
    [doomed] Ja, er kann nie committet werden.
    [depends] Ja, je nachdem, wer Leader wird.
   *[unknown] Das ist offen, da nicht alle Logs bekannt sind.
}

# entry-fate = { $fate ->
#     [certain] *Entry { $index } of term { $term }* is certain to survive.
#     [doomed] *Entry { $index } of term { $term }* can never be committed.
#     [depends] *Entry { $index } of term { $term }* can survive or be lost, depending on the next leaders.
#    *[unknown] The fate of *entry { $index } of term { $term }* is undecided, since some logs are unknown.
# }
entry-fate = { $fate ->
    [certain] *Eintrag { $index } aus Term { $term }* bleibt sicher erhalten.
    [doomed] *Eintrag { $index } aus Term { $term }* kann nie committet werden.
    [depends] *Eintrag { $index } aus Term { $term }* kann erhalten bleiben oder verloren gehen, je nachdem, wer Leader wird.
   *[unknown] Was aus *Eintrag { $index } aus Term { $term }* wird, ist offen, da nicht alle Logs bekannt sind.
}

# majority-loses = *Entry { $index } of term { $term }* is on { SPELL($holders) } of { SPELL($nodes) } nodes, and it can still be lost.
majority-loses = *Eintrag { $index } aus Term { $term }* liegt auf { SPELL($holders) } von { SPELL($nodes) } Knoten und kann trotzdem verloren gehen.

# repair = How does { $leader } repair the other logs?
repair = Wie repariert { $leader } die anderen Logs?

# probes = Each pair is the prevLogIndex and prevLogTerm of a request.
probes = Jedes Paar nennt prevLogIndex und prevLogTerm einer Anfrage.

# repaired = { $count ->
#     [0] { $node } accepts { $accepted } and ends with { $log }.
#    *[other] { $node } refuses { $refused }, accepts { $accepted } and ends with { $log }.
# }
repaired = { $count ->
    [0] { $node } nimmt { $accepted } an und hat am Ende { $log }.
   *[other] { $node } lehnt { $refused } ab, nimmt { $accepted } an und hat am Ende { $log }.
}

# backs-up = Its nextIndex goes { $plain }, or { $fast } with the fast back-up.
backs-up = Sein nextIndex verläuft { $plain }, mit dem schnellen Rücksprung { $fast }.

# show-how = Show how
show-how = Ablauf zeigen

# show-loss = Show the loss
show-loss = Verlust zeigen

# show-survival = Show it surviving
show-survival = Erhalt zeigen

# how-reached = How these logs can arise
how-reached = Wie diese Logs entstehen können

# how-elected = How { $node } can become leader
how-elected = Wie { $node } Leader werden kann

# how-lost = How entry { $index } of term { $term } can be lost
how-lost = Wie Eintrag { $index } aus Term { $term } verloren gehen kann

# how-kept = How entry { $index } of term { $term } survives
how-kept = Wie Eintrag { $index } aus Term { $term } erhalten bleibt

# play = Play it on the nodes
play = Auf den Knoten abspielen

# elected = { $count ->
#     [0] { $leader } wins term { $term } with its own vote.
#     [one] { $leader } wins term { $term } with the vote of { $voters }.
#    *[other] { $leader } wins term { $term } with the votes of { $voters }.
# }
elected = { $count ->
    [0] { $leader } gewinnt Term { $term } mit seiner eigenen Stimme.
    [one] { $leader } gewinnt Term { $term } mit der Stimme von { $voters }.
   *[other] { $leader } gewinnt Term { $term } mit den Stimmen von { $voters }.
}

# appends = { $count ->
#     [one] { $leader } appends an entry.
#    *[other] { $leader } appends { SPELL($count) } entries.
# }
appends = { $count ->
    [one] { $leader } hängt einen Eintrag an.
   *[other] { $leader } hängt { SPELL($count) } Einträge an.
}

# replicates = The leader's log reaches { $nodes }.
replicates = Das Log des Leaders erreicht { $nodes }.

# replicates-part = Only a part of the leader's log reaches { $nodes }.
replicates-part = Vom Log des Leaders kommt nur ein Teil bei { $nodes } an.

# lost = No log has the entry any more.
lost = Kein Log enthält den Eintrag mehr.

# kept = Every log now has the entry.
kept = Jetzt enthält jedes Log den Eintrag.

# restarts = This begins with a restart of { $nodes }.
restarts = Am Anfang steht ein Neustart von { $nodes }.

# round = Term { $term }
round = Term { $term }

# cover = Cover the answers
cover = Antworten verdecken

# reveal = Reveal
reveal = Aufdecken

# reveal-all = Reveal all answers
reveal-all = Alle Antworten aufdecken

# ask-class = Ask the class
ask-class = Den Kurs fragen

# vote-headline = Each row is the log of a node, and each number is the term of an entry.
vote-headline = Jede Zeile ist das Log eines Knotens, und jede Zahl ist der Term eines Eintrags.

# yes = Yes
yes = Ja

# no = No
no = Nein

# not-length = Voters compare the terms of the last entries first, and the lengths only if those are equal.
not-length = Wähler vergleichen zuerst die Terms der letzten Einträge und nur bei Gleichstand die Längen.

# not-best = A candidate's log must be at least as up-to-date as those of a majority, not of all nodes.
not-best = Das Log eines Kandidaten muss mindestens so aktuell sein wie die Logs einer Mehrheit, nicht aller Knoten.

# not-majority = An entry on a majority is not safe as long as a node without it can win an election.
not-majority = Ein Eintrag auf einer Mehrheit ist nicht sicher, solange ein Knoten ohne ihn eine Wahl gewinnen kann.

# not-everywhere = An entry can be safe although some nodes lack it.
not-everywhere = Ein Eintrag kann sicher sein, obwohl er manchen Knoten fehlt.

# why-safe = An entry is certain to survive if every future leader must have it.
why-safe = Ein Eintrag bleibt sicher erhalten, wenn jeder künftige Leader ihn haben muss.

# commit = What may { $leader } commit with these replicas?
commit = Was darf { $leader } mit diesen Replikaten committen?

# backs-up-alike = Its nextIndex goes { $plain }, even with the fast back-up.
backs-up-alike = Sein nextIndex geht { $plain }, auch mit schnellem Zurückgehen.

# one-entry = One entry per AppendEntries
one-entry = Ein Eintrag pro AppendEntries

# manual = Nodes act only when told to
manual = Knoten handeln nur auf Befehl

# reached-exactly = Yes, and the nodes have played a history that ends in this table.
reached-exactly = Ja, und die Knoten haben einen Verlauf gespielt, der in dieser Tabelle endet.

# ranking = Whose log is more up-to-date?
ranking = Wessen Log ist aktueller?

# why = Why?
why = Warum?

# acknowledgements = Whose acknowledgements count?
acknowledgements = Wessen Bestätigungen zählen?

# applications = What may be applied next?
applications = Was darf als Nächstes angewendet werden?

# commit-known = What may { $leader } commit with this matchIndex?
commit-known = Was darf { $leader } mit diesem matchIndex committen?

# majority = { $votes } of { $members }
majority = { $votes } von { $members }

# majorities = votes: { $counts }
majorities = Stimmen: { $counts }

# outside = not a member of { $members }
outside = kein Mitglied von { $members }

# candidate = candidate
candidate = Kandidat

# initial-member = initial member
initial-member = anfangs Mitglied

# snapshot = snapshot
snapshot = Snapshot

# configuration = Configuration
configuration = Konfiguration

# configured = entry { $index } is { $members }
configured = Eintrag { $index } ist { $members }

# open-fate = The fate of this entry is undecided.
open-fate = Das Schicksal dieses Eintrags ist offen.

# example-joint = Two majorities
example-joint = Zwei Mehrheiten

# example-snapshot = The needed entries are compacted
example-snapshot = Die nötigen Einträge sind kompaktiert

# example-match = What the leader knows
example-match = Was der Leader weiß

# more = More
more = Mehr

# own-configuration = Each node counts by the latest configuration in its own log. A joint one needs a majority of the old members and of the new ones, and a node that has never been a member does not stand.
own-configuration = Jeder Knoten zählt nach der letzten Konfiguration in seinem eigenen Log. Eine gemeinsame braucht eine Mehrheit der alten und der neuen Mitglieder, und wer nie Mitglied war, kandidiert nicht.
