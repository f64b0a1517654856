# stored = { $node } has received and stored { $entry }, so it sends { $leader } an acknowledgement.
stored = { $node } a reçu et stocké { $entry }, et envoie donc un acquittement à { $leader }.

# arrives = { $node }'s acknowledgement arrives.
arrives = L’acquittement de { $node } arrive.

# own-disk = { $node }'s own disk write finishes.
own-disk = { $node } finit d’écrire sur son disque.

# needs = That makes { SPELL($count) } of { SPELL($of) }, but { $node } needs { SPELL($needed) } to commit { $entry }.
needs = Cela fait { $count } sur { $of }, mais il en faut { $needed } à { $node } pour valider { $entry }.

# commits = That makes { SPELL($count) } of { SPELL($of) }, so { $node } commits { $entry } without waiting for { $others }.
commits = Cela fait { $count } sur { $of }, donc { $node } valide { $entry } sans attendre { $others }.

# before-disk = That makes { SPELL($count) } of { SPELL($of) }, so { $node } commits { $entry } without waiting for its own disk.
before-disk = Cela fait { $count } sur { $of }, donc { $node } valide { $entry } sans attendre son propre disque.

# majority = That makes a majority, so { $node } commits { $entry }.
majority = Cela fait une majorité, donc { $node } valide { $entry }.

# needs-both = { $node } cannot commit { $entry } until it has majorities of both the old and the new voters.
needs-both = { $node } ne peut valider { $entry } sans la majorité des anciens votants et celle des nouveaux.

# has-both = { $node } now has majorities of both the old and the new voters, so it commits { $entry }.
has-both = { $node } a la majorité des anciens votants et celle des nouveaux, donc il valide { $entry }.

# late = { $node } did not need it, because { $entry } is already committed.
late = { $node } n’en avait pas besoin, car { $entry } est déjà validée.

# earlier-term = { $node } cannot commit { $entry } by counting, because the entry is from an earlier term.
earlier-term = { $node } ne peut pas valider { $entry } en comptant, car l’entrée date d’un mandat antérieur.

# also = This also commits { $entry }.
also = Cela valide aussi { $entry }.

# learner = It does not count towards the majority, because { $node } has no vote.
learner = Cela ne compte pas pour la majorité, car { $node } ne vote pas.

# applies = { $node } applies { $entry }, now that it is committed.
applies = { $node } applique { $entry }, désormais validée.

# responds = { $node } applies { $entry } and responds to the client.
responds = { $node } applique { $entry } et répond au client.

# learns = { $node } learns that { $entry } is committed and applies it.
learns = { $node } apprend que { $entry } est validée et l’applique.

# vote = { $node }'s vote arrives.
vote = La voix de { $node } arrive.

# few-votes = That makes { SPELL($count) } of { SPELL($of) }, but { $node } needs { SPELL($needed) } to win.
few-votes = Cela fait { $count } sur { $of }, mais il en faut { $needed } à { $node } pour gagner.

# wins = That makes { SPELL($count) } of { SPELL($of) }, so { $node } becomes the leader for term { $term }.
wins = Cela fait { $count } sur { $of }, donc { $node } devient leader pour le mandat { $term }.

# has-won = { $node } has already won without it.
has-won = { $node } a déjà gagné sans elle.

# applies-it = { $node } applies it.
applies-it = { $node } l’applique.

# applies-it-and-responds = { $node } applies it and responds.
applies-it-and-responds = { $node } l’applique et répond.

# applies-them = { $node } applies them.
applies-them = { $node } les applique.

# learns-all = { $node } learns of the commit and applies { $entries }.
learns-all = { $node } apprend la validation et applique { $entries }.

# applies-all = { $node } applies { $entries }.
applies-all = { $node } applique { $entries }.

# receives = { $node } appends { $entries } from { $leader }.
receives = { $node } ajoute { $entries }, en provenance de { $leader }.

# replaces = It appends { $leader }'s { $entries } instead.
replaces = Il ajoute à la place { $entries } de { $leader }.

# forwards = { $node } is not the leader, so it forwards the request to { $leader }.
forwards = { $node } n’est pas leader, donc il transmet la requête à { $leader }.

# redirects = { $node } is not the leader, so it redirects the client to { $leader }.
redirects = { $node } n’est pas leader, donc il redirige le client vers { $leader }.

# redirects-in-vain = { $node } redirects the client to { $leader }, not knowing that it is down.
redirects-in-vain = { $node } redirige le client vers { $leader }, sans savoir que celui-ci est en panne.

# repeats = The client has repeated its request, so { $node } appends { $entry } again.
repeats = Le client a répété sa requête, donc { $node } ajoute de nouveau { $entry }.

# no-leader = { $node } knows no leader, so the request has to wait.
no-leader = { $node } ne connaît aucun leader, donc la requête doit attendre.

# unreachable = But { $node } cannot reach { $leader }.
unreachable = Mais { $node } ne peut pas joindre { $leader }.

