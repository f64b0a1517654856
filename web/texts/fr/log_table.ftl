# title = Table of logs
title = Tableau des journaux

# heading = What can happen from here?
heading = Que peut-il arriver ensuite ?

# edit = Edit the logs
edit = Modifier les journaux

# back = Back to the table
back = Retour au tableau

# hint = Each digit is an entry's term. You can also paste a table.
hint = Chaque chiffre est le mandat d’une entrée. Vous pouvez aussi coller un tableau.

# stale = The grid shows the last table that could be read.
stale = La grille montre le dernier tableau qui a pu être lu.

# examples = Examples
examples = Exemples

# random = Random
random = Au hasard

# undo = Undo
undo = Annuler

# add-node = Add a node
add-node = Ajouter un nœud

# start = Start the cluster here
start = Démarrer le cluster ici

# no-start = No cluster can start from impossible logs.
no-start = Aucun cluster ne peut partir de journaux impossibles.

# variants = Variants
variants = Variantes

# no-op = A new leader appends a no-op entry
no-op = Un nouveau leader ajoute une entrée no-op

# fast-back-up = The leader goes back by whole terms
fast-back-up = Le leader recule par mandats entiers

# append = Append an entry to the log of { $node }
append = Ajouter une entrée au journal de { $node }

# settings = Settings of { $node }
settings = Réglages de { $node }

# entry = Entry { $index } of term { $term } on { $node }
entry = Entrée { $index } du mandat { $term } sur { $node }

# term = Term
term = Mandat

# delete = Delete
delete = Supprimer

# leads = leader
leads = leader

# down = down
down = en panne

# unknown = unknown log
unknown = journal inconnu

# nobody = nobody
nobody = personne

# first-index = First index
first-index = Premier index

# remove-node = Remove the node
remove-node = Retirer le nœud

# from-paper = Figure { $figure } of the Raft paper
from-paper = Figure { $figure } de l’article sur Raft

# example-majority = A majority is not enough
example-majority = Une majorité ne suffit pas

# example-longest = The longest log loses
example-longest = Le plus long journal perd

# example-two-leaders = Lost only after several elections
example-two-leaders = Perdue seulement après plusieurs élections

# example-impossible = Impossible logs
example-impossible = Journaux impossibles

# example-unknown = Two logs are unknown
example-unknown = Deux journaux sont inconnus

# reach = Can Raft reach these logs?
reach = Raft peut-il produire ces journaux ?

# reached = { $elections ->
#     [0] Yes, without any election.
#     [one] Yes, with one election.
#    *[other] Yes, with { SPELL($elections) } elections.
# }
reached = { $elections ->
    [0] Oui, sans aucune élection.
    [one] Oui, en une élection.
   *[other] Oui, en { SPELL($elections) } élections.
}

# unshown = { $count ->
#     [one] This history needs a leader in term { $terms }, which the table does not show.
#    *[other] This history needs leaders in terms { $terms }, which the table does not show.
# }
unshown = { $count ->
    [one] Ce scénario exige un leader au mandat { $terms }, que le tableau ne montre pas.
   *[other] Ce scénario exige des leaders aux mandats { $terms }, que le tableau ne montre pas.
}

# violated = No: { $property } (§{ $section }).
violated = Non : { $property } (§{ $section }).

# assumed = Taken as given: { $facts }
assumed = On tient ceci pour acquis. { $facts }

# no-history = No history was found.
no-history = Aucun scénario n’a été trouvé.

# possible = Raft *can* reach these logs.
possible = Raft *peut* produire ces journaux.

# impossible = Raft can *never* reach these logs.
impossible = Raft ne peut *jamais* produire ces journaux.

# pointless = There is no answer for impossible logs.
pointless = Il n’y a pas de réponse pour des journaux impossibles.

# leaders = Who can become leader?
leaders = Qui peut devenir leader ?

# winners = { $nodes }.
winners = { $nodes }.

# no-winner = Nobody.
no-winner = Personne.

# perhaps-winners = For { $nodes }, it may depend on the unknown logs.
perhaps-winners = Pour { $nodes }, cela peut dépendre des journaux inconnus.

# verdict = { $verdict ->
#     [yes] yes
#     [no] no
#    *[unknown] perhaps
# }
verdict = { $verdict ->
    [yes] oui
    [no] non
   *[unknown] peut-être
}

# voters = { $nodes } would vote for it
voters = aurait le soutien de { $nodes }

# few-voters = only { $nodes } would vote for it
few-voters = n’aurait que le soutien de { $nodes }

# no-voters = nobody else would vote for it
no-voters = aucun autre ne voterait pour lui

# open-voters = it may depend on the unknown logs
open-voters = cela peut dépendre des journaux inconnus

# can-win = { $verdict ->
#     [yes] { $node } *can* become leader.
#     [no] { $node } *cannot* become leader.
#    *[unknown] Whether { $node } can become leader may depend on the unknown logs.
# }
can-win = { $verdict ->
    [yes] { $node } *peut* devenir leader.
    [no] { $node } *ne peut pas* devenir leader.
   *[unknown] L’élection de { $node } peut dépendre des journaux inconnus.
}

