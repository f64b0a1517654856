# name = Raft, as in the paper
name = Raft wie im Paper

# about = Figure 2, without etcd's extensions
about = Abbildung 2, ohne etcds Erweiterungen

# loaded = The nodes start with the logs of the table.
loaded = Die Knoten starten mit den Logs aus der Tabelle.

# handed = { $node } is handed a hand-made { $name } in { $from }'s name.
handed = { $node } erhält im Namen von { $from } eine selbst erstellte Nachricht ({ $name }).

# propose = { $count ->
#     [one] { $node } is asked to append an entry to its log.
#    *[other] { $node } is asked to append { $count } entries to its log.
# }
propose = { $count ->
    [one] { $node } soll einen Eintrag an sein Log anhängen.
   *[other] { $node } soll { $count } Einträge an sein Log anhängen.
}

# replicate = { $node } is asked to send AppendEntries to { $to }.
replicate = { $node } soll ein AppendEntries an { $to } senden.

# hold-next = The next message from { $node } to { $to } will be held until it is released.
hold-next = Die nächste Nachricht von { $node } an { $to } wird festgehalten, bis sie freigegeben wird.

# defers = From now on, { $node } puts off one of its duties.
defers = Von nun an schiebt { $node } eine seiner Pflichten auf.

# defers-nothing = { $node } no longer puts off any of its duties.
defers-nothing = { $node } schiebt keine seiner Pflichten mehr auf.

# set-no-op = { $is-on ->
#     [yes] From now on, a new leader appends a no-op entry.
#    *[no] From now on, a new leader does not append a no-op entry.
# }
set-no-op = { $is-on ->
    [yes] Ab jetzt hängt ein neuer Leader einen No-op-Eintrag an.
   *[no] Ab jetzt hängt ein neuer Leader keinen No-op-Eintrag an.
}

# set-fast-back-up = { $is-on ->
#     [yes] From now on, a leader can back up by a whole term after a rejection.
#    *[no] From now on, a leader goes back by one entry after a rejection.
# }
set-fast-back-up = { $is-on ->
    [yes] Ab jetzt kann ein Leader nach einer Ablehnung um einen ganzen Term zurückgehen.
   *[no] Ab jetzt geht ein Leader nach einer Ablehnung um einen Eintrag zurück.
}

# set-max-entries = { $count ->
#     [0] From now on, an AppendEntries can carry any number of entries.
#     [one] From now on, an AppendEntries carries at most one entry.
#    *[other] From now on, an AppendEntries carries at most { $count } entries.
# }
set-max-entries = { $count ->
    [0] Ab jetzt kann ein AppendEntries beliebig viele Einträge enthalten.
    [one] Ab jetzt enthält ein AppendEntries höchstens einen Eintrag.
   *[other] Ab jetzt enthält ein AppendEntries höchstens { $count } Einträge.
}

# set-timers = { $is-on ->
#     [yes] The election timers are running.
#    *[no] The election timers are stopped, so a node starts an election only when it is told to.
# }
set-timers = { $is-on ->
    [yes] Die Election-Timer laufen.
   *[no] Die Election-Timer sind angehalten, daher beginnt ein Knoten eine Wahl nur auf Anweisung.
}

# set-sending = { $is-on ->
#     [yes] A leader now sends AppendEntries by itself.
#    *[no] A leader now sends AppendEntries only when it is told to.
# }
set-sending = { $is-on ->
    [yes] Ein Leader sendet AppendEntries jetzt von selbst.
   *[no] Ein Leader sendet AppendEntries jetzt nur auf Anweisung.
}

# with-rejection = a rejection
with-rejection = eine Ablehnung

# would-lose-committed = { $node } stops because the AppendEntries would delete entries that it has committed.
would-lose-committed = { $node } stoppt, weil das AppendEntries Einträge löschen würde, die er committet hat.

# beyond = Beyond Figure 2
beyond = Über Abbildung 2 hinaus

# note-conflict = With the fast back-up, the rejection also tells the leader how far to back up.
note-conflict = Beim schnellen Rücksprung sagt die Ablehnung dem Leader auch, wie weit er zurückgehen muss.

# note-past-end = { $from }'s log is too short, so the fast back-up moves nextIndex just past its end (XLen).
note-past-end = Das Log von { $from } ist zu kurz, daher setzt der schnelle Rücksprung nextIndex direkt hinter dessen Ende (XLen).

# note-past-term = { $node } also has entries from term { $term } (XTerm), so the fast back-up moves nextIndex just past the last of them.
note-past-term = Auch { $node } hat Einträge aus Term { $term } (XTerm), daher setzt der schnelle Rücksprung nextIndex direkt hinter den letzten davon.

# note-before-term = { $node } has no entry from term { $term } (XTerm), so the fast back-up moves nextIndex to where that term begins in { $from }'s log (XIndex).
note-before-term = { $node } hat keinen Eintrag aus Term { $term } (XTerm), daher setzt der schnelle Rücksprung nextIndex auf den Beginn dieses Terms im Log von { $from } (XIndex).

# note-duplicate = A client has repeated a request. The node can tell from its serial number, and does not execute it again (§8).
note-duplicate = Ein Client hat eine Anfrage wiederholt. Der Knoten erkennt das an ihrer Seriennummer und führt sie nicht erneut aus (§8).

# settings = Variants of Raft
settings = Varianten von Raft

# no-op = No-op entry
no-op = No-op-Eintrag

# no-op-hint = whether a new leader appends a no-op entry
no-op-hint = ob ein neuer Leader einen No-op-Eintrag anhängt

# fast-back-up = Fast back-up
fast-back-up = Schneller Rücksprung

# fast-back-up-hint = whether a leader can skip a whole term after a rejection
fast-back-up-hint = ob ein Leader nach einer Ablehnung einen ganzen Term überspringen kann

# max-entries = Entries per message
max-entries = Einträge pro Nachricht

# max-entries-hint = a number, such as 1, or unlimited
max-entries-hint = eine Zahl wie 1 oder unlimited

# manual = Manual mode
manual = Handbetrieb

# manual-hint = whether nodes start elections and send AppendEntries only when they are told to
manual-hint = ob Knoten nur auf Anweisung Wahlen beginnen und AppendEntries senden

# manual-mode = In manual mode, nodes start elections and send AppendEntries only when they are told to.
manual-mode = Im Handbetrieb beginnen Knoten Wahlen und senden AppendEntries nur auf Anweisung.

# leave-manual-mode = Let them run
leave-manual-mode = Laufen lassen

# hand = Make a message…
hand = Nachricht erstellen …

# hand-to-node = Hand it a message…
hand-to-node = Nachricht übergeben …

# hand-title = Hand-made message
hand-title = Eigene Nachricht

# message = message
message = Nachricht

# from = from
from = von

# to = to
to = an

# entries = entries (terms)
entries = entries (Terms)

# deliver = Deliver
deliver = Zustellen

# time-out = Let { $node } time out
time-out = Timeout bei { $node } auslösen

# not-a-number = { $field } must be a whole number, such as 3.
not-a-number = { $field } muss eine ganze Zahl sein, etwa 3.

# not-terms = Give the term of each entry, such as 2 2 3, or leave the field empty.
not-terms = Gib den Term jedes Eintrags an, etwa 2 2 3, oder lass das Feld leer.
