# failed = Through gossip, { $node } declares { $member } failed. That starts no election, because Raft has its own timers.
failed = Mediante gossip, { $node } da a { $member } por caído. Eso no inicia ninguna elección, porque Raft tiene sus propios temporizadores.

# returned = Through gossip, { $node } now regards { $member } as alive again.
returned = Mediante gossip, { $node } vuelve a dar a { $member } por vivo.

# loyal = { $node } gives { $candidate } no vote, because it regards { $leader } as its leader until its own timer expires.
loyal = { $node } no vota a { $candidate }, porque tiene a { $leader } por líder hasta que venza su propio temporizador.

# health = health
health = salud
