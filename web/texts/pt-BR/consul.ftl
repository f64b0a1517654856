# failed = Through gossip, { $node } declares { $member } failed. That starts no election, because Raft has its own timers.
failed = Por gossip, { $node } dá { $member } como falho. Isso não inicia eleição, pois o Raft tem seus próprios temporizadores.

# returned = Through gossip, { $node } now regards { $member } as alive again.
returned = Por gossip, { $node } volta a considerar { $member } ativo.

# loyal = { $node } gives { $candidate } no vote, because it regards { $leader } as its leader until its own timer expires.
loyal = { $node } não vota em { $candidate }, pois considera { $leader } seu líder até seu próprio temporizador expirar.

# health = health
health = saúde
