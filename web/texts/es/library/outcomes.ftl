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
