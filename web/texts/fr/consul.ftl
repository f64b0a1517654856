# failed = Through gossip, { $node } declares { $member } failed. That starts no election, because Raft has its own timers.
failed = Par gossip, { $node } tient { $member } pour défaillant. Cela ne lance aucune élection, car Raft a ses propres minuteurs.

# returned = Through gossip, { $node } now regards { $member } as alive again.
returned = Par gossip, { $node } tient de nouveau { $member } pour vivant.

# loyal = { $node } gives { $candidate } no vote, because it regards { $leader } as its leader until its own timer expires.
loyal = { $node } ne vote pas pour { $candidate }, car il tient { $leader } pour son leader jusqu’à l’expiration de son propre minuteur.

# health = health
health = santé