# longest-loses = { $node } has the longest log, and yet it *cannot* become leader.
longest-loses = { $node } a le plus long journal, et pourtant il *ne peut pas* devenir leader.

# survival = What is certain to survive if all nodes restart?
survival = Qu’est-ce qui survit à coup sûr si tous les nœuds redémarrent ?

# safe = { $count ->
#     [0] None of these entries.
#     [one] Entry { $first }.
#     [2] Entries { $first } and { $last }.
#    *[other] Entries { $first } to { $last }.
# }
safe = { $count ->
    [0] Aucune de ces entrées.
    [one] L’entrée { $first }.
   *[other] Les entrées { $first } à { $last }.
}

# none-known = No entry is known to be certain.
none-known = Aucune entrée n’est connue comme certaine.

# fate = { $fate ->
#     [certain] certain to survive
#     [doomed] must go
#     [depends] depends on the next leaders
#    *[unknown] undecided
# }
fate = { $fate ->
    [certain] survit à coup sûr
    [doomed] condamnée
    [depends] dépend des prochains leaders
   *[unknown] sort indéterminé
}

# ask-entry = Click any entry to ask about it.
ask-entry = Cliquez sur une entrée pour connaître son sort.

# loss = Can entry { $index } of term { $term } be lost?
loss = L’entrée { $index } du mandat { $term } peut-elle être perdue ?

# loss-answer = { $fate ->
#     [certain] No, every future leader has it.
#     [doomed] Yes, it can never be committed.
#     [depends] Yes, depending on the next leaders.
#    *[unknown] Undecided, since some logs are unknown.
# }
loss-answer = { $fate ->
    [certain] Non, tout futur leader la possède.
    [doomed] Oui, elle ne pourra jamais être validée.
    [depends] Oui, selon les prochains leaders.
   *[unknown] On ne sait pas, car certains journaux sont inconnus.
}

# entry-fate = { $fate ->
#     [certain] *Entry { $index } of term { $term }* is certain to survive.
#     [doomed] *Entry { $index } of term { $term }* can never be committed.
#     [depends] *Entry { $index } of term { $term }* can survive or be lost, depending on the next leaders.
#    *[unknown] The fate of *entry { $index } of term { $term }* is undecided, since some logs are unknown.
# }
entry-fate = { $fate ->
    [certain] *L’entrée { $index } du mandat { $term }* survivra à coup sûr.
    [doomed] *L’entrée { $index } du mandat { $term }* ne pourra jamais être validée.
    [depends] *L’entrée { $index } du mandat { $term }* peut survivre ou être perdue, selon les prochains leaders.
   *[unknown] Le sort de *l’entrée { $index } du mandat { $term }* est indéterminé, car certains journaux sont inconnus.
}

# majority-loses = *Entry { $index } of term { $term }* is on { SPELL($holders) } of { SPELL($nodes) } nodes, and it can still be lost.
majority-loses = *L’entrée { $index } du mandat { $term }* est sur { SPELL($holders) } des { SPELL($nodes) } nœuds, et elle peut encore être perdue.

# repair = How does { $leader } repair the other logs?
repair = Comment { $leader } répare-t-il les autres journaux ?

# probes = Each pair is the prevLogIndex and prevLogTerm of a request.
probes = Chaque paire donne le prevLogIndex et le prevLogTerm d’une requête.

# repaired = { $count ->
#     [0] { $node } accepts { $accepted } and ends with { $log }.
#    *[other] { $node } refuses { $refused }, accepts { $accepted } and ends with { $log }.
# }
repaired = { $count ->
    [0] { $node } accepte { $accepted } et finit avec { $log }.
   *[other] { $node } refuse { $refused }, accepte { $accepted } et finit avec { $log }.
}

# backs-up = Its nextIndex goes { $plain }, or { $fast } with the fast back-up.
backs-up = Son nextIndex passe par { $plain }, ou par { $fast } avec le recul rapide.

# show-how = Show how
show-how = Voir comment

# show-loss = Show the loss
show-loss = Voir sa perte

# show-survival = Show it surviving
show-survival = Voir sa survie

# how-reached = How these logs can arise
how-reached = Comment ces journaux peuvent apparaître

# how-elected = How { $node } can become leader
how-elected = Comment { $node } peut devenir leader

# how-lost = How entry { $index } of term { $term } can be lost
how-lost = Comment l’entrée { $index } du mandat { $term } peut être perdue

# how-kept = How entry { $index } of term { $term } survives
how-kept = Comment l’entrée { $index } du mandat { $term } survit

# play = Play it on the nodes
play = Jouer sur les nœuds

