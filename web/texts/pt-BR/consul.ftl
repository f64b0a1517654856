# failed = Through gossip, { $node } declares { $member } failed. That starts no election, because Raft has its own timers.
failed = Por gossip, { $node } dá { $member } como falho. Isso não inicia eleição, pois o Raft tem seus próprios temporizadores.

# returned = Through gossip, { $node } now regards { $member } as alive again.
returned = Por gossip, { $node } volta a considerar { $member } ativo.

# loyal = { $node } gives { $candidate } no vote, because it regards { $leader } as its leader until its own timer expires.
loyal = { $node } não vota em { $candidate }, pois considera { $leader } seu líder até seu próprio temporizador expirar.

# health = health
health = saúde

# about = Raft: dead servers lose their vote
about = Raft: quem cai perde o voto

# removes = { $node }'s Autopilot removes the failed server { $member } from the configuration, which etcd would leave to an operator.
removes = O Autopilot de { $node } remove da configuração o servidor falho { $member }, o que o etcd deixaria para um operador.

# adds = Because { $member } is alive again, { $node } adds it to the configuration, at first without a vote.
adds = Como { $member } voltou a estar ativo, { $node } o adiciona à configuração, a princípio sem voto.

# promotes = { $member } has been healthy for at least 10 s, so { $node }'s Autopilot makes it a voter again.
promotes = { $member } está saudável há pelo menos 10 s, então o Autopilot de { $node } volta a torná-lo votante.

# removed = Autopilot has removed { $nodes }, so a quorum is now { SPELL($needed) } of { SPELL($of) }.
removed = O Autopilot removeu { $nodes }, então o quórum agora é { $needed } de { $of }.

# restored = Autopilot lets { $nodes } vote again, so a quorum is now { SPELL($needed) } of { SPELL($of) }.
restored = O Autopilot devolveu o voto a { $nodes }, então o quórum agora é { $needed } de { $of }.

# stranger = { $node } gives no vote, because { $candidate } is not in its configuration.
stranger = { $node } não dá seu voto, pois { $candidate } não está em sua configuração.

# does-not-stand = { $node } gives up on its silent leader, but starts no election, because it is not a voter.
does-not-stand = { $node } desiste de esperar seu líder, mas não inicia eleição, pois não é votante.

# voters = { $node }'s configuration gives a vote to { $nodes }.
voters = A configuração de { $node } dá voto a { $nodes }.
