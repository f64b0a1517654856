# open = Read or write…
open = Lire ou écrire…

# key = Key
key = Clé

# read = Read { $key }
read = Lire { $key }

# read-own = Read { $node }'s own copy of { $key }
read-own = Lire la copie de { $key } sur { $node }

# delete = Delete
delete = Supprimer

# by-majority = linearizable: a majority confirms the leader
by-majority = linéarisable : une majorité confirme le leader

# by-log = linearizable: it goes through the leader's log
by-log = linéarisable : passe par le journal du leader

# by-lease = the leader trusts its lease, and asks no majority
by-lease = le leader se fie à son bail, sans consulter de majorité

# unsure = may not be linearizable, because a rule was changed
unsure = peut ne pas être linéarisable, car une règle a été modifiée

# serializable = serializable: quick, but may be stale
serializable = sérialisable : rapide, mais peut être périmée

# local = quick, but may be stale
local = rapide, mais peut être périmée

# down = { $node } is not running, so it cannot answer.
down = { $node } est arrêté et ne peut donc pas répondre.

# paused = { $node } is paused, so it cannot answer until it resumes.
paused = { $node } est en pause et ne pourra répondre qu’à sa reprise.

# replica = { $node } is a replica, and only a primary accepts writes.
replica = { $node } est un réplica, et seul un primaire accepte les écritures.

# form = The client's request
form = Requête du client

# value = Value
value = Valeur

# send-to = Send to
send-to = Envoyer à

# any-node = any node
any-node = un nœud

# add = Add
add = Ajouter

# replace = Replace
replace = Remplacer

# in-steps = Write step by step
in-steps = Écrire pas à pas

# reads = Read
reads = Lire

# needs-parent = ZooKeeper's keys form a tree, so add { $parent } first.
needs-parent = Les clés de ZooKeeper forment un arbre, il faut donc d’abord ajouter { $parent }.
