# The buttons below the cluster view. They have little room on a phone.

label = Try it yourself
write = Write a value
step-through = Step through a write
crash-leader = Crash leader
heal = Heal network
note = Drag nodes apart to partition.
live-note = These actions also affect the cluster's real clients.

# The keys of the presenter mode, with what they do
resume = Continue
space-key = Space
step = step
step-keys = back, next
write-key = write
crash-keys = crash
cut-key = partition
heal-key = heal
cut-or-heal-key = partition or heal
more = more
