# title = The outcome
title = Le résultat

# skip = Skip to the outcome
skip = Passer au résultat

# skip-key = outcome
skip-key = résultat

# leads-all = { $leader } still leads, and reaches every voter.
leads-all = { $leader } dirige toujours et joint tous les votants.

# leads-most = { $leader } still leads and can commit, because { SPELL($count) } of { SPELL($of) } voters are a quorum.
leads-most = { $leader } dirige toujours et peut valider, car { $count } votants sur { $of } font un quorum.

# survived-one = The committed write, { $entry }, survived.
survived-one = L’écriture validée, { $entry }, a survécu.

# survived-two = Both committed writes survived.
survived-two = Les deux écritures validées ont survécu.

# survived-many = All { SPELL($count) } committed writes survived.
survived-many = Les { $count } écritures validées ont toutes survécu.

# survived-all = Every committed write survived.
survived-all = Toutes les écritures validées ont survécu.

# unreached = { $leader } cannot reach { $nodes }, but it still has a quorum and can commit.
unreached = { $leader } ne joint pas { $nodes }, mais garde un quorum et peut valider.

# caught-up = { $leader } has brought { $nodes } up to date.
caught-up = { $leader } a mis { $nodes } à jour.

# nothing-discarded = No entry had to be discarded.
nothing-discarded = Aucune entrée n’a dû être supprimée.

# too-few = With { $count } of { $of } voters running, nothing can be committed, because a quorum needs { SPELL($missing) } more.
too-few = Avec { $count } sur { $of } votants en marche, rien ne peut être validé, car un quorum en demande { $missing } de plus.

# divided = No side has a quorum, so no write can be committed until a majority is connected again.
divided = Aucun côté n’a de quorum, donc rien n’est validé tant qu’une majorité n’est pas reconnectée.

# unstable = In { $time }, { SPELL($terms) } elections brought no lasting leader.
unstable = En { $time }, { $terms } élections n’ont donné aucun leader durable.

# needs-links = Nodes that cannot reach each other keep competing, so healing the network would help.
needs-links = Des nœuds qui ne se joignent pas continuent de rivaliser, donc réparer le réseau aiderait.

# needs-timing = Raft needs random timeouts that are long enough for heartbeats and votes to get through.
needs-timing = Raft exige des délais aléatoires et assez longs pour que les heartbeats et les votes arrivent.

# unsettled = After { $time }, the cluster had not come to rest. Restoring its nodes, links and timing may help.
unsettled = Après { $time }, le cluster ne s’était pas stabilisé. Rétablir ses nœuds, ses liens et ses délais peut aider.

# members = The membership change is committed, so a quorum is now { SPELL($needed) } of { SPELL($of) }.
members = Le changement de membres est validé, et le quorum est désormais de { $needed } sur { $of }.

# learners = It does not count { $nodes }, because learners have no vote.
learners = Il ne compte pas { $nodes }, faute de droit de vote.

# unhealthy = etcd refuses the membership change, because it first wants enough voters to have been connected for five seconds.
unhealthy = etcd refuse le changement de membres, car il exige d’abord qu’assez de votants soient connectés depuis cinq secondes.

# each-of = each of { $entries }
each-of = chacune des entrées { $entries }

# each-of-many = each of { SPELL($count) } writes
each-of-many = chacune des { $count } écritures

# committed = { CAPITAL($entry) } is committed, because a majority has stored it.
committed = Le cluster a validé { $entry }, car une majorité a stocké l’entrée.

# inherited = { CAPITAL($entry) } is committed, because { $leader } had it when it was elected and then committed an entry of its own term.
inherited = Le cluster a validé { $entry }, car { $leader } avait l’entrée lors de son élection, puis en a validé une de son propre mandat.

# repeated = { CAPITAL($entry) } is committed, because it was requested again.
repeated = Le cluster a validé { $entry }, car la requête a été répétée.

# overruled = { CAPITAL($entry) } is lost, because a conflicting entry was committed instead.
overruled = Le cluster a perdu { $entry }, car une entrée en conflit a été validée à sa place.

