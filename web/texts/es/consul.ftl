# failed = Through gossip, { $node } declares { $member } failed. That starts no election, because Raft has its own timers.
failed = Mediante gossip, { $node } da a { $member } por caído. Eso no inicia ninguna elección, porque Raft tiene sus propios temporizadores.

# returned = Through gossip, { $node } now regards { $member } as alive again.
returned = Mediante gossip, { $node } vuelve a dar a { $member } por vivo.

# loyal = { $node } gives { $candidate } no vote, because it regards { $leader } as its leader until its own timer expires.
loyal = { $node } no vota a { $candidate }, porque tiene a { $leader } por líder hasta que venza su propio temporizador.

# health = health
health = salud

# about = Raft: dead servers lose their vote
about = Raft: los caídos pierden el voto

# removes = { $node }'s Autopilot removes the failed server { $member } from the configuration, which etcd would leave to an operator.
removes = El Autopilot de { $node } quita de la configuración al servidor caído { $member }, algo que etcd dejaría a un operador.

# adds = Because { $member } is alive again, { $node } adds it to the configuration, at first without a vote.
adds = Como { $member } vuelve a estar vivo, { $node } lo añade a la configuración, al principio sin voto.

# promotes = { $member } has been healthy for at least 10 s, so { $node }'s Autopilot makes it a voter again.
promotes = { $member } lleva al menos 10 s sano, así que el Autopilot de { $node } vuelve a hacerlo votante.

# removed = Autopilot has removed { $nodes }, so a quorum is now { SPELL($needed) } of { SPELL($of) }.
removed = Autopilot ha quitado a { $nodes }, así que el quórum es ahora { $needed } de { $of }.

# restored = Autopilot lets { $nodes } vote again, so a quorum is now { SPELL($needed) } of { SPELL($of) }.
restored = Autopilot ha devuelto el voto a { $nodes }, así que el quórum es ahora { $needed } de { $of }.

# stranger = { $node } gives no vote, because { $candidate } is not in its configuration.
stranger = { $node } no da su voto, porque { $candidate } no está en su configuración.

# does-not-stand = { $node } gives up on its silent leader, but starts no election, because it is not a voter.
does-not-stand = { $node } deja de esperar a su líder, pero no inicia ninguna elección, porque no es votante.

# voters = { $node }'s configuration gives a vote to { $nodes }.
voters = La configuración de { $node } da voto a { $nodes }.
