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
