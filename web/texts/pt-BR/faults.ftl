# partitions = Partitions
partitions = Partições

# partitions-note = A partition cuts the links between groups of nodes. A node that belongs to two groups acts as a bridge. To cut a single link or isolate one node, use that node's ⋯ menu.
partitions-note = Uma partição corta os enlaces entre grupos de nós. Um nó que pertence a dois grupos serve de ponte. Para cortar um só enlace ou isolar um nó, use o menu ⋯ desse nó.

# leader-alone = Isolate leader
leader-alone = Isolar o líder

# leader-in-minority = Leader in minority
leader-in-minority = Líder na minoria

# bridge = Two bridged groups
bridge = Dois grupos com ponte

# three-groups = Three groups
three-groups = Três grupos

# heal = Heal all
heal = Religar tudo

# links = All links
links = Todos os enlaces

# links-note = To change a single link, use the ⋯ menu of one of its nodes.
links-note = Para alterar um só enlace, use o menu ⋯ de um dos nós que ele liga.

# disks = All disks
disks = Todos os discos

# disks-note = To change a single disk, use its node's ⋯ menu.
disks-note = Para alterar um só disco, use o menu ⋯ do nó correspondente.

# clients = Clients
clients = Clientes

# clients-note = Each client sends a request, waits for the response, and pauses before sending the next one. Clients retry just as real ones do.
clients-note = Cada cliente envia uma requisição, espera a resposta e faz uma pausa antes de enviar a próxima. Os clientes tentam de novo como fariam os reais.

# members = Members
members = Membros

# members-note = Membership changes go through etcd's own checks, so each button waits until etcd accepts its change.
members-note = As mudanças de membros passam pelas verificações do etcd, por isso cada botão espera até que o etcd aceite a mudança.

# add-member = Add { $node }
add-member = Adicionar { $node }

# add-learner = Add { $node } as learner
add-learner = Adicionar { $node } como aprendiz

# promote-learner = Promote { $node }
promote-learner = Promover { $node }

# remove-member = Remove { $node }
remove-member = Remover { $node }

# peer-urls-of = Peer URLs for
peer-urls-of = URLs de peer de

# node-settings = Node settings
node-settings = Ajustes dos nós

# node-settings-note = Like etcd's command-line flags, these settings take effect the next time a node starts.
node-settings-note = Assim como as flags de linha de comando do etcd, estes ajustes passam a valer na próxima vez que o nó iniciar.

# more-on-members = Member lists and addresses
more-on-members = Listas de membros e endereços
