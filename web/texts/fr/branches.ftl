# open = Branches…
open = Branches…

# open-hint = Compare, rename or delete the branches of this run
open-hint = Comparer, renommer ou supprimer les branches de cette exécution

# title = Branches
title = Branches

# note = Acting at an earlier moment starts a new branch. If you delete a branch, any branches that grew from it are kept and attached to its parent.
note = Agir à un moment passé crée une nouvelle branche. Si vous supprimez une branche, celles qui en sont issues sont conservées et rattachées à sa branche parente.

# back-to = Back to { $branch }
back-to = Retour à { $branch }

# name = Name
name = Nom

# rename-hint = Name of { $branch }. Press Enter to rename it
rename-hint = Nom de { $branch }. Appuyez sur Entrée pour la renommer

# starts-from = Starts from
starts-from = Origine

# run-start = the start
run-start = le début

# after-start = { $parent }, at the start
after-start = { $parent }, au début

# after-event = { $parent }, after event { GROUPED($event) }
after-event = { $parent }, après l’événement { GROUPED($event) }

# events = Events
events = Événements

# trace-hash = Trace hash
trace-hash = Empreinte

# computing = computing…
computing = calcul…

# actions = Actions
actions = Actions

# shown = current
shown = actuelle

# show = Show
show = Voir

# delete = Delete
delete = Supprimer

# delete-hint = Delete this branch. You can undo this until you delete another one
delete-hint = Supprimer cette branche. Vous pouvez annuler tant que vous n’en supprimez pas une autre

# delete-shown-hint = Switch to another branch before you delete this one
delete-shown-hint = Passez à une autre branche avant de supprimer celle-ci

# was-deleted = Deleted “{ $branch }”.
was-deleted = « { $branch } » a été supprimée.

# undo = Undo
undo = Annuler

# compare = Compare
compare = Comparer

# compare-with = with
compare-with = à

# find-difference = Find first difference
find-difference = Trouver la première différence

# only-one = There is only one branch so far. To start another, go back in time and do something different.
only-one = Il n’y a encore qu’une branche. Pour en créer une autre, remontez le temps et agissez autrement.

# are-same = The branches are identical for all { GROUPED($events) } events of the shorter one.
are-same = Les branches sont identiques sur les { GROUPED($events) } événements de la plus courte.

# first-difference = The branches diverge at event { GROUPED($event) }:
first-difference = Les branches divergent à l’événement { GROUPED($event) } :

# go-there = Show in { $branch }
go-there = Voir dans { $branch }

# timelines = Timelines of both branches
timelines = Chronologie des deux branches

# without-leader = no leader for { $seconds } s
without-leader = { $seconds } s sans leader

# at-end = At the end of each branch
at-end = À la fin de chaque branche

# same-nodes = Identical in both branches: { $nodes }
same-nodes = Sans différence entre les deux branches : { $nodes }

# compute-hash = Compute hash
compute-hash = Calculer l’empreinte

# hash-of-events = of { GROUPED($events) } events:
hash-of-events = de { GROUPED($events) } événements :

# copy-hash = Copy hash
copy-hash = Copier l’empreinte

# hash-note = The hash identifies the current branch up to its latest event, and it is the same on every machine. To compute it from the saved file, run:
hash-note = L’empreinte identifie la branche actuelle jusqu’à son dernier événement, et elle est la même sur toutes les machines. Pour la calculer à partir du fichier enregistré, lancez :

# crashed = { $node } crashed
crashed = { $node } en panne

# restarted = { $node } restarted
restarted = { $node } redémarré

# paused = { $node } paused
paused = { $node } en pause
