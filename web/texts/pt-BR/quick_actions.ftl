# label = Try it yourself
label = Experimente

# write = Write a value
write = Escrever valor

# crash-leader = Crash leader
crash-leader = Derrubar o líder

# heal = Heal network
heal = Religar a rede

# note = Drag nodes apart to partition.
note = Arraste um nó para isolá-lo.

# live-note = These actions also affect the cluster's real clients.
live-note = Isso afeta os clientes reais do cluster.

# resume = Continue
resume = Avançar

# space-key = Space
space-key = Espaço

# step = step
step = passo

# step-keys = back, next
step-keys = voltar, seguir

# write-key = write
write-key = escrever

# crash-keys = crash
crash-keys = derrubar

# cut-key = partition
cut-key = dividir

# heal-key = heal
heal-key = religar

# cut-or-heal-key = partition or heal
cut-or-heal-key = partir ou reparar

# more = more
more = mais

# step-through = Step through a write
step-through = Escrever passo a passo
