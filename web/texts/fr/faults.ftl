# partitions = Partitions
partitions = Partitions

# partitions-note = A partition cuts the links between groups of nodes. A node that belongs to two groups acts as a bridge. To cut a single link or isolate one node, use that node's ⋯ menu.
partitions-note = Une partition coupe les liens entre des groupes de nœuds. Un nœud qui appartient à deux groupes sert de pont. Pour couper un seul lien ou isoler un nœud, utilisez le menu ⋯ de ce nœud.

# leader-alone = Isolate leader
leader-alone = Isoler le leader

# leader-in-minority = Leader in minority
leader-in-minority = Leader en minorité

# bridge = Two bridged groups
bridge = Deux groupes et un pont

# three-groups = Three groups
three-groups = Trois groupes

# heal = Heal all
heal = Tout rétablir

# links = All links
links = Tous les liens

# links-note = To change a single link, use the ⋯ menu of one of its nodes.
links-note = Pour modifier un seul lien, utilisez le menu ⋯ de l’un de ses nœuds.

# disks = All disks
disks = Tous les disques

# disks-note = To change a single disk, use its node's ⋯ menu.
disks-note = Pour modifier un seul disque, utilisez le menu ⋯ de son nœud.

# clients = Clients
clients = Clients

# clients-note = Each client sends a request, waits for the response, and pauses before sending the next one. Clients retry just as real ones do.
clients-note = Chaque client envoie une requête, attend la réponse, puis marque une pause avant la suivante. Les clients réessaient comme le feraient de vrais clients.

# members = Members
members = Membres

# members-note = Membership changes go through etcd's own checks, so each button waits until etcd accepts its change.
members-note = Les changements de membres passent les contrôles d’etcd, et chaque bouton attend donc qu’etcd accepte le sien.

# add-member = Add { $node }
add-member = Ajouter { $node }

# add-learner = Add { $node } as learner
add-learner = Ajouter { $node } comme apprenant

# promote-learner = Promote { $node }
promote-learner = Promouvoir { $node }

# remove-member = Remove { $node }
remove-member = Retirer { $node }

# peer-urls-of = Peer URLs for
peer-urls-of = URL de pair de

# node-settings = Node settings
node-settings = Réglages des nœuds

# node-settings-note = Like etcd's command-line flags, these settings take effect the next time a node starts.
node-settings-note = Comme les options de ligne de commande d’etcd, ces réglages prennent effet au prochain démarrage du nœud.

# more-on-members = Member lists and addresses
more-on-members = Listes de membres et adresses
