# label = Try it yourself
label = À vous d’essayer

# write = Write a value
write = Écrire une valeur

# crash-leader = Crash leader
crash-leader = Tuer le leader

# heal = Heal network
heal = Rétablir le réseau

# note = Drag nodes apart to partition.
note = Éloignez un nœud pour l’isoler.

# live-note = These actions also affect the cluster's real clients.
live-note = Cela touche aussi les vrais clients.

# resume = Continue
resume = Continuer

# space-key = Space
space-key = Espace

# step = step
step = pas

# step-keys = back, next
step-keys = retour, suite

# write-key = write
write-key = écrire

# crash-keys = crash
crash-keys = tuer

# cut-key = partition
cut-key = couper

# heal-key = heal
heal-key = rétablir

# cut-or-heal-key = partition or heal
cut-or-heal-key = couper ou réparer

# more = more
more = plus

# step-through = Step through a write
step-through = Écrire pas à pas
