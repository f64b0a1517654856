# partitions = Partitions
partitions = Partitionen

# partitions-note = A partition cuts the links between groups of nodes. A node that belongs to two groups acts as a bridge. To cut a single link or isolate one node, use that node's ⋯ menu.
partitions-note = Eine Partition trennt die Verbindungen zwischen Gruppen von Knoten. Ein Knoten, der zu zwei Gruppen gehört, bildet eine Brücke. Im Menü ⋯ eines Knotens kannst du eine einzelne Verbindung trennen oder ihn isolieren.

# leader-alone = Isolate leader
leader-alone = Leader isolieren

# leader-in-minority = Leader in minority
leader-in-minority = Leader in der Minderheit

# bridge = Two bridged groups
bridge = Zwei Gruppen mit Brücke

# three-groups = Three groups
three-groups = Drei Gruppen

# heal = Heal all
heal = Reparieren

# links = All links
links = Alle Verbindungen

# links-note = To change a single link, use the ⋯ menu of one of its nodes.
links-note = Eine einzelne Verbindung änderst du im Menü ⋯ eines ihrer Knoten.

# disks = All disks
disks = Alle Platten

# disks-note = To change a single disk, use its node's ⋯ menu.
disks-note = Eine einzelne Platte änderst du im Menü ⋯ ihres Knotens.

# clients = Clients
clients = Clients

# clients-note = Each client sends a request, waits for the response, and pauses before sending the next one. Clients retry just as real ones do.
clients-note = Jeder Client sendet eine Anfrage, wartet auf die Antwort und macht vor der nächsten eine Pause. Die Clients wiederholen Anfragen, wie es echte auch tun.

# members = Members
members = Mitglieder

# members-note = Membership changes go through etcd's own checks, so each button waits until etcd accepts its change.
members-note = Mitgliedschaftsänderungen werden wie in etcd geprüft. Jeder Knopf wartet deshalb, bis etcd die Änderung annimmt.

# add-member = Add { $node }
add-member = { $node } aufnehmen

# add-learner = Add { $node } as learner
add-learner = { $node } als Learner aufnehmen

# promote-learner = Promote { $node }
promote-learner = { $node } befördern

# remove-member = Remove { $node }
remove-member = { $node } entfernen

# peer-urls-of = Peer URLs for
peer-urls-of = Peer-URLs von

# node-settings = Node settings
node-settings = Knoteneinstellungen

# node-settings-note = Like etcd's command-line flags, these settings take effect the next time a node starts.
node-settings-note = Wie die Kommandozeilenoptionen von etcd gelten diese Einstellungen ab dem nächsten Start eines Knotens.

# more-on-members = Member lists and addresses
more-on-members = Mitgliederlisten und Adressen
