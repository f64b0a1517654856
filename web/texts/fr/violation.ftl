# read-other = The write of { $written } by { $writer } was acknowledged, yet { $reader } later read { $read }.
read-other = L’écriture de { $written } par { $writer } a été confirmée, et pourtant { $reader } a ensuite lu { $read }.

# read-nothing = The write of { $written } by { $writer } was acknowledged, yet { $reader } later found no value.
read-nothing = L’écriture de { $written } par { $writer } a été confirmée, et pourtant { $reader } n’a ensuite trouvé aucune valeur.

# client-of = a client of { $node }
client-of = un client de { $node }

# why-missed = Why { $reader } did not see { $written }
why-missed = Pourquoi { $reader } n’a pas vu { $written }

# how-lost = How { $written } was lost
how-lost = La perte de { $written }

# no-order = No valid order of operations explains these responses
no-order = Aucun ordre valide des opérations n’explique ces réponses

# broken = Violated: { $promise }
broken = Propriété violée : { $promise }

# copied = { $entry } is in { $copies } of { $of } logs, on { $nodes }.
copied = { $entry } figure dans { $copies } des { $of } journaux, sur { $nodes }.

# confirmed = { $client } receives OK.
confirmed = { $client } reçoit OK.

# dropped = { $node } *discards* { $entry }.
dropped = { $node } *supprime* { $entry }.

# dropped-after = { $node } receives { $message } from { $from } and *discards* { $entry }.
dropped-after = { $node } reçoit { $message } de { $from } et *supprime* { $entry }.

# started-without = { $node } restarts without { $entry }.
started-without = { $node } redémarre sans { $entry }.

# reads = { $client } reads { $value } from { $node }.
reads = { $client } lit { $value } sur { $node }.

# finds-nothing = { $client } finds no value on { $node }.
finds-nothing = { $client } ne trouve aucune valeur sur { $node }.

# asks = { $client }: { $request }
asks = { $client } : { $request }

# no-value = none
no-value = rien

# commits = { $node } reports that { $entries ->
#     [one] 1 entry is committed
#    *[other] { $entries } entries are committed
# }.
commits = { $node } annonce { $entries ->
    [one] { $entries } entrée validée
   *[other] { $entries } entrées validées
}.

# evidence = { $evidence }.
evidence = { $evidence }.

# leads = { $node } is the leader in term { $term }.
leads = { $node } est le leader du mandat { $term }.

# leads-without = { $node } is the leader in term { $term } but does not have { $entry }.
leads-without = { $node } est le leader du mandat { $term }, mais n’a pas { $entry }.

# lead = { $nodes } are leaders in the same term, { $term }.
lead = { $nodes } sont leaders du même mandat, le { $term }.

# lead-without = { $nodes } are leaders in the same term, { $term }, and the newest of them does not have { $entry }.
lead-without = { $nodes } sont leaders du même mandat, le { $term }, et le plus récent n’a pas { $entry }.

# lead-apart = { $count ->
#     [one] { $node } is the leader in term { $term } and { $others }.
#    *[other] { $node } is the leader in term { $term }, { $others }.
# }
lead-apart = { $count ->
    [one] { $node } est leader au mandat { $term } et { $others }.
   *[other] { $node } est leader au mandat { $term }, { $others }.
}

# lead-apart-without = { $count ->
#     [one] { $node } is the leader in term { $term } and { $others }, but the newer leader does not have { $entry }.
#    *[other] { $node } is the leader in term { $term }, { $others }, but the newest leader does not have { $entry }.
# }
lead-apart-without = { $count ->
    [one] { $node } est leader au mandat { $term } et { $others }, mais le plus récent des deux n’a pas { $entry }.
   *[other] { $node } est leader au mandat { $term }, { $others }, mais le leader le plus récent n’a pas { $entry }.
}

# other-leader = { $node } in term { $term }
other-leader = { $node } au mandat { $term }

# go-to-drop = Go to the moment when { $node } discards it
go-to-drop = Aller au moment où { $node } la supprime

# go-to-leader = Go to the moment when { $node } becomes leader
go-to-leader = Aller au moment où { $node } devient leader

# go-to-break = Go to the moment of the violation
go-to-break = Aller au moment de la violation

# go-to-first = Go to the first moment
go-to-first = Aller au premier moment

# time = { $time } s
time = { $time } s

# repeat = Run it again
repeat = Relancer

# save-test = Save as a test
save-test = En faire un test

# repeating = Running the current version of your program several times with the same faults …
repeating = La version actuelle de votre programme s’exécute plusieurs fois avec les mêmes incidents…

# repeated = { $broken } of { $runs } runs failed.
repeated = Échecs : { $broken } sur { $runs }.

# shortest = Shortest failing run: { $steps }.
shortest = Plus courte exécution en échec : { $steps }.

# left-out = Faults that affected individual messages were left out.
left-out = Les incidents qui touchaient des messages individuels ont été omis.

# no-answer = Glassraft is not responding.
no-answer = Glassraft ne répond pas.

# not-possible = The run cannot be repeated: { $reason }
not-possible = Impossible de répéter l’exécution : { $reason }

# test-of-run = A saved run
test-of-run = Une exécution enregistrée

# test-of-promise = Violation of { $promise }
test-of-promise = Violation de la propriété { $promise }