# outnumbered = { $node } reaches only { SPELL($count) } of { SPELL($of) } voters, which is not a quorum.
outnumbered = { $node } ne joint que { $count } des { $of } votants, ce qui ne fait pas un quorum.

# abandoned = The request to { $node } times out. Its client never got an OK, and cannot tell that { $entry } has been lost.
abandoned = La requête à { $node } expire. Son client n’a jamais reçu de OK et ne peut pas savoir que le cluster a perdu { $entry }.

# reads-locally = { $node } answers a read from its own copy, without asking any other node.
reads-locally = { $node } répond à une lecture avec sa propre copie, sans consulter d’autre nœud.

# read-is-logged = Committing the read will prove that it still leads.
read-is-logged = Valider la lecture prouvera qu’il est toujours leader.

# asks-for-index = { $node }'s copy may be stale, so it asks { $leader } how much is committed.
asks-for-index = La copie de { $node } peut être périmée, donc il demande à { $leader } ce qui est validé.

# checks = { $node } has committed up to entry { $index }. Before it answers, it sends heartbeats to check that it still leads.
checks = { $node } a validé jusqu’à l’entrée { $index }. Avant de répondre, il vérifie par des heartbeats qu’il est encore leader.

# confirms = { $from }'s reply confirms { $node } as the leader.
confirms = La réponse de { $from } confirme { $node } comme leader.

# few-confirm = That makes { SPELL($count) } of { SPELL($of) }, but the read needs { SPELL($needed) }.
few-confirm = Cela fait { $count } sur { $of }, mais il en faut { $needed } pour la lecture.

# most-confirm = That makes a majority, so { $node } has missed no write.
most-confirm = Cela fait une majorité, donc { $node } n’a manqué aucune écriture.

# grants-index = { $node } tells { $to } that the read must include entry { $index } (the read index).
grants-index = { $node } indique à { $to } que la lecture doit inclure l’entrée { $index } (l’index de lecture).

# has-index = { $node } learns that the read must include entry { $index }, which it has already applied.
has-index = { $node } apprend que la lecture doit inclure l’entrée { $index }, qu’il a déjà appliquée.

# awaits-index = { $node } learns that the read must include entry { $index }, so it waits until it has applied that entry.
awaits-index = { $node } apprend que la lecture doit inclure l’entrée { $index }, et attend donc de l’avoir appliquée.

# stale = That is stale: { $node } already holds { $value }.
stale = C’est périmé : { $node } détient déjà { $value }.

# stale-deleted = That is stale: { $node } has already deleted the key.
stale-deleted = C’est périmé : { $node } a déjà supprimé la clé.

# stands-again = { $node } has not won its election in time, so it starts another one, for term { $term }.
stands-again = { $node } n’a pas gagné son élection à temps, donc il en lance une autre pour le mandat { $term }.

# cannot-win = It cannot win while it reaches only { SPELL($count) } of { SPELL($of) } voters.
cannot-win = Il ne peut pas gagner tant qu’il ne joint que { $count } des { $of } votants.

# ignores = { $node } has heard from its leader, { $leader }, within the election timeout, so it ignores { $candidate }'s RequestVote and stays in term { $term }.
ignores = { $node } a entendu son leader, { $leader }, dans le délai d’élection, donc il ignore le RequestVote de { $candidate } et reste au mandat { $term }.

# leader-ignores = { $node } still regards itself as the leader, so it ignores { $candidate }'s RequestVote and stays in term { $term }.
leader-ignores = { $node } se considère encore comme leader, donc il ignore le RequestVote de { $candidate } et reste au mandat { $term }.

# rival = { $node } is standing in the same term.
rival = { $node } est candidat pour le même mandat.

# no-op = { $node } appends a no-op entry.
no-op = { $node } ajoute une entrée no-op.

# split-vote = This is a split vote: { $candidates } share the votes, and none has a majority.
split-vote = Il y a partage des voix entre { $candidates } : aucun n’a la majorité.

# new-term = { $node } is now a follower in term { $term }.
new-term = { $node } est désormais suiveur au mandat { $term }.

# follows = { $node } now follows { $leader } in term { $term }.
follows = { $node } suit désormais { $leader } au mandat { $term }.

# falls-back = Its catalog was last saved before { $entry }, which survives in its log.
falls-back = Le dernier enregistrement de son catalogue précède { $entry }, qui subsiste dans son journal.

# pending = It had not committed { $entry }, which is on { SPELL($count) } of { SPELL($of) } disks.
pending = Il n’avait pas validé { $entry }, qui figure sur { $count } des { $of } disques.

# last-messages = Its last messages are still on their way.
last-messages = Ses derniers messages sont encore en route.

# down = { $nodes } are now down.
down = { $nodes } sont maintenant en panne.

# crashed-candidate = It had { $votes } of the { $needed } votes that it needed, and its voters do not get theirs back.
crashed-candidate = Il avait { $votes } des { $needed } voix nécessaires, et ses électeurs ne récupèrent pas la leur.

