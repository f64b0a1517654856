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

# by-majority = Never out of date, because a majority confirms the leader first (linearizable).
by-majority = Jamais périmée, car une majorité confirme d’abord le leader (linéarisable).

# by-log = Never out of date, because it goes through the leader's log (linearizable).
by-log = Jamais périmée, car elle passe par le journal du leader (linéarisable).

# by-lease = The leader answers without asking a majority, because it was confirmed a moment ago (a lease).
by-lease = Le leader répond sans consulter de majorité, car il vient d’être confirmé (un bail).

# unsure = It may be out of date, because a rule was changed.
unsure = Elle peut être périmée, car une règle a été modifiée.

# serializable = Quick, but it may be out of date (serializable).
serializable = Rapide, mais peut-être périmée (sérialisable).

# local = Quick, but it may be out of date.
local = Rapide, mais peut-être périmée.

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

# in-steps = Write in steps
in-steps = Écrire pas à pas

# cannot-delete = To delete, type a key that exists, and choose a node that runs.
cannot-delete = Pour supprimer, saisissez une clé existante et choisissez un nœud en marche.

# reads = Read
reads = Lire

# needs-parent = ZooKeeper's keys form a tree, so add { $parent } first.
needs-parent = Les clés de ZooKeeper forment un arbre, il faut donc d’abord ajouter { $parent }.
