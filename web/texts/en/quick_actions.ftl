# What the buttons below the stage do.

label = Try it yourself
write = Write a value
crash-leader = Kill the leader
cut = Cut the network
heal = Heal the network
own-value = Your own …
note = Nothing breaks for good: you can always go back.
live-note = The clients of this cluster notice it, too.

# Messages that are not drawn
hidden = { $count ->
    [one] 1 more message changes nothing here.
   *[other] { $count } more messages change nothing here.
}
show = Show them
all-shown = All messages are shown.
hide = Show only news

# The keys of the presenter mode, with what they do
resume = Go on
space-key = Space
step = step
step-keys = back, next
write-key = write
crash-keys = crash
cut-key = cut
more = more
