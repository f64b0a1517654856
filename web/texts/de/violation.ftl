# read-other = The write of { $written } by { $writer } was acknowledged, yet { $reader } later read { $read }.
read-other = Der Write von { $written } ({ $writer }) wurde bestätigt, doch { $reader } las später { $read }.

# read-nothing = The write of { $written } by { $writer } was acknowledged, yet { $reader } later found no value.
read-nothing = Der Write von { $written } ({ $writer }) wurde bestätigt, doch { $reader } fand später keinen Wert.

# client-of = a client of { $node }
client-of = Client bei { $node }

# why-missed = Why { $reader } did not see { $written }
why-missed = Warum { $reader } { $written } nicht sah

# how-lost = How { $written } was lost
how-lost = Wie { $written } verloren ging

# no-order = No valid order of operations explains these responses
no-order = Keine gültige Reihenfolge der Operationen erklärt diese Antworten

# broken = Violated: { $promise }
broken = Verletzt: { $promise }

# copied = { $entry } is in { $copies } of { $of } logs, on { $nodes }.
copied = { $copies } von { $of } Logs enthalten { $entry }, und zwar auf { $nodes }.

# confirmed = { $client } receives OK.
confirmed = { $client } erhält OK.

# dropped = { $node } *discards* { $entry }.
dropped = { $node } *verwirft* { $entry }.

# dropped-after = { $node } receives { $message } from { $from } and *discards* { $entry }.
dropped-after = { $node } empfängt von { $from } { $message } und *verwirft* { $entry }.

# started-without = { $node } restarts without { $entry }.
started-without = { $node } startet ohne { $entry } neu.

# reads = { $client } reads { $value } from { $node }.
reads = { $client } liest { $value } von { $node }.

# finds-nothing = { $client } finds no value on { $node }.
finds-nothing = { $client } findet auf { $node } keinen Wert.

# asks = { $client }: { $request }
asks = { $client }: { $request }

# no-value = none
no-value = nichts

# commits = { $node } reports that { $entries ->
#     [one] 1 entry is committed
#    *[other] { $entries } entries are committed
# }.
commits = { $entries ->
    [one] { $node } meldet, dass 1 Eintrag committet ist.
   *[other] { $node } meldet, dass { $entries } Einträge committet sind.
}

# evidence = { $evidence }.
evidence = { $evidence }.

# leads = { $node } is the leader in term { $term }.
leads = { $node } ist Leader in Term { $term }.

# leads-without = { $node } is the leader in term { $term } but does not have { $entry }.
leads-without = { $node } ist Leader in Term { $term }, hat aber { $entry } nicht.

# lead = { $nodes } are leaders in the same term, { $term }.
lead = { $nodes } sind Leader im selben Term { $term }.

# lead-without = { $nodes } are leaders in the same term, { $term }, and the newest of them does not have { $entry }.
lead-without = { $nodes } sind Leader im selben Term { $term }, und der neueste von ihnen hat { $entry } nicht.

# lead-apart = { $count ->
#     [one] { $node } is the leader in term { $term } and { $others }.
#    *[other] { $node } is the leader in term { $term }, { $others }.
# }
lead-apart = { $count ->
    [one] { $node } ist Leader in Term { $term } und { $others }.
   *[other] { $node } ist Leader in Term { $term }, { $others }.
}

# lead-apart-without = { $count ->
#     [one] { $node } is the leader in term { $term } and { $others }, but the newer leader does not have { $entry }.
#    *[other] { $node } is the leader in term { $term }, { $others }, but the newest leader does not have { $entry }.
# }
lead-apart-without = { $count ->
    [one] { $node } ist Leader in Term { $term } und { $others }, doch der neuere Leader hat { $entry } nicht.
   *[other] { $node } ist Leader in Term { $term }, { $others }, doch der neueste Leader hat { $entry } nicht.
}

# other-leader = { $node } in term { $term }
other-leader = { $node } in Term { $term }

# go-to-drop = Go to the moment when { $node } discards it
go-to-drop = Zum Moment, in dem { $node } es verwirft

# go-to-leader = Go to the moment when { $node } becomes leader
go-to-leader = Zum Moment, in dem { $node } Leader wird

# go-to-break = Go to the moment of the violation
go-to-break = Zum Moment der Verletzung

# go-to-first = Go to the first moment
go-to-first = Zum ersten Moment

# time = { $time } s
time = { $time } s

# repeat = Run it again
repeat = Wiederholen

# save-test = Save as a test
save-test = Als Test speichern

# repeating = Running the current version of your program several times with the same faults …
repeating = Die aktuelle Version deines Programms läuft mehrmals mit denselben Störungen …

# repeated = { $broken } of { $runs } runs failed.
repeated = Gescheitert: { $broken } von { $runs } Läufen.

# shortest = Shortest failing run: { $steps }.
shortest = Kürzester gescheiterter Lauf: { $steps }.

# left-out = Faults that affected individual messages were left out.
left-out = Störungen, die einzelne Nachrichten betrafen, wurden weggelassen.

# no-answer = Glassraft is not responding.
no-answer = Glassraft antwortet nicht.

# not-possible = The run cannot be repeated: { $reason }
not-possible = Der Lauf lässt sich nicht wiederholen: { $reason }

# test-of-run = A saved run
test-of-run = Ein gespeicherter Lauf

# test-of-promise = Violation of { $promise }
test-of-promise = Verletzung von { $promise }
