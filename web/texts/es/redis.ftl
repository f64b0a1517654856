# executed = { $node } executes { $entry } and acknowledges it at once, without waiting for its replicas.
executed = { $node } ejecuta { $entry } y lo confirma al instante, sin esperar a sus réplicas.

# written = { $node } writes { $entry } and answers OK at once, without waiting for its replicas.
written = { $node } escribe { $entry } y responde OK al instante, sin esperar a sus réplicas.

# copies = The copies of { $entry } are still on their way from { $leader } to its replicas.
copies = Las copias de { $entry } aún viajan de { $leader } a sus réplicas.

# catalogs = Each replica applies { $entry } as soon as its copy arrives.
catalogs = Cada réplica aplica { $entry } en cuanto llega su copia.

# patience = Each node has a sentinel, which watches the primary. The sentinels wait { $time } for it to answer.
patience = Cada nodo tiene un centinela que vigila al primario. Los centinelas esperan { $time } a que responda.

# suspected = { $node }'s sentinel now regards { $primary } as down, but it needs the others to agree.
suspected = El centinela de { $node } ya da a { $primary } por caído, pero necesita que los demás coincidan.

# confirmed = { $node }'s sentinel learns that a quorum regards { $primary } as down.
confirmed = El centinela de { $node } sabe ya que un quórum da a { $primary } por caído.

# authorised = A majority elects { $node }'s sentinel to carry out the failover.
authorised = Una mayoría elige al centinela de { $node } para realizar la conmutación.

# unauthorised = { $node }'s sentinel has not won enough votes to carry out a failover. It may try only once every { $time }.
unauthorised = El centinela de { $node } no ha logrado votos suficientes para una conmutación. Solo puede intentarlo una vez cada { $time }.

# no-replica = { $node }'s sentinel finds no replica that is fit to be promoted, and gives up for now.
no-replica = El centinela de { $node } no encuentra ninguna réplica apta y desiste por ahora.

# selected = { $node }'s sentinel picks { $replica }, the best replica that it can reach.
selected = El centinela de { $node } escoge a { $replica }, la mejor réplica a su alcance.

# tilted = { $node }'s sentinel notices a gap in its time, so it takes no decisions for a while (TILT).
tilted = El centinela de { $node } nota un salto en su tiempo y no decide nada por un rato (TILT).

# started-empty = { $node } still acts as a primary, although its disk had no keys.
started-empty = { $node } sigue actuando como primario, aunque su disco no tenía claves.

# started-saved = { $node } still acts as a primary, with the keys that it last saved.
started-saved = { $node } sigue actuando como primario, con las últimas claves que guardó.

# promoted = { $node } is promoted to primary, with whatever data it has received.
promoted = { $node } asciende a primario, con los datos que haya recibido.

# demoted = { $node } is told to stop being a primary, and becomes a replica of { $primary }.
demoted = { $node } recibe la orden de dejar de ser primario y pasa a ser réplica de { $primary }.

# continues = { $node } now replicates { $primary }, and needs only the writes that it has missed.
continues = { $node } replica ahora a { $primary } y solo necesita las escrituras que le faltan.

# needs-all = { $node } cannot continue from where { $replica } left off, so it prepares a copy of all its data.
needs-all = { $node } no puede seguir desde donde quedó { $replica }, así que prepara una copia de todos sus datos.

# replaced = { $node } discards all of its own data, and loads the copy from { $primary }.
replaced = { $node } descarta todos sus datos y carga la copia de { $primary }.

# is-primary = { $node } is now the primary.
is-primary = { $node } es ahora el primario.

# gap = It took { $time } until the sentinels had a working primary again.
gap = Pasaron { $time } hasta que los centinelas volvieron a tener un primario operativo.

# still-primary = { $node } is still the primary, and reaches { $count } of the { $of } other servers.
still-primary = { $node } sigue siendo el primario y llega a { $count } de los otros { $of } servidores.

# alone = { $node } carries on as a primary without any replica, because Redis needs no majority for a write.
alone = { $node } sigue como primario sin ninguna réplica, porque Redis no necesita mayoría para escribir.

# no-primary = No primary is running, and the sentinels lack the majority that they need to promote one.
no-primary = No hay ningún primario activo, y a los centinelas les falta la mayoría para promover uno.

# rival = { $node } still regards itself as a primary, too.
rival = { $node } también se sigue considerando primario.

# copied = { CAPITAL($entry) } is on { $count } of { $of } servers, but Redis acknowledged it without waiting for a replica.
copied = { CAPITAL($entry) } está en { $count } de { $of } servidores, pero Redis lo confirmó sin esperar a ninguna réplica.

# survived = { CAPITAL($entry) } survived, because its copy had reached { $node } in time.
survived = { CAPITAL($entry) } sobrevivió, porque su copia llegó a tiempo a { $node }.

# endangered = { CAPITAL($entry) } was acknowledged, but is undecided: it is only on { $nodes }, and will be lost if a primary without it prevails.
endangered = { CAPITAL($entry) } se confirmó, pero sigue sin decidirse: solo está en { $nodes } y se perderá si se impone un primario que no lo tenga.

# in-transit = { CAPITAL($entry) } was acknowledged, but is undecided: no server has it, although a copy may still arrive.
in-transit = { CAPITAL($entry) } se confirmó, pero sigue sin decidirse: ningún servidor lo tiene, aunque aún puede llegar una copia.

# lost = { CAPITAL($entry) } is lost, although Redis had told its client that the write succeeded.
lost = Se ha perdido { $entry }, aunque Redis había dicho a su cliente que la escritura tuvo éxito.

# side = { $count } of { $of } sentinels
side = { $count } de { $of } centinelas

# caught-up = { $nodes } has caught up with the primary
caught-up = { $nodes } se ha puesto al día con el primario

# why-lost = By default, Redis waits neither for its replicas nor for its disk before it answers.
why-lost = Por defecto, Redis no espera ni a sus réplicas ni a su disco antes de responder.
