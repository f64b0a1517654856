# executed = { $node } executes { $entry } and acknowledges it at once, without waiting for its replicas.
executed = { $node } executa { $entry } e confirma na hora, sem esperar pelas réplicas.

# written = { $node } writes { $entry } and answers OK at once, without waiting for its replicas.
written = { $node } grava { $entry } e responde OK na hora, sem esperar pelas réplicas.

# copies = The copies of { $entry } are still on their way from { $leader } to its replicas.
copies = As cópias de { $entry } ainda estão a caminho de { $leader } para suas réplicas.

# catalogs = Each replica applies { $entry } as soon as its copy arrives.
catalogs = Cada réplica aplica { $entry } assim que sua cópia chega.

# patience = Each node has a sentinel, which watches the primary. The sentinels wait { $time } for it to answer.
patience = Cada nó tem um sentinela, que vigia o primário. Os sentinelas esperam { $time } pela resposta dele.

# suspected = { $node }'s sentinel now regards { $primary } as down, but it needs the others to agree.
suspected = O sentinela de { $node } agora considera { $primary } fora do ar, mas precisa que os outros concordem.

# confirmed = { $node }'s sentinel learns that a quorum regards { $primary } as down.
confirmed = O sentinela de { $node } fica sabendo que um quórum considera { $primary } fora do ar.

# authorised = A majority elects { $node }'s sentinel to carry out the failover.
authorised = Uma maioria elege o sentinela de { $node } para conduzir o failover.

# unauthorised = { $node }'s sentinel has not won enough votes to carry out a failover. It may try only once every { $time }.
unauthorised = O sentinela de { $node } não obteve votos suficientes para um failover. Ele só pode tentar uma vez a cada { $time }.

# no-replica = { $node }'s sentinel finds no replica that is fit to be promoted, and gives up for now.
no-replica = O sentinela de { $node } não encontra réplica apta e desiste por enquanto.

# selected = { $node }'s sentinel picks { $replica }, the best replica that it can reach.
selected = O sentinela de { $node } escolhe { $replica }, a melhor réplica ao seu alcance.

# tilted = { $node }'s sentinel notices a gap in its time, so it takes no decisions for a while (TILT).
tilted = O sentinela de { $node } nota um salto no tempo e não decide nada por um período (TILT).

# started-empty = { $node } still acts as a primary, although its disk had no keys.
started-empty = { $node } continua agindo como primário, embora seu disco não tivesse chaves.

# started-saved = { $node } still acts as a primary, with the keys that it last saved.
started-saved = { $node } continua agindo como primário, com as últimas chaves que salvou.

# promoted = { $node } is promoted to primary, with whatever data it has received.
promoted = { $node } é promovido a primário, com os dados que tiver recebido.

# demoted = { $node } is told to stop being a primary, and becomes a replica of { $primary }.
demoted = { $node } recebe a ordem de deixar de ser primário e vira réplica de { $primary }.

# continues = { $node } now replicates { $primary }, and needs only the writes that it has missed.
continues = { $node } agora replica { $primary } e só precisa das escritas que perdeu.

# needs-all = { $node } cannot continue from where { $replica } left off, so it prepares a copy of all its data.
needs-all = { $node } não pode continuar de onde { $replica } parou, então prepara uma cópia de todos os seus dados.

# replaced = { $node } discards all of its own data, and loads the copy from { $primary }.
replaced = { $node } descarta todos os seus dados e carrega a cópia de { $primary }.

# is-primary = { $node } is now the primary.
is-primary = { $node } agora é o primário.

# gap = It took { $time } until the sentinels had a working primary again.
gap = Foram { $time } até os sentinelas terem de novo um primário em operação.

# still-primary = { $node } is still the primary, and reaches { $count } of the { $of } other servers.
still-primary = { $node } continua primário e alcança { $count } dos outros { $of } servidores.

# alone = { $node } carries on as a primary without any replica, because Redis needs no majority for a write.
alone = { $node } segue como primário sem nenhuma réplica, pois o Redis não precisa de maioria para gravar.

# no-primary = No primary is running, and the sentinels lack the majority that they need to promote one.
no-primary = Nenhum primário está ativo, e falta aos sentinelas a maioria para promover um.

# rival = { $node } still regards itself as a primary, too.
rival = { $node } também ainda se considera primário.

# copied = { CAPITAL($entry) } is on { $count } of { $of } servers, but Redis acknowledged it without waiting for a replica.
copied = { CAPITAL($entry) } está em { $count } de { $of } servidores, mas o Redis confirmou sem esperar por uma réplica.

# survived = { CAPITAL($entry) } survived, because its copy had reached { $node } in time.
survived = { CAPITAL($entry) } sobreviveu, pois sua cópia chegou a tempo a { $node }.

# endangered = { CAPITAL($entry) } was acknowledged, but is undecided: it is only on { $nodes }, and will be lost if a primary without it prevails.
endangered = { CAPITAL($entry) } foi confirmado, mas está em aberto: só está em { $nodes } e se perderá se prevalecer um primário sem ele.

# in-transit = { CAPITAL($entry) } was acknowledged, but is undecided: no server has it, although a copy may still arrive.
in-transit = { CAPITAL($entry) } foi confirmado, mas está em aberto: nenhum servidor o tem, embora uma cópia ainda possa chegar.

# lost = { CAPITAL($entry) } is lost, although Redis had told its client that the write succeeded.
lost = { CAPITAL($entry) } se perdeu, embora o Redis tivesse dito ao cliente que a escrita deu certo.

# side = { $count } of { $of } sentinels
side = { $count } de { $of } sentinelas

# caught-up = { $nodes } has caught up with the primary
caught-up = { $nodes } alcançou o primário

# why-lost = By default, Redis waits neither for its replicas nor for its disk before it answers.
why-lost = Por padrão, o Redis não espera nem as réplicas nem o disco antes de responder.
