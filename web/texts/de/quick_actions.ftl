# label = Try it yourself
label = Probier es selbst

# write = Write a value
write = Wert schreiben

# crash-leader = Crash leader
crash-leader = Leader killen

# heal = Heal network
heal = Netz reparieren

# note = Drag nodes apart to partition.
note = Ziehe Knoten weg, um sie abzutrennen.

# live-note = These actions also affect the cluster's real clients.
live-note = Das trifft auch echte Clients.

# resume = Continue
resume = Weiter

# space-key = Space
space-key = Leer

# step = step
step = Schritt

# step-keys = back, next
step-keys = zurück, vor

# write-key = write
write-key = schreiben

# crash-keys = crash
crash-keys = killen

# cut-key = partition
cut-key = trennen

# heal-key = heal
heal-key = reparieren

# cut-or-heal-key = partition or heal
cut-or-heal-key = trennen/heilen

# more = more
more = mehr

# step-through = Step through a write
step-through = Schrittweise schreiben
