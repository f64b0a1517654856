

# change = Making a change
change = Faire une modification

# write = Writing { $value }
write = Écrire { $value }

# election = The election
election = L’élection

# read = Reading { $key }
read = Lire { $key }

# recovery = { $node }'s recovery
recovery = La reprise de { $node }

# members = The membership change
members = Le changement de membres

# others = Recent stories:
others = Récits récents :

# no-story = The next write or election will appear here, step by step.
no-story = La prochaine écriture ou élection sera racontée ici pas à pas.

# rule = The rule that decided
rule = La règle qui a décidé

# variables = The message and the variables
variables = Le message et les variables

# only-message = The message
only-message = Le message

# other-checks = Other checks, and what the paper says
other-checks = Les autres vérifications et l’article

# asked = A client sends it to { $nodes }
asked = Un client l’envoie à { $nodes }

# forwarded = { $node } forwards it to the leader
forwarded = { $node } la transmet au leader

# appended = { $nodes } appends { $entry } as entry { $index }
appended = { $nodes } ajoute { $entry } comme entrée { $index }

# stored = { $count ->
#     [one] { $nodes } stores it
#    *[other] { $nodes } store it
# }
stored = { $count ->
    [one] { $nodes } la stocke
   *[other] { $nodes } la stockent
}

# acknowledged = { $count ->
#     [one] { $nodes } acknowledges it
#    *[other] { $nodes } acknowledge it
# }
acknowledged = { $count ->
    [one] { $nodes } l’acquitte
   *[other] { $nodes } l’acquittent
}

# decided = { $nodes } acknowledges it: a majority, so it is committed
decided = { $nodes } complète la majorité : validée

# decided-by-disk = { $nodes }'s own disk completes a majority: committed
decided-by-disk = Le disque de { $nodes } complète la majorité : validée

# committed = { $nodes } commits it
committed = { $nodes } la valide

# committed-with = { $nodes } commits it with an entry of term { $term }
committed-with = { $nodes } la valide avec une entrée du mandat { $term }

# applied = { $count ->
#     [one] { $nodes } applies it
#    *[other] { $nodes } apply it
# }
applied = { $count ->
    [one] { $nodes } l’applique
   *[other] { $nodes } l’appliquent
}

# applied-and-responded = { $nodes } applies it and responds
applied-and-responded = { $nodes } l’applique et répond

# learned = { $count ->
#     [one] { $nodes } learns of the commit and applies it
#    *[other] { $nodes } learn of the commit and apply it
# }
learned = { $count ->
    [one] { $nodes } apprend la validation et l’applique
   *[other] { $nodes } apprennent la validation et l’appliquent
}

# executed = { $count ->
#     [one] { $nodes } executes the command
#    *[other] { $nodes } execute the command
# }
executed = { $count ->
    [one] { $nodes } exécute la commande
   *[other] { $nodes } exécutent la commande
}

# responded = The client receives its response
responded = Le client reçoit sa réponse

# failed = The client's request ends in an error
failed = La requête du client finit en erreur

# refused = { $count ->
#     [one] { $nodes } rejects it: conflict
#    *[other] { $nodes } reject it: conflict
# }
refused = { $count ->
    [one] { $nodes } la rejette : conflit
   *[other] { $nodes } la rejettent : conflit
}

# printed = kubectl prints { $text }
printed = kubectl affiche { $text }

# crashed = { $nodes } crashes
crashed = { $nodes } tombe en panne

# lost = { $nodes } crashes and loses it
lost = { $nodes } tombe en panne et la perd

# cut-off = { $leader } is cut off from { $nodes }
cut-off = { $leader } est coupé de { $nodes }

# reconnected = { $leader } can reach { $nodes } again
reconnected = { $leader } peut de nouveau joindre { $nodes }

# healed = The network heals
healed = Le réseau est rétabli

# stepped-down = { $count ->
#     [one] { $nodes } steps down
#    *[other] { $nodes } step down
# }
stepped-down = { $count ->
    [one] { $nodes } se retire
   *[other] { $nodes } se retirent
}

# succeeded-with = { $nodes } takes over, and has the entry
succeeded-with = { $nodes } prend le relais et détient l’entrée

# succeeded-without = { $nodes } takes over without the entry
succeeded-without = { $nodes } prend le relais sans l’entrée

