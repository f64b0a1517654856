# label = Try it yourself
label = Pruébalo tú

# write = Write a value
write = Escribir valor

# crash-leader = Crash leader
crash-leader = Tumbar al líder

# heal = Heal network
heal = Reparar la red

# note = Drag nodes apart to partition.
note = Arrastra un nodo para aislarlo.

# live-note = These actions also affect the cluster's real clients.
live-note = Esto también afecta a los clientes reales.

# resume = Continue
resume = Seguir

# space-key = Space
space-key = Espacio

# step = step
step = paso

# step-keys = back, next
step-keys = atrás, seguir

# write-key = write
write-key = escribir

# crash-keys = crash
crash-keys = tumbar

# cut-key = partition
cut-key = dividir

# heal-key = heal
heal-key = reparar

# cut-or-heal-key = partition or heal
cut-or-heal-key = partir o reparar

# more = more
more = más

# step-through = Step through a write
step-through = Escribir paso a paso
