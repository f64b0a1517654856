# title = What happens if …
title = O que acontece se…

# more = More questions and faults
more = Mais perguntas e falhas

# crashes = Crashes
crashes = Quedas

# network = Network and elections
network = Rede e eleições

# clients = Clients and members
clients = Clientes e membros

# restart = every crashed node restarts?
restart = cada nó que caiu reiniciar?

# resume = every paused node resumes?
resume = cada nó pausado voltar a rodar?

# heal = the network heals?
heal = a rede for religada?

# usual-timing = timeouts, delay and loss return to normal?
usual-timing = os timeouts, a latência e a perda voltarem ao normal?

# crash-mid-write = the leader crashes during a write?
crash-mid-write = o líder cair no meio de uma escrita?

# both-sides = both sides of a partition get a write?
both-sides = a rede se dividir e os dois lados receberem uma escrita?

# split-vote = two followers time out at once?
split-vote = o timeout de dois seguidores expirar junto após uma queda?

# missed-writes = a follower misses 30 writes?
missed-writes = um seguidor perder 30 escritas?

# crash-unsent = the leader crashes, and its last entry reaches no follower?
crash-unsent = o líder cair e sua última entrada não chegar a nenhum seguidor?

# crash-at-majority = the leader crashes just as a majority has stored a write?
crash-at-majority = o líder cair assim que a maioria gravar uma escrita?

# crash-after-ok = the leader crashes right after its OK?
crash-after-ok = o líder cair logo após o OK?

# primary-after-ok = the primary crashes right after its OK?
primary-after-ok = o primário cair logo após o OK?

# majority-crashes = a majority crashes, and a client writes?
majority-crashes = a maioria cair e um cliente escrever?

# all-restart = all nodes restart at once?
all-restart = todos os nós reiniciarem juntos?

# slow-leader = the leader is just slow?
slow-leader = o líder estiver apenas lento?

# slow-primary = the primary is just slow?
slow-primary = o primário estiver apenas lento?

# snapshot = a follower needs entries that the leader has discarded?
snapshot = um seguidor precisar de entradas que o líder descartou?

# read = a client reads a value?
read = um cliente ler um valor?

# stale-read = a client reads an isolated node's own copy?
stale-read = um cliente ler a cópia local de um nó isolado?

# follower-write = a client writes to a follower?
follower-write = um cliente escrever em um seguidor?

# several-keys = a client writes x and y, and then deletes x?
several-keys = um cliente escrever x e y e depois apagar x?

# cut-leader-link = the link between the leader and a follower is cut?
cut-leader-link = o enlace entre o líder e um seguidor for cortado?

# cut-follower-link = the link between two followers is cut?
cut-follower-link = o enlace entre dois seguidores for cortado?

# slow-network = the network becomes very slow?
slow-network = a rede ficar muito lenta?

# equal-timeouts = the leader crashes, and all timeouts are equal?
equal-timeouts = o líder cair e todos os timeouts forem iguais?

# short-timeouts = the election timeouts are very short?
short-timeouts = os timeouts de eleição forem muito curtos?

# add-node = a node joins the cluster?
add-node = um nó entrar no cluster?

# remove-leader = the leader is removed from the cluster?
remove-leader = o líder for removido do cluster?

# waited = etcd changes its members only after they have been connected for 5 s, so the run has advanced by { $time }.
waited = O etcd só muda seus membros após 5 s de conexão, por isso a execução avançou { $time }.

# restarted = The other nodes now keep only a few entries in their logs. They were restarted first, because etcd reads its settings only when it starts.
restarted = Os outros nós agora mantêm só algumas entradas no log. Eles foram reiniciados antes, porque o etcd só lê suas configurações ao iniciar.

# removed-first = This run has a fixed number of nodes, so the node that joins was removed from the cluster first.
removed-first = Esta execução tem um número fixo de nós, por isso o nó que entra foi removido do cluster antes.

# replaced = Your action replaces the rest of the question. Undo brings it back.
replaced = Esta ação substitui os passos restantes da pergunta. Desfazer os traz de volta.

# unfit = This question no longer fits the state of the cluster.
unfit = Esta pergunta não se aplica mais ao estado do cluster.

# no-leader = This needs a leader that a majority follows, but the cluster has none.
no-leader = Isso exige um líder seguido pela maioria, mas o cluster não tem nenhum.

# too-few = etcd refuses this change, because it needs { $needed } connected voters to keep a majority, and has only { $connected }. Restart a node or heal the network first.
too-few = O etcd recusa esta mudança porque precisa de { $needed } votantes conectados para manter a maioria e só tem { $connected }. Reinicie um nó ou religue a rede antes.

# last-voter = The cluster's only voter cannot be removed.
last-voter = O único votante do cluster não pode ser removido.

# refused = This does not work in the current state of the cluster: { $reason }
refused = Isso não funciona no estado atual do cluster: { $reason }

# new-size = Start a new cluster with this many nodes:
new-size = Iniciar um novo cluster com este número de nós:

# more-faults = Other faults and timing
more-faults = Outras falhas e tempos

# primary-mid-write = the primary crashes during a write?
primary-mid-write = o primário cair no meio de uma escrita?

# links-lost = The primary loses its links as it crashes. Had a copy got through, the write could have survived.
links-lost = O primário perde seus enlaces ao cair. Se uma cópia tivesse chegado, a escrita poderia ter sobrevivido.

# ask-of = Ask the same of
ask-of = Perguntar o mesmo a
