# How a student's program came to violate a guarantee.

# What the clients observed. This is the headline of the cluster view.
read-other = The write of { $written } by { $writer } was acknowledged, yet { $reader } later read { $read }.
read-nothing = The write of { $written } by { $writer } was acknowledged, yet { $reader } later found no value.

# A client without a name.
client-of = a client of { $node }

# The heading of the list of moments.
why-missed = Why { $reader } did not see { $written }
how-lost = How { $written } was lost
no-order = No valid order of operations explains these responses
broken = Violated: { $promise }

# What happened at each moment.
copied = { $entry } is in { $copies } of { $of } logs, on { $nodes }.
confirmed = { $client } receives OK.
dropped = { $node } *discards* { $entry }.
dropped-after = { $node } receives { $message } from { $from } and *discards* { $entry }.
started-without = { $node } restarts without { $entry }.
reads = { $client } reads { $value } from { $node }.
finds-nothing = { $client } finds no value on { $node }.
asks = { $client }: { $request }
# In place of the value that a read has not found.
no-value = none
commits = { $node } reports that { $entries ->
    [one] 1 entry is committed
   *[other] { $entries } entries are committed
}.
evidence = { $evidence }.

# Who was leader at that moment: one node, several in the same term, or several in different terms.
leads = { $node } is the leader in term { $term }.
leads-without = { $node } is the leader in term { $term } but does not have { $entry }.
lead = { $nodes } are leaders in the same term, { $term }.
lead-without = { $nodes } are leaders in the same term, { $term }, and the newest of them does not have { $entry }.
lead-apart = { $count ->
    [one] { $node } is the leader in term { $term } and { $others }.
   *[other] { $node } is the leader in term { $term }, { $others }.
}
lead-apart-without = { $count ->
    [one] { $node } is the leader in term { $term } and { $others }, but the newer leader does not have { $entry }.
   *[other] { $node } is the leader in term { $term }, { $others }, but the newest leader does not have { $entry }.
}
other-leader = { $node } in term { $term }

# The button that goes to the moment that matters most, and its time.
go-to-drop = Go to the moment when { $node } discards it
go-to-leader = Go to the moment when { $node } becomes leader
go-to-break = Go to the moment of the violation
go-to-first = Go to the first moment
time = { $time } s

# Repeating the run with the same faults.
repeat = Run it again
save-test = Save as a test
repeating = Running the current version of your program several times with the same faults …
repeated = { $broken } of { $runs } runs failed.
shortest = Shortest failing run: { $steps }.
left-out = Faults that affected individual messages were left out.
no-answer = Glassraft is not responding.
not-possible = The run cannot be repeated: { $reason }

# The title of the saved test.
test-of-run = A saved run
test-of-promise = Violation of { $promise }
