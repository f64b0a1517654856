# request = { $leader } receives { $entry } from a client and appends it.
request = { $leader } reçoit { $entry } d’un client et ajoute l’entrée.

# copies = { $leader } sends copies of { $entry } to its followers.
copies = { $leader } envoie { $entry } en copie à ses suiveurs.

# acknowledge = The followers acknowledge each copy that they store.
acknowledge = Les suiveurs acquittent chaque copie qu’ils stockent.

# needs = { $leader } needs a majority, { SPELL($count) } of { SPELL($of) }.
needs = Il faut à { $leader } une majorité : { $count } sur { $of }.

# success = With a majority, { $entry } is committed, and the client receives OK.
success = Avec une majorité, { $entry } est validée, et le client reçoit OK.

# catalogs = Each follower that hears the news applies { $entry } to its catalog.
catalogs = Dès qu’ils apprennent la validation, les suiveurs appliquent { $entry } à leurs catalogues.

# no-heartbeats = The heartbeats have stopped.
no-heartbeats = Les heartbeats ont cessé.

# no-leader = There is no leader to send heartbeats.
no-leader = Aucun leader n’envoie de heartbeats.

# random-wait = Each follower waits for a random time before it starts an election.
random-wait = Chaque suiveur attend une durée aléatoire avant de lancer une élection.

# wait = Each follower waits for its timer before it starts an election.
wait = Chaque suiveur attend la fin de son délai avant de lancer une élection.

# vote = { $count ->
#     [one] { $nodes } votes for { $candidate }.
#    *[other] { $nodes } vote for { $candidate }.
# }
vote = { $count ->
    [one] { $nodes } vote pour { $candidate }.
   *[other] { $nodes } votent pour { $candidate }.
}

# refuse-for-log = { $voter } refuses { $candidate }, because its own log is more up-to-date.
refuse-for-log = { $voter } refuse { $candidate }, car son propre journal est plus à jour.

# rival = { $node } also starts an election for term { $term }.
rival = { $node } lance aussi une élection pour le mandat { $term }.

# cut-off = The heartbeats no longer reach the majority, so the election timers on that side keep running.
cut-off = Les heartbeats n’atteignent plus la majorité, donc les minuteurs d’élection continuent de ce côté.

# collects = { $candidate } collects votes.
collects = { $candidate } recueille des voix.

# collects-majority = { $candidate } collects votes. It needs a majority, { SPELL($count) } of { SPELL($of) }, counting its own.
collects-majority = { $candidate } recueille des voix. Avec la sienne, il lui faut une majorité : { $count } sur { $of }.

# retries = No candidate has won, so the elections go on in ever higher terms.
retries = Aucun candidat n’a gagné, les élections continuent donc pour des mandats toujours plus élevés.

# stands-in-vain = { $node } cannot reach a majority, so it keeps starting elections in ever higher terms.
stands-in-vain = { $node } ne joint pas de majorité et lance donc des élections pour des mandats toujours plus élevés.

# series = Each further write begins as soon as the last has succeeded, and takes the same course.
series = Chaque écriture suivante commence dès que la précédente a réussi, et suit le même chemin.

# news = The client has its OK, while the news that { $entry } is committed is still on its way to the followers.
news = Le client a son OK, alors que la nouvelle de la validation de { $entry } est encore en route vers les suiveurs.

# conflict = The logs conflict at index { $index }: { $node } has an entry from term { $term }, but { $leader } sends one from term { $other }.
conflict = Les journaux divergent à l’index { $index } : { $node } a une entrée du mandat { $term }, mais { $leader } en envoie une du mandat { $other }.

# snapshot = { $leader } has discarded entries that { $node } needs, so it sends a snapshot instead.
snapshot = { $leader } a supprimé des entrées dont { $node } a besoin, et envoie donc un snapshot à la place.

# two-leaders = There are two leaders, { $old } and { $new }, but only { $new } reaches a majority and can commit.
two-leaders = Il y a deux leaders, { $old } et { $new }, mais seul { $new } joint une majorité et peut valider.
