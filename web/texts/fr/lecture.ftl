# no-node = No node is running, so none can take the request.
no-node = Aucun nœud n’est en marche pour recevoir la requête.

# character = To use { $character } here, type the command in the console.
character = Pour utiliser { $character } ici, tapez la commande dans la console.

# no-key = Type a key.
no-key = Saisissez une clé.

# needs-slash = A ZooKeeper path must begin with `/`.
needs-slash = Un chemin ZooKeeper doit commencer par `/`.

# has-slash = A Consul key must not begin with `/`.
has-slash = Une clé Consul ne doit pas commencer par `/`.

# write-it = Write
write-it = Écrire

# in-new-run = in a new run
in-new-run = en repartant à zéro

# other-field = switch field
other-field = autre champ

# earlier = history
earlier = historique

# close = close
close = fermer

# type-key = type
type-key = saisir

# what-if-key = what if …
what-if-key = et si…

# anew-key = new run
anew-key = à zéro

# speaker-key = notes
speaker-key = notes

# wake-key = resume { $node }
wake-key = relancer { $node }

# run-before = brings back the previous run, with all its branches
run-before = ramène l’exécution d’avant, avec toutes ses branches

# step-write-key = write in steps
step-write-key = pas à pas

# time-moves = Playing
time-moves = En cours

# time-waits = Waiting for you
time-waits = En attente

# time-is-paused = Paused
time-is-paused = En pause
