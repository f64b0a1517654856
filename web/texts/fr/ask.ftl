# invitation = Click a catalog to read or write.
invitation = Cliquez sur un catalogue pour lire ou écrire.

# invitation-to-tap = Tap a catalog to read or write.
invitation-to-tap = Touchez un catalogue pour lire ou écrire.

# open = Read or write…
open = Lire ou écrire…

# title = Ask { $node }
title = Interroger { $node }

# key = Key
key = Clé

# read = Read { $key }
read = Lire { $key }

# read-own = Read { $node }'s own copy
read-own = Lire la copie locale de { $node }

# delete = Delete { $key }
delete = Supprimer { $key }

# input = Type a value, or key=value as in x=5.
input = Tapez une valeur, ou clé=valeur comme x=5.

# no-key = The key before = is missing.
no-key = Il manque la clé avant =.

# no-value = The value after = is missing.
no-value = Il manque la valeur après =.

# several = Write one key at a time.
several = Écrivez une seule clé à la fois.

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