# discarded = { CAPITAL($entry) } is lost: it was never committed, and { $nodes } discarded it.
discarded = Le cluster a perdu { $entry }, car l’entrée, jamais validée, a été supprimée sur { $nodes }.

# vanished = { CAPITAL($entry) } is lost, because no log has it.
vanished = Le cluster a perdu { $entry }, qui ne figure dans aucun journal.

# sent-to-crashed = { CAPITAL($entry) } is lost: it was sent to { $node }, which is down, and no log has it.
sent-to-crashed = Le cluster a perdu { $entry } : son destinataire { $node } est arrêté, et aucun journal n’en a trace.

# awaits-entry = { CAPITAL($entry) } is undecided until { $leader } commits an entry of its own term.
awaits-entry = { CAPITAL($entry) } reste en suspens jusqu’à ce que { $leader } valide une entrée de son mandat.

# doomed = { CAPITAL($entry) } is undecided, but { $leader } lacks it, so its next commit would rule it out.
doomed = { CAPITAL($entry) } reste en suspens, mais manque à { $leader }, dont la prochaine validation l’exclurait.

# awaits-quorum = { CAPITAL($entry) } is undecided: it is on { $nodes }, and survives if the next leader to commit has it.
awaits-quorum = { CAPITAL($entry) } reste en suspens sur { $nodes }, et survit si le prochain leader qui valide détient l’entrée.

# under-way = { CAPITAL($entry) } is undecided, because it may still reach a leader.
under-way = { CAPITAL($entry) } reste en suspens, car la requête peut encore atteindre un leader.

# untold = Its client cannot know that it succeeded.
untold = Son client ne peut pas savoir qu’elle a réussi.

# current = That is the latest committed value.
current = C’est la dernière valeur validée.

# unanswered = The read at { $node } failed rather than risk a stale value.
unanswered = La lecture sur { $node } a échoué plutôt que de risquer une valeur périmée.

# unanswered-down = The read failed because { $node } was unavailable, so its client has to ask another node.
unanswered-down = La lecture a échoué, car { $node } était indisponible, et son client doit interroger un autre nœud.

# duplicate = the duplicate of { $from }'s { $kind }
duplicate = le message dupliqué de { $from } ({ $kind })

# delayed = { $from }'s delayed { $kind }
delayed = le message retardé de { $from } ({ $kind })

# acknowledgement = acknowledgement
acknowledgement = acquittement

# vote = vote
vote = vote

# message-lost = { CAPITAL($message) } never reached { $to }.
message-lost = { CAPITAL($message) } n’a jamais atteint { $to }.

# message-idle = { CAPITAL($message) } has reached { $to }, and changed nothing.
message-idle = { CAPITAL($message) } a atteint { $to } sans rien changer.

# message-counted = { CAPITAL($message) } has reached { $to }, which counts each node only once.
message-counted = { CAPITAL($message) } a atteint { $to }, qui ne compte chaque nœud qu’une fois.

# message-handled = { $to } handled { $message } like any other.
message-handled = { $to } a traité { $message } comme tout autre.

# held = { $from }'s { $kind } to { $to } is still being held.
held = Le message de { $from } à { $to } ({ $kind }) est toujours retenu.

# resent = { $leader } sent { $nodes } again what had been dropped.
resent = { $leader } a renvoyé à { $nodes } ce qui avait été perdu.

# dropped = The cluster has carried on without what was dropped.
dropped = Le cluster a continué sans ce qui a été perdu.

# majority = Only the side with { $nodes } can commit.
majority = Seul le côté de { $nodes } peut valider.

# minority = Without a quorum, { $nodes } can win no election.
minority = Sans quorum, toute élection de { $nodes } échoue.

# elections = That took { SPELL($count) } elections.
elections = Il a fallu { $count } élections.

# unaware = { $node } still believes that it leads.
unaware = { $node } croit toujours diriger.