# elected = { $count ->
#     [0] { $leader } wins term { $term } with its own vote.
#     [one] { $leader } wins term { $term } with the vote of { $voters }.
#    *[other] { $leader } wins term { $term } with the votes of { $voters }.
# }
elected = { $count ->
    [0] { $leader } remporte le mandat { $term } avec sa propre voix.
    [one] { $leader } remporte le mandat { $term } avec la voix de { $voters }.
   *[other] { $leader } remporte le mandat { $term } avec les voix de { $voters }.
}

# appends = { $count ->
#     [one] { $leader } appends an entry.
#    *[other] { $leader } appends { SPELL($count) } entries.
# }
appends = { $count ->
    [one] { $leader } ajoute une entrée.
   *[other] { $leader } ajoute { SPELL($count) } entrées.
}

# replicates = The leader's log reaches { $nodes }.
replicates = Le journal du leader parvient à { $nodes }.

# replicates-part = Only a part of the leader's log reaches { $nodes }.
replicates-part = Seule une partie du journal du leader parvient à { $nodes }.

# lost = No log has the entry any more.
lost = Plus aucun journal ne contient l’entrée.

# kept = Every log now has the entry.
kept = Tous les journaux contiennent à présent l’entrée.

# restarts = This begins with a restart of { $nodes }.
restarts = Tout commence par un redémarrage de { $nodes }.

# round = Term { $term }
round = Mandat { $term }

# cover = Cover the answers
cover = Masquer les réponses

# reveal = Reveal
reveal = Révéler

# reveal-all = Reveal all answers
reveal-all = Tout révéler

# ask-class = Ask the class
ask-class = Interroger la classe

# vote-headline = Each row is the log of a node, and each number is the term of an entry.
vote-headline = Chaque ligne est le journal d’un nœud, et chaque nombre est le mandat d’une entrée.

# yes = Yes
yes = Oui

# no = No
no = Non

# not-length = Voters compare the terms of the last entries first, and the lengths only if those are equal.
not-length = Les votants comparent d’abord les mandats des dernières entrées, et les longueurs seulement en cas d’égalité.

# not-best = A candidate's log must be at least as up-to-date as those of a majority, not of all nodes.
not-best = Le journal d’un candidat doit être au moins aussi à jour que ceux d’une majorité, et non de tous les nœuds.

# not-majority = An entry on a majority is not safe as long as a node without it can win an election.
not-majority = Une entrée présente sur une majorité n’est pas sûre tant qu’un nœud qui ne l’a pas peut gagner une élection.

# not-everywhere = An entry can be safe although some nodes lack it.
not-everywhere = Une entrée peut être sûre même si elle manque à certains nœuds.

# why-safe = An entry is certain to survive if every future leader must have it.
why-safe = Une entrée survit à coup sûr si tout futur leader la possède forcément.

# commit = What may { $leader } commit with these replicas?
commit = Que peut valider { $leader } avec ces réplicas ?

# backs-up-alike = Its nextIndex goes { $plain }, even with the fast back-up.
backs-up-alike = Son nextIndex fait { $plain }, même avec le recul rapide.

# one-entry = One entry per AppendEntries
one-entry = Une entrée par AppendEntries

# manual = Nodes act only when told to
manual = Les nœuds n’agissent que sur ordre

# reached-exactly = Yes, and the nodes have played a history that ends in this table.
reached-exactly = Oui, et les nœuds ont joué un historique qui aboutit à ce tableau.

# ranking = Whose log is more up-to-date?
ranking = Quel journal est le plus à jour ?

# why = Why?
why = Pourquoi ?

# acknowledgements = Whose acknowledgements count?
acknowledgements = Quels acquittements comptent ?

# applications = What may be applied next?
applications = Que peut-on appliquer ensuite ?

# commit-known = What may { $leader } commit with this matchIndex?
commit-known = Que peut valider { $leader } avec ce matchIndex ?

# majority = { $votes } of { $members }
majority = { $votes } sur { $members }

# majorities = votes: { $counts }
majorities = voix : { $counts }

# outside = not a member of { $members }
outside = pas membre de { $members }

# candidate = candidate
candidate = candidat

# initial-member = initial member
initial-member = membre initial

# snapshot = snapshot
snapshot = snapshot

# configuration = Configuration
configuration = Configuration

# configured = entry { $index } is { $members }
configured = l’entrée { $index } est { $members }

# open-fate = The fate of this entry is undecided.
open-fate = Le sort de cette entrée reste indécis.

# example-joint = Two majorities
example-joint = Deux majorités

# example-snapshot = The needed entries are compacted
example-snapshot = Les entrées requises sont compactées

# example-match = What the leader knows
example-match = Ce que sait le leader

# more = More
more = Plus

# own-configuration = Each node counts by the latest configuration in its own log. A joint one needs a majority of the old members and of the new ones, and a node that has never been a member does not stand.
own-configuration = Chaque nœud compte selon la dernière configuration de son journal. Une configuration conjointe exige la majorité des anciens membres et des nouveaux, et un nœud qui n’a jamais été membre ne se présente pas.
