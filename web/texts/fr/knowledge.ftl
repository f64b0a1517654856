# see = See what { $node } knows
see = Voir ce que sait { $node }

# reveal = Seen by { $node }. Show everything
reveal = Vu par { $node }. Tout montrer

# key = while presenting, show what one node knows, or everything again
key = en présentation, montrer ce que sait un nœud, ou de nouveau tout

# noticed = What { $node } has noticed
noticed = Ce que { $node } a remarqué

# hint = Click another node to see what that one knows.
hint = Un clic sur un autre nœud montre ce qu’il sait.

# follows = { $node } keeps hearing from { $leader }, so it believes that { $leader } leads term { $term }.
follows = { $node } entend toujours { $leader }, et croit donc que { $leader } dirige le mandat { $term }.

# silence = { $node } no longer hears from { $leader }. It cannot tell whether { $leader } has crashed, is cut off or is merely slow.
silence = { $node } n’entend plus { $leader }. Il ne peut pas savoir si { $leader } est en panne, isolé ou simplement lent.

# leaderless = { $node } knows no leader, and waits to hear from one.
leaderless = { $node } ne connaît aucun leader et attend d’en entendre un.

# stands = { $node } waits for more votes. It cannot tell whether they are late or will never come.
stands = { $node } attend d’autres voix. Il ne peut pas savoir si elles tardent ou ne viendront jamais.

# leads = { $node } has recently heard from a quorum, and believes that it still leads term { $term }.
leads = { $node } a récemment entendu un quorum et croit toujours diriger le mandat { $term }.

# unheard = { $node } has not heard from a quorum lately. It cannot tell whether the others have elected a new leader.
unheard = { $node } n’a pas entendu de quorum récemment. Il ne peut pas savoir si les autres ont élu un nouveau leader.

# paused = { $node } is paused, and notices nothing.
paused = { $node } est en pause et ne remarque rien.

# down = { $node } is down. Of all that it knew, only what is on its disk remains.
down = { $node } est arrêté. De ce qu’il savait, il ne reste que ce qui est sur son disque.

# just-now = heard from just now
just-now = entendu à l’instant

# ago = last heard from { $time } ago
ago = entendu il y a { $time }

# as-leader = { $heard }, as the leader of term { $term }
as-leader = { $heard }, comme leader du mandat { $term }

# as-candidate = { $heard }, as a candidate in term { $term }
as-candidate = { $heard }, comme candidat au mandat { $term }

# never = not heard from since startup
never = aucune nouvelle depuis le démarrage

# never-short = no news
never-short = rien

# acknowledged = has acknowledged the log up to entry { $index }
acknowledged = a acquitté le journal jusqu’à l’entrée { $index }

# silent = { $node } no longer hears from { $leader }.
silent = { $node } n’entend plus { $leader }.