# retried = { $nodes } appends the client's retry as entry { $index }
retried = { $nodes } ajoute le nouvel essai du client comme entrée { $index }

# overwritten = { $count ->
#     [one] { $nodes } overwrites it
#    *[other] { $nodes } overwrite it
# }
overwritten = { $count ->
    [one] { $nodes } l’écrase
   *[other] { $nodes } l’écrasent
}

# superseded = { $nodes } commits a conflicting entry, so this one is lost
superseded = { $nodes } valide une entrée en conflit, donc celle-ci est perdue

# replaced = { $count ->
#     [one] { $nodes } replaces its data with a snapshot
#    *[other] { $nodes } replace their data with a snapshot
# }
replaced = { $count ->
    [one] { $nodes } remplace ses données par un snapshot
   *[other] { $nodes } remplacent leurs données par un snapshot
}

# polled = { $count ->
#     [one] { $nodes } starts a PreVote round
#    *[other] { $nodes } start a PreVote round
# }
polled = { $count ->
    [one] { $nodes } lance un tour de PreVote
   *[other] { $nodes } lancent un tour de PreVote
}

# stood = { $count ->
#     [one] { $nodes } starts an election
#    *[other] { $nodes } start an election
# }
stood = { $count ->
    [one] { $nodes } lance une élection
   *[other] { $nodes } lancent une élection
}

# stood-for = { $nodes } starts an election for term { $term }
stood-for = { $nodes } lance l’élection du mandat { $term }

# voted = { $count ->
#     [one] { $nodes } votes for { $candidate }
#    *[other] { $nodes } vote for { $candidate }
# }
voted = { $count ->
    [one] { $nodes } vote pour { $candidate }
   *[other] { $nodes } votent pour { $candidate }
}

# denied = { $count ->
#     [one] { $nodes } refuses to vote for { $candidate }
#    *[other] { $nodes } refuse to vote for { $candidate }
# }
denied = { $count ->
    [one] { $nodes } refuse de voter pour { $candidate }
   *[other] { $nodes } refusent de voter pour { $candidate }
}

# counted = { $count ->
#     [one] { $candidate } receives the vote of { $nodes }
#    *[other] { $candidate } receives the votes of { $nodes }
# }
counted = { $count ->
    [one] { $candidate } reçoit la voix de { $nodes }
   *[other] { $candidate } reçoit les voix de { $nodes }
}

# elected = { $nodes }'s vote completes a majority: { $candidate } wins
elected = { $nodes } complète la majorité : { $candidate } gagne

# won = { $nodes } becomes the leader
won = { $nodes } devient leader

# promoted = { $nodes } becomes the primary
promoted = { $nodes } devient primaire

# followed = { $count ->
#     [one] { $nodes } follows { $leader }
#    *[other] { $nodes } follow { $leader }
# }
followed = { $count ->
    [one] { $nodes } suit { $leader }
   *[other] { $nodes } suivent { $leader }
}

# ignored = { $candidate }'s request is ignored by { $nodes }
ignored = La demande de { $candidate } est ignorée par { $nodes }

# split = The vote in term { $term } is split
split = Les voix sont partagées au mandat { $term }

# asked-to-read = A client asks { $nodes }
asked-to-read = Un client interroge { $nodes }

# redirected = The client is redirected to { $leader }
redirected = Le client est redirigé vers { $leader }

# moved = The client moves to { $node }
moved = Le client passe à { $node }

# read-locally = { $nodes } answers from its own copy
read-locally = { $nodes } répond avec sa propre copie

# read-appended = { $nodes } appends the read as entry { $index }
read-appended = { $nodes } ajoute la lecture comme entrée { $index }

# asked-for-index = { $nodes } asks { $leader } how much is committed
asked-for-index = { $nodes } demande à { $leader } ce qui est validé

# awaited-commit = { $nodes } must first commit in its own term
awaited-commit = { $nodes } doit d’abord valider une entrée de son mandat

# checked = { $nodes } checks that it still leads
checked = { $nodes } vérifie qu’il est encore leader

# confirmed = The leader is confirmed by { $nodes }
confirmed = Le leader est confirmé par { $nodes }

# convinced = { $nodes }'s confirmation completes a majority
convinced = La confirmation de { $nodes } complète la majorité

