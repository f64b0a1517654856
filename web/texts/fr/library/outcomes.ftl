# leads-now = { $leader } is now the head librarian.
leads-now = { $leader } est maintenant le chef.

# gap = The library was without a working head librarian for { $time }.
gap = La bibliothèque est restée { $time } sans chef opérationnel.

# leads-most = { $leader } is still in charge and can make cards final, because { SPELL($count) } of { SPELL($of) } librarians are a majority.
leads-most = { $leader } reste chef et peut rendre des fiches définitives, car { $count } sur { $of } font une majorité.

# survived-one = The final card, { $entry }, survived.
survived-one = Ce qui était définitif a survécu : { $entry }.

# survived-two = Both final cards survived.
survived-two = Les deux fiches définitives ont survécu.

# survived-many = All { SPELL($count) } final cards survived.
survived-many = Les { SPELL($count) } fiches définitives ont survécu.

# survived-all = Every final card survived.
survived-all = Toutes les fiches définitives ont survécu.

# unreached = { $leader } cannot reach { $nodes }, but it still has a majority and can make cards final.
unreached = { $leader } ne joint pas { $nodes }, mais garde une majorité et peut rendre des fiches définitives.

# nothing-discarded = No card had to be thrown away.
nothing-discarded = Aucune fiche n’a dû être jetée.

# too-few = With { $count } of { $of } librarians at work, no card can become final, because a majority needs { SPELL($missing) } more.
too-few = Avec { $count } des { $of } bibliothécaires au travail, aucune fiche ne devient définitive, car une majorité en demande { $missing } de plus.

# divided = No side has a majority, so no card can become final until a majority is connected again.
divided = Aucun côté n’est majoritaire, donc aucune fiche ne devient définitive tant qu’une majorité n’est pas reconnectée.

# committed = { CAPITAL($entry) } is final, because a majority has stored it.
committed = { CAPITAL($entry) } est définitive, car une majorité l’a rangée.

# all-committed = { CAPITAL($entries) } are final, because a majority has stored them.
all-committed = { CAPITAL($entries) } sont définitives, car une majorité les a rangées.

# inherited = { CAPITAL($entry) } is final, because { $leader } had it when it was elected and then made a card of its own tenure final.
inherited = { CAPITAL($entry) } est définitive, car { $leader } l’avait à son élection, puis a rendu définitive une fiche de son mandat.

# overruled = { CAPITAL($entry) } is lost, because a conflicting card became final instead.
overruled = { CAPITAL($entry) } est perdue, car une fiche en conflit est devenue définitive à sa place.

# discarded = { CAPITAL($entry) } is lost: it never became final, and { $nodes } threw it away.
discarded = { CAPITAL($entry) } est perdue : jamais devenue définitive, elle a été jetée par { $nodes }.

# no-promise = Its reader was never told OK, so no promise was broken.
no-promise = Son lecteur n’a jamais reçu OK, donc aucune promesse n’est rompue.

# current = That is the latest final value.
current = C’est la dernière valeur définitive.

# majority = Only the side with { $nodes } can make cards final.
majority = Seul le côté de { $nodes } peut rendre des fiches définitives.

# deposed = { $node } returned with a later tenure and made { $leader } hand back the keys, which asking around first would have prevented.
deposed = { $node } est revenu avec un mandat plus récent et a forcé { $leader } à rendre les clés, ce qu’un sondage préalable aurait évité.

# leads-all = { $leader } is still in charge, and reaches every librarian.
leads-all = { $leader } reste chef et joint tous les bibliothécaires.

# repeated = { CAPITAL($entry) } is final, because it was requested again.
repeated = { CAPITAL($entry) } est définitive, car la demande a été répétée.

# vanished = { CAPITAL($entry) } is lost, because no librarian has its card.
vanished = { CAPITAL($entry) } est perdue, car aucun bibliothécaire n’a sa fiche.

# sent-to-crashed = { CAPITAL($entry) } is lost: it was sent to { $node }, who is away, and no librarian has its card.
sent-to-crashed = { CAPITAL($entry) } est perdue : son destinataire { $node } est absent, et aucun bibliothécaire n’a sa fiche.

# awaits-entry = { CAPITAL($entry) } is undecided until { $leader } makes a card of its own tenure final.
awaits-entry = { CAPITAL($entry) } reste en suspens jusqu’à ce que { $leader } rende définitive une fiche de son mandat.

# doomed = { CAPITAL($entry) } is undecided, but { $leader } lacks it, so its next final card would rule it out.
doomed = { CAPITAL($entry) } reste en suspens, mais manque à { $leader }, dont la prochaine fiche définitive l’exclurait.

# awaits-quorum = { CAPITAL($entry) } is undecided: it is with { $nodes }, and survives if the next head librarian to make a card final has it.
awaits-quorum = { CAPITAL($entry) } reste en suspens chez { $nodes }, et survit si le prochain chef à rendre une fiche définitive la détient.

# under-way = { CAPITAL($entry) } is undecided, because it may still reach a head librarian.
under-way = { CAPITAL($entry) } reste en suspens, car la demande peut encore parvenir à un chef.

# untold = Its reader cannot know that it succeeded.
untold = Son lecteur ne peut pas savoir que sa demande a abouti.

# minority = Without a majority, { $nodes } can win no election, although every election begins a new tenure.
minority = Sans majorité, toute élection de { $nodes } échoue, mais chacune ouvre un nouveau mandat.

# unaware = { $node } still believes that it is the head librarian.
unaware = { $node } se croit toujours le chef.

# client-waits = A reader is still waiting for an answer.
client-waits = Un lecteur attend toujours une réponse.
