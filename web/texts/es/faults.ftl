# partitions = Partitions
partitions = Particiones

# partitions-note = A partition cuts the links between groups of nodes. A node that belongs to two groups acts as a bridge. To cut a single link or isolate one node, use that node's ⋯ menu.
partitions-note = Una partición corta los enlaces entre grupos de nodos. Un nodo que pertenece a dos grupos hace de puente. Para cortar un solo enlace o aislar un nodo, usa el menú ⋯ de ese nodo.

# leader-alone = Isolate leader
leader-alone = Aislar al líder

# leader-in-minority = Leader in minority
leader-in-minority = Líder en minoría

# bridge = Two bridged groups
bridge = Dos grupos con puente

# three-groups = Three groups
three-groups = Tres grupos

# heal = Heal all
heal = Reparar todo

# links = All links
links = Todos los enlaces

# links-note = To change a single link, use the ⋯ menu of one of its nodes.
links-note = Para cambiar un solo enlace, usa el menú ⋯ de uno de sus nodos.

# disks = All disks
disks = Todos los discos

# disks-note = To change a single disk, use its node's ⋯ menu.
disks-note = Para cambiar un solo disco, usa el menú ⋯ de su nodo.

# clients = Clients
clients = Clientes

# clients-note = Each client sends a request, waits for the response, and pauses before sending the next one. Clients retry just as real ones do.
clients-note = Cada cliente envía una petición, espera la respuesta y hace una pausa antes de enviar la siguiente. Los clientes reintentan igual que los reales.

# members = Members
members = Miembros

# members-note = Membership changes go through etcd's own checks, so each button waits until etcd accepts its change.
members-note = Los cambios de miembros pasan las comprobaciones de etcd, así que cada botón espera a que etcd acepte el cambio.

# add-member = Add { $node }
add-member = Añadir { $node }

# add-learner = Add { $node } as learner
add-learner = Añadir { $node } como aprendiz

# promote-learner = Promote { $node }
promote-learner = Promover { $node }

# remove-member = Remove { $node }
remove-member = Quitar { $node }

# peer-urls-of = Peer URLs for
peer-urls-of = URL de pares de

# node-settings = Node settings
node-settings = Ajustes de nodos

# node-settings-note = Like etcd's command-line flags, these settings take effect the next time a node starts.
node-settings-note = Como las opciones de línea de comandos de etcd, estos ajustes surten efecto en el próximo arranque del nodo.

# more-on-members = Member lists and addresses
more-on-members = Listas de miembros y direcciones
