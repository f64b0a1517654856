# read-other = The write of { $written } by { $writer } was acknowledged, yet { $reader } later read { $read }.
read-other = { $writer } teve a escrita de { $written } confirmada, mas depois { $reader } leu { $read }.

# read-nothing = The write of { $written } by { $writer } was acknowledged, yet { $reader } later found no value.
read-nothing = { $writer } teve a escrita de { $written } confirmada, mas depois { $reader } não encontrou valor algum.

# client-of = a client of { $node }
client-of = um cliente de { $node }

# why-missed = Why { $reader } did not see { $written }
why-missed = Por que { $reader } não viu { $written }

# how-lost = How { $written } was lost
how-lost = Como { $written } se perdeu

# no-order = No valid order of operations explains these responses
no-order = Nenhuma ordem válida das operações explica estas respostas

# broken = Violated: { $promise }
broken = Violação: { $promise }

# copied = { $entry } is in { $copies } of { $of } logs, on { $nodes }.
copied = { $entry } está em { $copies } de { $of } logs, em { $nodes }.

# confirmed = { $client } receives OK.
confirmed = { $client } recebe OK.

# dropped = { $node } *discards* { $entry }.
dropped = { $node } *descarta* { $entry }.

# dropped-after = { $node } receives { $message } from { $from } and *discards* { $entry }.
dropped-after = { $node } recebe { $message } de { $from } e *descarta* { $entry }.

# started-without = { $node } restarts without { $entry }.
started-without = { $node } reinicia sem { $entry }.

# reads = { $client } reads { $value } from { $node }.
reads = { $client } lê { $value } em { $node }.

# finds-nothing = { $client } finds no value on { $node }.
finds-nothing = { $client } não encontra valor algum em { $node }.

# asks = { $client }: { $request }
asks = { $client }: { $request }

# no-value = none
no-value = nada

# commits = { $node } reports that { $entries ->
#     [one] 1 entry is committed
#    *[other] { $entries } entries are committed
# }.
commits = { $node } informa que { $entries ->
    [1] 1 entrada está efetivada
   *[other] { $entries } entradas estão efetivadas
}.

# evidence = { $evidence }.
evidence = { $evidence }.

# leads = { $node } is the leader in term { $term }.
leads = { $node } é o líder no mandato { $term }.

# leads-without = { $node } is the leader in term { $term } but does not have { $entry }.
leads-without = { $node } é o líder no mandato { $term }, mas não tem { $entry }.

# lead = { $nodes } are leaders in the same term, { $term }.
lead = { $nodes } são líderes no mesmo mandato, o { $term }.

# lead-without = { $nodes } are leaders in the same term, { $term }, and the newest of them does not have { $entry }.
lead-without = { $nodes } são líderes no mesmo mandato, o { $term }, e o mais recente deles não tem { $entry }.

# lead-apart = { $count ->
#     [one] { $node } is the leader in term { $term } and { $others }.
#    *[other] { $node } is the leader in term { $term }, { $others }.
# }
lead-apart = { $count ->
    [1] { $node } é o líder no mandato { $term }, e { $others }.
   *[other] { $node } é o líder no mandato { $term }, { $others }.
}

# lead-apart-without = { $count ->
#     [one] { $node } is the leader in term { $term } and { $others }, but the newer leader does not have { $entry }.
#    *[other] { $node } is the leader in term { $term }, { $others }, but the newest leader does not have { $entry }.
# }
lead-apart-without = { $count ->
    [1] { $node } é o líder no mandato { $term }, e { $others }, mas o líder mais recente não tem { $entry }.
   *[other] { $node } é o líder no mandato { $term }, { $others }, mas o líder mais recente não tem { $entry }.
}

# other-leader = { $node } in term { $term }
other-leader = { $node } no mandato { $term }

# go-to-drop = Go to the moment when { $node } discards it
go-to-drop = Ir ao momento em que { $node } descarta a entrada

# go-to-leader = Go to the moment when { $node } becomes leader
go-to-leader = Ir ao momento em que { $node } vira líder

# go-to-break = Go to the moment of the violation
go-to-break = Ir ao momento da violação

# go-to-first = Go to the first moment
go-to-first = Ir ao primeiro momento

# time = { $time } s
time = { $time } s

# repeat = Run it again
repeat = Rodar de novo

# save-test = Save as a test
save-test = Salvar como teste

# repeating = Running the current version of your program several times with the same faults …
repeating = Rodando a versão atual do seu programa várias vezes com as mesmas falhas…

# repeated = { $broken } of { $runs } runs failed.
repeated = Falhas em { $broken } de { $runs } execuções.

# shortest = Shortest failing run: { $steps }.
shortest = Menor execução com falha: { $steps }.

# left-out = Faults that affected individual messages were left out.
left-out = As falhas que afetavam mensagens individuais ficaram de fora.

# no-answer = Glassraft is not responding.
no-answer = O Glassraft não está respondendo.

# not-possible = The run cannot be repeated: { $reason }
not-possible = Não é possível repetir a execução: { $reason }

# test-of-run = A saved run
test-of-run = Uma execução salva

# test-of-promise = Violation of { $promise }
test-of-promise = Violação de { $promise }
