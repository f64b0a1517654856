# What Consul does beside Raft. The last message labels an entry that records the health of a server.

failed = Through gossip, { $node } declares { $member } failed. That starts no election, because Raft has its own timers.
returned = Through gossip, { $node } now regards { $member } as alive again.
loyal = { $node } gives { $candidate } no vote, because it regards { $leader } as its leader until its own timer expires.
health = health
