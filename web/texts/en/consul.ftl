# What Consul does beside Raft. “health” labels an entry that records the health of a server.

failed = Through gossip, { $node } declares { $member } failed. That starts no election, because Raft has its own timers.
returned = Through gossip, { $node } now regards { $member } as alive again.
loyal = { $node } gives { $candidate } no vote, because it regards { $leader } as its leader until its own timer expires.
health = health

# Autopilot. “about” describes Consul in the menu of systems, and $nodes is one or more nodes.
about = Raft: dead servers lose their vote
removes = { $node }'s Autopilot removes the failed server { $member } from the configuration, which etcd would leave to an operator.
adds = Because { $member } is alive again, { $node } adds it to the configuration, at first without a vote.
promotes = { $member } has been healthy for at least 10 s, so { $node }'s Autopilot makes it a voter again.
removed = Autopilot has removed { $nodes }, so a quorum is now { SPELL($needed) } of { SPELL($of) }.
restored = Autopilot lets { $nodes } vote again, so a quorum is now { SPELL($needed) } of { SPELL($of) }.
stranger = { $node } gives no vote, because { $candidate } is not in its configuration.
does-not-stand = { $node } gives up on its silent leader, but starts no election, because it is not a voter.
voters = { $node }'s configuration gives a vote to { $nodes }.