# restarts = { $node } restarts with what its disk has kept: term { $term } and its log up to entry { $last }.
restarts = { $node } redémarre avec ce que son disque a gardé : le mandat { $term } et son journal jusqu’à l’entrée { $last }.

# lags = Its catalog lags behind until it learns what is committed.
lags = Son catalogue reste en retard tant qu’il ignore ce qui est validé.

# more-voters = With { $nodes }, { $node }'s majority changes from { $before } of { $earlier } to { $needed } of { $voters }.
more-voters = Avec { $nodes }, la majorité pour { $node } passe de { $before } sur { $earlier } à { $needed } sur { $voters }.

# fewer-voters = Without { $nodes }, { $node }'s majority changes from { $before } of { $earlier } to { $needed } of { $voters }.
fewer-voters = Sans { $nodes }, la majorité pour { $node } passe de { $before } sur { $earlier } à { $needed } sur { $voters }.

# adds-voter = The change would make { $node } a voter.
adds-voter = { $node } deviendrait ainsi votant.

# adds-learner = The change would make { $node } a learner.
adds-learner = { $node } deviendrait ainsi apprenant.

# removes = The change would remove { $node }.
removes = { $node } serait ainsi retiré.

# placeholder = { $node } cannot begin a membership change yet, so it appends an empty entry instead.
placeholder = { $node } ne peut pas encore lancer de reconfiguration, donc il ajoute une entrée vide à la place.

# all-latency = All messages now take { $time }.
all-latency = Tous les messages mettent désormais { $time }.

# all-loss = On every link, { $share } of the messages are now lost.
all-loss = Sur chaque lien, { $share } des messages sont désormais perdus.

# both-cut = The link between { $from } and { $to } is cut.
both-cut = Le lien entre { $from } et { $to } est coupé.

# dropped = { SPELL($count, case: "upper") } messages are dropped.
dropped = { SPELL($count, case: "upper") } messages sont supprimés.

# both-ways = The same holds in the other direction.
both-ways = Il en va de même dans l’autre sens.

# many-links = In all, this applies to { $count } one-way links.
many-links = En tout, cela concerne { $count } liens unidirectionnels.

# other-nodes = The same applies to { $nodes }.
other-nodes = Il en va de même pour { $nodes }.

# stored-snapshot = { $node } has stored the snapshot, so it sends { $leader } an acknowledgement.
stored-snapshot = { $node } a stocké le snapshot, et envoie donc un acquittement à { $leader }.

# which-message = It is { $from }'s { $kind } to { $to }.
which-message = Il s’agit du message { $kind } de { $from } à { $to }.

# sender-down = { $node } sent the message before it went down.
sender-down = { $node } a envoyé le message avant sa panne.

# handed-over = { $node } has told it to, in order to hand over the leadership.
handed-over = { $node } le lui a demandé pour lui passer la main.

# reunited = { $nodes } now have a quorum.
reunited = { $nodes } ont maintenant un quorum.

# sends-vote = { $node } has stored its vote, and sends it to { $candidate }.
sends-vote = { $node } a stocké son vote et l’envoie à { $candidate }.

# unstored = It cannot acknowledge that until its disk has stored it.
unstored = Il ne peut pas acquitter avant la fin de l’écriture sur son disque.

# cut-from = { $node } loses its links to { $nodes }.
cut-from = { $node } est coupé de { $nodes }.

# cannot-send = { $node }'s messages no longer reach { $nodes }.
cannot-send = Les messages de { $node } n’atteignent plus { $nodes }.

# cannot-hear = { $node } no longer hears from { $nodes }.
cannot-hear = { $node } ne reçoit plus rien de { $nodes }.

# reaches-only = { $node } now reaches only { $nodes }.
reaches-only = { $node } ne joint plus que { $nodes }.

# too-late = It is too late, because { $leader } has already won term { $term }.
too-late = Il est trop tard, car { $leader } a déjà remporté le mandat { $term }.

# refused = The client at { $node } cannot write { $entry }: { $error }.
refused = Le client de { $node } ne peut pas écrire { $entry } : { $error }.

# kept-vote = It has also kept its vote for { $candidate }, so it cannot vote for another node in term { $term }.
kept-vote = Il a aussi gardé son vote pour { $candidate }, et ne peut donc pas voter pour un autre nœud dans le mandat { $term }.

# kept-own-vote = It has also kept its vote for itself, so it cannot vote for another node in term { $term }.
kept-own-vote = Il a aussi gardé son vote pour lui-même, et ne peut donc pas voter pour un autre nœud dans le mandat { $term }.

# fast-clock = { $node }'s fast clock has shortened its wait.
fast-clock = L’horloge rapide de { $node } a abrégé son attente.

# slow-leader = { $leader }'s slow clock makes its heartbeats less frequent.
slow-leader = L’horloge lente de { $leader } espace ses heartbeats.