# snapshot = It sent a snapshot in place of the entries that it had discarded.
snapshot = Il a envoyé un snapshot à la place des entrées qu’il avait supprimées.

# all-committed = { CAPITAL($entries) } are committed, because a majority has stored them.
all-committed = Le cluster a validé { $entries }, car une majorité a stocké ces entrées.

# message-discarded = TCP discarded { $message } before Raft could see it, so { $to } received the request only once.
message-discarded = TCP a écarté { $message } avant que Raft ne le voie, donc { $to } n’a reçu la requête qu’une fois.

# leads-now = { $leader } now leads the cluster.
leads-now = { $leader } dirige maintenant le cluster.

# gap = The cluster was without a working leader for { $time }.
gap = Le cluster est resté { $time } sans leader opérationnel.

# deposed = { $node } returned with a higher term and deposed { $leader }, which PreVote would have prevented.
deposed = { $node } est revenu avec un mandat plus élevé et a destitué { $leader }, ce que PreVote aurait évité.

# full-disk = { $leader } leads, but it cannot store another write, because its disk is full.
full-disk = { $leader } dirige, mais ne peut plus rien stocker, car son disque est plein.

# too-few-disks = { $leader } cannot commit another write, because only { SPELL($count) } of { SPELL($of) } voters can store it.
too-few-disks = { $leader } ne peut plus rien valider, car il n’a que { $count } des { $of } votants pour stocker.

# split-votes = The votes were split in { SPELL($count) } of them.
split-votes = Les voix ont été partagées dans { $count } d’entre elles.

# outdated-logs = With an outdated log, { $nodes } could not win.
outdated-logs = Un journal en retard a empêché { $nodes } de gagner.

# no-promise = Its client never got OK, so no promise was broken.
no-promise = Son client n’a jamais reçu OK, donc aucune promesse n’est rompue.

# message-outdated = { CAPITAL($message) } has reached { $to }, and changed nothing, because its term is outdated.
message-outdated = { CAPITAL($message) } a atteint { $to } sans rien changer, car son mandat est périmé.

# client-waits = A client is still waiting for its answer.
client-waits = Un client attend toujours sa réponse.

# survived-deletion = Everything that was committed survived, including { $entry }.
survived-deletion = Tout ce qui était validé a survécu, y compris { $entry }.

# head-start = Its fast clock gave { $leader } a head start, but the election was safe, because { $leader } still needed the votes of a majority.
head-start = Son horloge rapide a avantagé { $leader }, mais l’élection est restée sûre, car { $leader } avait toujours besoin des voix d’une majorité.

# each-of-many-changes = each of { SPELL($count) } writes and deletions
each-of-many-changes = chacune des { $count } écritures et suppressions

# wins = { CAPITAL($later) } wins over { $earlier }, because it reached the leader later.
wins = { CAPITAL($later) } l’emporte sur { $earlier }, car sa requête a atteint le leader plus tard.

# recent-writes = The cluster has committed { $committed } of the last { $count } writes, and has acknowledged { $acknowledged }.
recent-writes = Le cluster a validé { $committed } des { $count } dernières écritures, et en a acquitté { $acknowledged }.

# retried = The client has sent { $entry } { SPELL($count) } times, so it has that many entries, none of which is committed.
retried = Le client a envoyé { $entry } { $count } fois, d’où autant d’entrées, dont aucune n’est validée.

# campaigns = { $node } cannot reach the leader, so it keeps starting elections in ever higher terms.
campaigns = { $node } ne joint pas le leader et lance donc des élections pour des mandats toujours plus élevés.

# leads-without-vote = { $leader } is now a learner without a vote, but the raft crate lets it go on leading.
leads-without-vote = { $leader } est maintenant un apprenant sans vote, mais le crate raft le laisse rester leader.

# handover = { $leader } was trying to hand over to { $node }, and a leader drops all writes meanwhile.
handover = { $leader } tentait de passer la main à { $node }, et un leader rejette toute écriture pendant ce temps.
