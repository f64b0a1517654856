# Why a student's program has broken a promise.

# What the clients have seen, above the stage.
read-other = { $writer } wrote { $written } and heard OK. Later, { $reader } reads { $read }.
read-nothing = { $writer } wrote { $written } and heard OK. Later, { $reader } finds nothing.

# A client without a name.
client-of = a client of { $node }

# The title of the moments.
why-missed = Why { $reader } missed { $written }
how-lost = How { $written } was lost
no-order = No order explains these responses
broken = Broken: { $promise }

# What happened in a moment.
copied = { $entry } is on { $nodes }: { $copies } of { $of } logs.
confirmed = { $client } hears OK.
dropped = { $node } *drops* { $entry }.
dropped-after = { $node } hears { $message } from { $from }. { $node } *drops* { $entry }.
started-without = { $node } starts anew, without { $entry }.
reads = { $client } reads { $value } at { $node }.
finds-nothing = { $client } finds nothing at { $node }.
asks = { $client }: { $request }
# In place of the value that a read has not found.
no-value = none
commits = { $node } says that { $entries ->
    [one] 1 entry is committed
   *[other] { $entries } entries are committed
}.
evidence = { $evidence }.

# Who led then: one node, several in the same term, or each in its own.
leads = { $node } leads in term { $term }.
leads-without = { $node } leads in term { $term }, without { $entry }.
lead = { $nodes } lead in term { $term }.
lead-without = { $nodes } lead in term { $term }, without { $entry }.
lead-apart = { $count ->
    [one] { $node } leads in term { $term } and { $others }.
   *[other] { $node } leads in term { $term }, { $others }.
}
lead-apart-without = { $count ->
    [one] { $node } leads in term { $term } and { $others }, without { $entry }.
   *[other] { $node } leads in term { $term }, { $others }, without { $entry }.
}
other-leader = { $node } in term { $term }

# The button that goes to the moment that matters most, and its time.
go-to-drop = Go to the moment when { $node } drops it
go-to-leader = Go to the moment when { $node } becomes leader
go-to-break = Go to the moment that broke it
go-to-first = Go to the first moment
time = { $time } s

# The same faults once more.
repeat = Run it again
save-test = Save as a test
repeating = The same faults hit your program, as it is now, several times …
repeated = { $broken } of { $runs } runs failed.
shortest = The shortest: { $steps }.
left-out = What happened to single messages was left out.
no-answer = Glassraft does not answer.
not-possible = Not possible: { $reason }

# The title of the saved test.
test-of-run = A run
test-of-promise = { $promise } is broken
