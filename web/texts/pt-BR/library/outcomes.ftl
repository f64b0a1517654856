# leads-now = { $leader } is now the head librarian.
leads-now = { $leader } agora é o bibliotecário-chefe.

# gap = The library was without a working head librarian for { $time }.
gap = A biblioteca ficou { $time } sem um chefe em atividade.

# leads-most = { $leader } is still in charge and can make cards final, because { SPELL($count) } of { SPELL($of) } librarians are a majority.
leads-most = { $leader } segue no comando e pode tornar fichas definitivas, pois { $count } de { $of } bibliotecários são maioria.

# survived-one = The final card, { $entry }, survived.
survived-one = O que era definitivo, { $entry }, sobreviveu.

# survived-two = Both final cards survived.
survived-two = As duas fichas definitivas sobreviveram.

# survived-many = All { SPELL($count) } final cards survived.
survived-many = Todas as { $count } fichas definitivas sobreviveram.

# survived-all = Every final card survived.
survived-all = Todas as fichas definitivas sobreviveram.

# unreached = { $leader } cannot reach { $nodes }, but it still has a majority and can make cards final.
unreached = { $leader } não alcança { $nodes }, mas ainda tem maioria e pode tornar fichas definitivas.

# nothing-discarded = No card had to be thrown away.
nothing-discarded = Nenhuma ficha precisou ser jogada fora.

# too-few = With { $count } of { $of } librarians at work, no card can become final, because a majority needs { SPELL($missing) } more.
too-few = Com { $count } de { $of } bibliotecários trabalhando, nenhuma ficha se torna definitiva, pois a maioria exige mais { $missing }.

# divided = No side has a majority, so no card can become final until a majority is connected again.
divided = Nenhum lado tem maioria, então nenhuma ficha se torna definitiva até uma maioria se reconectar.

# committed = { CAPITAL($entry) } is final, because a majority has stored it.
committed = Agora { $entry } vale em definitivo, pois uma maioria guardou sua cópia.

# all-committed = { CAPITAL($entries) } are final, because a majority has stored them.
all-committed = Agora { $entries } valem em definitivo, pois uma maioria guardou suas cópias.

# inherited = { CAPITAL($entry) } is final, because { $leader } had it when it was elected and then made a card of its own tenure final.
inherited = Agora { $entry } vale em definitivo, pois { $leader } tinha essa ficha ao ser eleito e depois tornou definitiva uma da própria gestão.

# overruled = { CAPITAL($entry) } is lost, because a conflicting card became final instead.
overruled = A biblioteca perdeu { $entry }, pois uma ficha conflitante se tornou definitiva em seu lugar.

# discarded = { CAPITAL($entry) } is lost: it never became final, and { $nodes } threw it away.
discarded = A biblioteca perdeu { $entry }, que nunca valeu em definitivo e foi para o lixo de { $nodes }.

# no-promise = Its reader was never told OK, so no promise was broken.
no-promise = Seu leitor nunca recebeu OK, então nenhuma promessa foi quebrada.

# current = That is the latest final value.
current = Esse é o valor definitivo mais recente.

# majority = Only the side with { $nodes } can make cards final.
majority = Só o lado de { $nodes } pode tornar fichas definitivas.

# deposed = { $node } returned with a later tenure and made { $leader } hand back the keys, which asking around first would have prevented.
deposed = { $node } voltou com uma gestão posterior e fez { $leader } devolver as chaves, o que uma sondagem prévia teria evitado.

# leads-all = { $leader } is still in charge, and reaches every librarian.
leads-all = { $leader } segue no comando e alcança todos os bibliotecários.

# repeated = { CAPITAL($entry) } is final, because it was requested again.
repeated = Agora { $entry } vale em definitivo, pois o pedido foi repetido.

# vanished = { CAPITAL($entry) } is lost, because no librarian has its card.
vanished = A biblioteca perdeu { $entry }, pois nenhum bibliotecário tem essa ficha.

# sent-to-crashed = { CAPITAL($entry) } is lost: it was sent to { $node }, who is away, and no librarian has its card.
sent-to-crashed = A biblioteca perdeu { $entry }: o destinatário { $node } está ausente, e nenhum bibliotecário tem essa ficha.

# awaits-entry = { CAPITAL($entry) } is undecided until { $leader } makes a card of its own tenure final.
awaits-entry = { CAPITAL($entry) } fica em aberto até que { $leader } torne definitiva uma ficha da própria gestão.

# doomed = { CAPITAL($entry) } is undecided, but { $leader } lacks it, so its next final card would rule it out.
doomed = { CAPITAL($entry) } está em aberto, mas falta a { $leader } e se perderia com sua próxima ficha definitiva.

# awaits-quorum = { CAPITAL($entry) } is undecided: it is with { $nodes }, and survives if the next head librarian to make a card final has it.
awaits-quorum = { CAPITAL($entry) } está em aberto: está com { $nodes } e sobrevive se o próximo chefe a tornar algo definitivo tiver essa ficha.

# under-way = { CAPITAL($entry) } is undecided, because it may still reach a head librarian.
under-way = { CAPITAL($entry) } está em aberto, pois ainda pode chegar a um chefe.

# untold = Its reader cannot know that it succeeded.
untold = Seu leitor não tem como saber que deu certo.

# minority = Without a majority, { $nodes } can win no election, although every election begins a new tenure.
minority = Sem maioria, toda eleição de { $nodes } fracassa, embora cada uma inicie uma nova gestão.

# unaware = { $node } still believes that it is the head librarian.
unaware = { $node } ainda acredita que é o bibliotecário-chefe.

# client-waits = A reader is still waiting for an answer.
client-waits = Um leitor ainda espera uma resposta.
