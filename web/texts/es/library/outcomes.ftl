# leads-now = { $leader } is now the head librarian.
leads-now = { $leader } es ahora el bibliotecario jefe.

# gap = The library was without a working head librarian for { $time }.
gap = La biblioteca estuvo { $time } sin un jefe en activo.

# leads-most = { $leader } is still in charge and can make cards final, because { SPELL($count) } of { SPELL($of) } librarians are a majority.
leads-most = { $leader } sigue al mando y puede dejar fichas en firme, porque { $count } de { $of } bibliotecarios son mayoría.

# survived-one = The final card, { $entry }, survived.
survived-one = Lo que era definitivo, { $entry }, sobrevivió.

# survived-two = Both final cards survived.
survived-two = Las dos fichas definitivas sobrevivieron.

# survived-many = All { SPELL($count) } final cards survived.
survived-many = Las { $count } fichas definitivas sobrevivieron.

# survived-all = Every final card survived.
survived-all = Todas las fichas definitivas sobrevivieron.

# unreached = { $leader } cannot reach { $nodes }, but it still has a majority and can make cards final.
unreached = { $leader } no llega a { $nodes }, pero conserva la mayoría y puede dejar fichas en firme.

# nothing-discarded = No card had to be thrown away.
nothing-discarded = No hubo que tirar ninguna ficha.

# too-few = With { $count } of { $of } librarians at work, no card can become final, because a majority needs { SPELL($missing) } more.
too-few = Con { $count } de { $of } bibliotecarios trabajando, ninguna ficha puede quedar en firme, porque la mayoría exige { $missing } más.

# divided = No side has a majority, so no card can become final until a majority is connected again.
divided = Ningún lado tiene mayoría, así que ninguna ficha quedará en firme hasta que una mayoría se reconecte.

# committed = { CAPITAL($entry) } is final, because a majority has stored it.
committed = Queda en firme { $entry }, porque una mayoría guardó su copia.

# all-committed = { CAPITAL($entries) } are final, because a majority has stored them.
all-committed = Quedan en firme { $entries }, porque una mayoría guardó sus copias.

# inherited = { CAPITAL($entry) } is final, because { $leader } had it when it was elected and then made a card of its own tenure final.
inherited = Queda en firme { $entry }, porque { $leader } tenía esa ficha al ser elegido y luego hizo definitiva una de su propio periodo.

# overruled = { CAPITAL($entry) } is lost, because a conflicting card became final instead.
overruled = Se ha perdido { $entry }, porque en su lugar quedó en firme una ficha en conflicto.

# discarded = { CAPITAL($entry) } is lost: it never became final, and { $nodes } threw it away.
discarded = Se ha perdido { $entry }: nunca quedó en firme y acabó en la papelera de { $nodes }.

# no-promise = Its reader was never told OK, so no promise was broken.
no-promise = Su lector nunca recibió OK, así que no se rompió ninguna promesa.

# current = That is the latest final value.
current = Ese es el último valor definitivo.

# majority = Only the side with { $nodes } can make cards final.
majority = Solo el lado de { $nodes } puede dejar fichas en firme.

# deposed = { $node } returned with a later tenure and made { $leader } hand back the keys, which asking around first would have prevented.
deposed = { $node } volvió con un periodo posterior y obligó a { $leader } a devolver las llaves, algo que se habría evitado tanteando antes.

# leads-all = { $leader } is still in charge, and reaches every librarian.
leads-all = { $leader } sigue al mando y llega a todos los bibliotecarios.

# repeated = { CAPITAL($entry) } is final, because it was requested again.
repeated = Queda en firme { $entry }, porque se repitió la petición.

# vanished = { CAPITAL($entry) } is lost, because no librarian has its card.
vanished = Se ha perdido { $entry }, porque ningún bibliotecario tiene su ficha.

# sent-to-crashed = { CAPITAL($entry) } is lost: it was sent to { $node }, who is away, and no librarian has its card.
sent-to-crashed = Se ha perdido { $entry }: se envió a { $node }, que está ausente, y ningún bibliotecario tiene su ficha.

# awaits-entry = { CAPITAL($entry) } is undecided until { $leader } makes a card of its own tenure final.
awaits-entry = { CAPITAL($entry) } sigue sin decidirse hasta que { $leader } deje en firme una ficha de su propio periodo.

# doomed = { CAPITAL($entry) } is undecided, but { $leader } lacks it, so its next final card would rule it out.
doomed = { CAPITAL($entry) } sigue sin decidirse, pero le falta a { $leader } y se perdería con su próxima ficha definitiva.

# awaits-quorum = { CAPITAL($entry) } is undecided: it is with { $nodes }, and survives if the next head librarian to make a card final has it.
awaits-quorum = { CAPITAL($entry) } sigue sin decidirse: está en manos de { $nodes } y sobrevive si el próximo jefe que deje algo en firme tiene esa ficha.

# under-way = { CAPITAL($entry) } is undecided, because it may still reach a head librarian.
under-way = { CAPITAL($entry) } sigue sin decidirse, porque aún puede llegar a un jefe.

# untold = Its reader cannot know that it succeeded.
untold = Su lector no puede saber que tuvo éxito.

# minority = Without a majority, { $nodes } can win no election, although every election begins a new tenure.
minority = Sin mayoría, toda elección de { $nodes } fracasa, aunque cada una abre un periodo nuevo.

# unaware = { $node } still believes that it is the head librarian.
unaware = { $node } aún cree que es el bibliotecario jefe.

# client-waits = A reader is still waiting for an answer.
client-waits = Un lector sigue esperando una respuesta.
