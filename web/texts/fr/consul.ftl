# failed = Through gossip, { $node } declares { $member } failed. That starts no election, because Raft has its own timers.
failed = Par gossip, { $node } tient { $member } pour défaillant. Cela ne lance aucune élection, car Raft a ses propres minuteurs.

# returned = Through gossip, { $node } now regards { $member } as alive again.
returned = Par gossip, { $node } tient de nouveau { $member } pour vivant.

# loyal = { $node } gives { $candidate } no vote, because it regards { $leader } as its leader until its own timer expires.
loyal = { $node } ne vote pas pour { $candidate }, car il tient { $leader } pour son leader jusqu’à l’expiration de son propre minuteur.

# health = health
health = santé

# about = Raft: dead servers lose their vote
about = Raft : un serveur mort perd sa voix

# removes = { $node }'s Autopilot removes the failed server { $member } from the configuration, which etcd would leave to an operator.
removes = L’Autopilot de { $node } retire le serveur défaillant { $member } de la configuration, ce qu’etcd laisserait à un opérateur.

# adds = Because { $member } is alive again, { $node } adds it to the configuration, at first without a vote.
adds = Comme { $member } est de nouveau vivant, { $node } l’ajoute à la configuration, d’abord sans droit de vote.

# promotes = { $member } has been healthy for at least 10 s, so { $node }'s Autopilot makes it a voter again.
promotes = { $member } est sain depuis au moins 10 s, donc l’Autopilot de { $node } en refait un votant.

# removed = Autopilot has removed { $nodes }, so a quorum is now { SPELL($needed) } of { SPELL($of) }.
removed = Autopilot a retiré { $nodes }, et le quorum est donc désormais de { $needed } sur { $of }.

# restored = Autopilot lets { $nodes } vote again, so a quorum is now { SPELL($needed) } of { SPELL($of) }.
restored = Autopilot a rendu le droit de vote à { $nodes }, et le quorum est donc désormais de { $needed } sur { $of }.

# stranger = { $node } gives no vote, because { $candidate } is not in its configuration.
stranger = { $node } ne donne pas sa voix, car { $candidate } n’est pas dans sa configuration.

# does-not-stand = { $node } gives up on its silent leader, but starts no election, because it is not a voter.
does-not-stand = { $node } cesse d’attendre son leader muet, mais ne lance pas d’élection, car il n’est pas votant.

# voters = { $node }'s configuration gives a vote to { $nodes }.
voters = La configuration de { $node } donne le droit de vote à { $nodes }.