# granted-index = { $nodes } replies that entry { $index } is committed
granted-index = { $nodes } répond que l’entrée { $index } est validée

# had-index = { $nodes } has applied entry { $index }
had-index = { $nodes } a appliqué l’entrée { $index }

# awaited-index = { $nodes } waits to apply entry { $index }
awaited-index = { $nodes } attend d’appliquer l’entrée { $index }

# found = The client reads: { $value }
found = Le client lit : { $value }

# found-stale = The client reads: { $value }, which is stale
found-stale = Le client lit : { $value }, un résultat périmé

# restarted = { $nodes } starts with its log up to entry { $index }
restarted = { $nodes } démarre avec son journal jusqu’à l’entrée { $index }

# started-empty = { $nodes } starts with an empty log
started-empty = { $nodes } démarre avec un journal vide

# lagged = Its catalog lags, because it does not know what is committed
lagged = Son catalogue est en retard, car il ignore ce qui est validé

# rejected = { $nodes } has no matching entry at index { $index }
rejected = { $nodes } n’a pas d’entrée { $index } concordante

# backed-up = { $nodes } goes back to entry { $index }
backed-up = { $nodes } recule jusqu’à l’entrée { $index }

# truncated = { $nodes } deletes its log from entry { $index } on
truncated = { $nodes } efface son journal à partir de l’entrée { $index }

# received = { $nodes } appends { $entries }
received = { $nodes } ajoute { $entries }

# applied-up-to = { $nodes } applies its log up to entry { $index }
applied-up-to = { $nodes } applique son journal jusqu’à l’entrée { $index }

# caught-up = { $nodes } has caught up with the leader
caught-up = { $nodes } a rattrapé le leader

# configured = For { $nodes }, a majority is now { $needed } of { $of }
configured = Pour { $nodes }, la majorité est désormais de { $needed } sur { $of }

# joint = For { $nodes }, decisions now need two majorities
joint = Pour { $nodes }, décider exige désormais deux majorités

# removed = { $nodes } shuts down
removed = { $nodes } s’arrête

# ahead = Still to come:
ahead = À venir :

# ahead-response = A leader appends it, or the request fails
ahead-response = Un leader l’ajoute, ou la requête échoue

# ahead-storing = The followers store it
ahead-storing = Les suiveurs la stockent

# ahead-majority = A majority acknowledges it
ahead-majority = Une majorité l’acquitte

# ahead-fate = A later leader commits or replaces it
ahead-fate = Un leader ultérieur la valide ou la remplace

# ahead-applying = The leader applies it
ahead-applying = Le leader l’applique

# ahead-learning = The followers learn of the commit
ahead-learning = Les suiveurs apprennent la validation

# ahead-timeout = A node starts an election
ahead-timeout = Un nœud lance une élection

# ahead-votes = A candidate wins if a majority votes for it
ahead-votes = Un candidat gagne si une majorité vote pour lui

# ahead-overwriting = The nodes that still have it overwrite it
ahead-overwriting = Les nœuds qui l’ont encore l’écrasent

# ahead-confirmation = A majority confirms the leader
ahead-confirmation = Une majorité confirme le leader

# ahead-result = The client receives a value or an error
ahead-result = Le client reçoit une valeur ou une erreur

# ahead-contact = A leader makes contact
ahead-contact = Un leader prend contact

# ahead-catching-up = The node applies all that is committed
ahead-catching-up = Le nœud applique tout ce qui est validé

# no-rule = No rule of Raft decides anything in this step.
no-rule = Aucune règle de Raft n’intervient à ce pas.

# meter-confirmed = { $count } of { $of } confirmed
meter-confirmed = confirmé : { $count } sur { $of }

# meter-read = read
meter-read = lecture

# newer = { $value }, not { $newer }
newer = { $value }, et non { $newer }

# timed-out = { $nodes }'s timer runs out first
timed-out = Le délai de { $nodes } expire en premier

# deletion = Deleting { $key }
deletion = Supprimer { $key }

# unanswered = The client gets no answer
unanswered = Le client ne reçoit pas de réponse

# end = This is the end of the story.
end = Le récit s’arrête ici.

# rafts-rule = Raft's rule
rafts-rule = La règle de Raft

# details = Details
details = Détails
