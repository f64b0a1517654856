# failed = Through gossip, { $node } declares { $member } failed. That starts no election, because Raft has its own timers.
failed = Per Gossip stellt { $node } fest, dass { $member } ausgefallen ist. Das löst keine Wahl aus, denn Raft hat eigene Timer.

# returned = Through gossip, { $node } now regards { $member } as alive again.
returned = Per Gossip sieht { $node } { $member } jetzt wieder als lebendig an.

# loyal = { $node } gives { $candidate } no vote, because it regards { $leader } as its leader until its own timer expires.
loyal = { $node } gibt { $candidate } keine Stimme, weil es { $leader } als Leader ansieht, bis sein eigener Timer abläuft.

# health = health
health = Zustand
