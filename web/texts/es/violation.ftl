# read-other = The write of { $written } by { $writer } was acknowledged, yet { $reader } later read { $read }.
read-other = { $writer } escribió { $written } y recibió el OK, pero después { $reader } leyó { $read }.

# read-nothing = The write of { $written } by { $writer } was acknowledged, yet { $reader } later found no value.
read-nothing = { $writer } escribió { $written } y recibió el OK, pero después { $reader } no encontró ningún valor.

# client-of = a client of { $node }
client-of = un cliente de { $node }

# why-missed = Why { $reader } did not see { $written }
why-missed = Por qué { $reader } no vio { $written }

# how-lost = How { $written } was lost
how-lost = Cómo se perdió { $written }

# no-order = No valid order of operations explains these responses
no-order = Ningún orden válido de las operaciones explica estas respuestas

# broken = Violated: { $promise }
broken = Se violó: { $promise }

# copied = { $entry } is in { $copies } of { $of } logs, on { $nodes }.
copied = { $entry } está en { $copies } de { $of } logs, en { $nodes }.

# confirmed = { $client } receives OK.
confirmed = { $client } recibe OK.

# dropped = { $node } *discards* { $entry }.
dropped = { $node } *descarta* { $entry }.

# dropped-after = { $node } receives { $message } from { $from } and *discards* { $entry }.
dropped-after = { $node } recibe { $message } de { $from } y *descarta* { $entry }.

# started-without = { $node } restarts without { $entry }.
started-without = { $node } se reinicia sin { $entry }.

# reads = { $client } reads { $value } from { $node }.
reads = { $client } lee { $value } en { $node }.

# finds-nothing = { $client } finds no value on { $node }.
finds-nothing = { $client } no encuentra ningún valor en { $node }.

# asks = { $client }: { $request }
asks = { $client }: { $request }

# no-value = none
no-value = nada

# commits = { $node } reports that { $entries ->
#     [one] 1 entry is committed
#    *[other] { $entries } entries are committed
# }.
commits = { $node } informa de que hay { $entries ->
    [one] 1 entrada confirmada
   *[other] { $entries } entradas confirmadas
}.

# evidence = { $evidence }.
evidence = { $evidence }.

# leads = { $node } is the leader in term { $term }.
leads = { $node } es el líder del mandato { $term }.

# leads-without = { $node } is the leader in term { $term } but does not have { $entry }.
leads-without = { $node } es el líder del mandato { $term }, pero no tiene { $entry }.

# lead = { $nodes } are leaders in the same term, { $term }.
lead = { $nodes } son líderes en el mismo mandato, el { $term }.

# lead-without = { $nodes } are leaders in the same term, { $term }, and the newest of them does not have { $entry }.
lead-without = { $nodes } son líderes en el mismo mandato, el { $term }, y el más reciente no tiene { $entry }.

# lead-apart = { $count ->
#     [one] { $node } is the leader in term { $term } and { $others }.
#    *[other] { $node } is the leader in term { $term }, { $others }.
# }
lead-apart = { $count ->
    [one] { $node } es el líder del mandato { $term }, y { $others }.
   *[other] { $node } es el líder del mandato { $term }, { $others }.
}

# lead-apart-without = { $count ->
#     [one] { $node } is the leader in term { $term } and { $others }, but the newer leader does not have { $entry }.
#    *[other] { $node } is the leader in term { $term }, { $others }, but the newest leader does not have { $entry }.
# }
lead-apart-without = { $count ->
    [one] { $node } es el líder del mandato { $term }, y { $others }, pero el más reciente no tiene { $entry }.
   *[other] { $node } es el líder del mandato { $term }, { $others }, pero el más reciente no tiene { $entry }.
}

# other-leader = { $node } in term { $term }
other-leader = { $node } del { $term }

# go-to-drop = Go to the moment when { $node } discards it
go-to-drop = Ir al momento en que { $node } lo descarta

# go-to-leader = Go to the moment when { $node } becomes leader
go-to-leader = Ir al momento en que { $node } pasa a ser líder

# go-to-break = Go to the moment of the violation
go-to-break = Ir al momento de la violación

# go-to-first = Go to the first moment
go-to-first = Ir al primer momento

# time = { $time } s
time = { $time } s

# repeat = Run it again
repeat = Repetir

# save-test = Save as a test
save-test = Guardar como test

# repeating = Running the current version of your program several times with the same faults …
repeating = Ejecutando varias veces la versión actual de tu programa con los mismos fallos…

# repeated = { $broken } of { $runs } runs failed.
repeated = Falló en { $broken } de { $runs } ejecuciones.

# shortest = Shortest failing run: { $steps }.
shortest = Ejecución fallida más corta: { $steps }.

# left-out = Faults that affected individual messages were left out.
left-out = Se omitieron los fallos que afectaban a mensajes concretos.

# no-answer = Glassraft is not responding.
no-answer = Glassraft no responde.

# not-possible = The run cannot be repeated: { $reason }
not-possible = No se puede repetir la ejecución: { $reason }

# test-of-run = A saved run
test-of-run = Una ejecución guardada

# test-of-promise = Violation of { $promise }
test-of-promise = Violación de { $promise }
