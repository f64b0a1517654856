# failed = Through gossip, { $node } declares { $member } failed. That starts no election, because Raft has its own timers.
failed = Per Gossip stellt { $node } fest, dass { $member } ausgefallen ist. Das löst keine Wahl aus, denn Raft hat eigene Timer.

# returned = Through gossip, { $node } now regards { $member } as alive again.
returned = Per Gossip sieht { $node } { $member } jetzt wieder als lebendig an.

# loyal = { $node } gives { $candidate } no vote, because it regards { $leader } as its leader until its own timer expires.
loyal = { $node } gibt { $candidate } keine Stimme, weil es { $leader } als Leader ansieht, bis sein eigener Timer abläuft.

# health = health
health = Zustand

# about = Raft: dead servers lose their vote
about = Raft: Tote Server verlieren die Stimme

# removes = { $node }'s Autopilot removes the failed server { $member } from the configuration, which etcd would leave to an operator.
removes = Der Autopilot von { $node } entfernt den ausgefallenen Server { $member } aus der Konfiguration, was etcd einem Admin überließe.

# adds = Because { $member } is alive again, { $node } adds it to the configuration, at first without a vote.
adds = Weil { $member } wieder lebt, nimmt { $node } es in die Konfiguration auf, zunächst ohne Stimme.

# promotes = { $member } has been healthy for at least 10 s, so { $node }'s Autopilot makes it a voter again.
promotes = { $member } läuft seit mindestens 10 s stabil, also macht der Autopilot von { $node } es wieder zum Voter.

# removed = Autopilot has removed { $nodes }, so a quorum is now { SPELL($needed) } of { SPELL($of) }.
removed = Autopilot hat { $nodes } entfernt, ein Quorum sind also jetzt { $needed } von { $of }.

# restored = Autopilot lets { $nodes } vote again, so a quorum is now { SPELL($needed) } of { SPELL($of) }.
restored = Autopilot lässt { $nodes } wieder abstimmen, ein Quorum sind also jetzt { $needed } von { $of }.

# stranger = { $node } gives no vote, because { $candidate } is not in its configuration.
stranger = { $node } gibt keine Stimme, weil { $candidate } nicht in seiner Konfiguration ist.

# does-not-stand = { $node } gives up on its silent leader, but starts no election, because it is not a voter.
does-not-stand = { $node } gibt seinen stummen Leader auf, beginnt aber keine Wahl, weil es kein Voter ist.

# voters = { $node }'s configuration gives a vote to { $nodes }.
voters = Die Konfiguration von { $node } gibt { $nodes } eine Stimme.
