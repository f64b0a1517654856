# title = What happens if …
title = ¿Qué pasa si…

# more = More questions and faults
more = Más preguntas y fallos

# crashes = Crashes
crashes = Caídas

# network = Network and elections
network = Red y elecciones

# clients = Clients and members
clients = Clientes y miembros

# restart = every crashed node restarts?
restart = se reinicia cada nodo caído?

# resume = every paused node resumes?
resume = se reanuda cada nodo en pausa?

# heal = the network heals?
heal = se repara la red?

# usual-timing = timeouts, delay and loss return to normal?
usual-timing = los timeouts, la latencia y la pérdida vuelven a la normalidad?

# crash-mid-write = the leader crashes during a write?
crash-mid-write = el líder cae en mitad de una escritura?

# both-sides = both sides of a partition get a write?
both-sides = la red se divide y ambos lados reciben una escritura?

# split-vote = two followers time out at once?
split-vote = tras una caída vence a la vez el timeout de dos seguidores?

# missed-writes = a follower misses 30 writes?
missed-writes = un seguidor se pierde 30 escrituras?

# crash-unsent = the leader crashes, and its last entry reaches no follower?
crash-unsent = el líder cae y su última entrada no llega a ningún seguidor?

# crash-at-majority = the leader crashes just as a majority has stored a write?
crash-at-majority = el líder cae justo cuando una mayoría ha guardado una escritura?

# crash-after-ok = the leader crashes right after its OK?
crash-after-ok = el líder cae justo después de dar el OK?

# primary-after-ok = the primary crashes right after its OK?
primary-after-ok = el primario cae justo después de dar el OK?

# majority-crashes = a majority crashes, and a client writes?
majority-crashes = cae una mayoría y un cliente escribe?

# all-restart = all nodes restart at once?
all-restart = todos los nodos se reinician a la vez?

# slow-leader = the leader is just slow?
slow-leader = el líder solo va lento?

# slow-primary = the primary is just slow?
slow-primary = el primario solo va lento?

# snapshot = a follower needs entries that the leader has discarded?
snapshot = un seguidor necesita entradas que el líder ha descartado?

# read = a client reads a value?
read = un cliente lee un valor?

# stale-read = a client reads an isolated node's own copy?
stale-read = un cliente lee la copia local de un nodo aislado?

# follower-write = a client writes to a follower?
follower-write = un cliente escribe en un seguidor?

# several-keys = a client writes x and y, and then deletes x?
several-keys = un cliente escribe x e y, y luego borra x?

# cut-leader-link = the link between the leader and a follower is cut?
cut-leader-link = se corta el enlace entre el líder y un seguidor?

# cut-follower-link = the link between two followers is cut?
cut-follower-link = se corta el enlace entre dos seguidores?

# slow-network = the network becomes very slow?
slow-network = la red se vuelve muy lenta?

# equal-timeouts = the leader crashes, and all timeouts are equal?
equal-timeouts = el líder cae y todos los timeouts son iguales?

# short-timeouts = the election timeouts are very short?
short-timeouts = los timeouts de elección son muy cortos?

# add-node = a node joins the cluster?
add-node = un nodo se une al clúster?

# remove-leader = the leader is removed from the cluster?
remove-leader = se retira al líder del clúster?

# waited = etcd changes its members only after they have been connected for 5 s, so the run has advanced by { $time }.
waited = etcd solo cambia sus miembros cuando llevan 5 s conectados, así que la ejecución ha avanzado { $time }.

# restarted = The other nodes now keep only a few entries in their logs. They were restarted first, because etcd reads its settings only when it starts.
restarted = Los demás nodos conservan ahora solo unas pocas entradas. Antes se han reiniciado, porque etcd solo lee sus ajustes al arrancar.

# removed-first = This run has a fixed number of nodes, so the node that joins was removed from the cluster first.
removed-first = Esta ejecución tiene un número fijo de nodos, así que el nodo que se une se ha retirado antes del clúster.

# replaced = Your action replaces the rest of the question. Undo brings it back.
replaced = Esta acción sustituye a los pasos restantes de la pregunta. Deshacer los recupera.

# unfit = This question no longer fits the state of the cluster.
unfit = Esta pregunta ya no encaja con el estado del clúster.

# no-leader = This needs a leader that a majority follows, but the cluster has none.
no-leader = Hace falta un líder al que siga una mayoría, pero el clúster no lo tiene.

# too-few = etcd refuses this change, because it needs { $needed } connected voters to keep a majority, and has only { $connected }. Restart a node or heal the network first.
too-few = etcd rechaza este cambio porque necesita { $needed } votantes conectados para conservar la mayoría y solo tiene { $connected }. Reinicia antes un nodo o repara la red.

# last-voter = The cluster's only voter cannot be removed.
last-voter = No se puede retirar al único votante del clúster.

# refused = This does not work in the current state of the cluster: { $reason }
refused = Esto no funciona en el estado actual del clúster: { $reason }

# new-size = Start a new cluster with this many nodes:
new-size = Iniciar un clúster nuevo con este número de nodos:

# more-faults = Other faults and timing
more-faults = Otros fallos y tiempos

# primary-mid-write = the primary crashes during a write?
primary-mid-write = el primario se cae en mitad de una escritura?

# links-lost = The primary loses its links as it crashes. Had a copy got through, the write could have survived.
links-lost = El primario pierde sus enlaces al caerse. Si hubiera llegado una copia, la escritura podría haber sobrevivido.

# ask-of = Ask the same of
ask-of = Preguntar lo mismo a
