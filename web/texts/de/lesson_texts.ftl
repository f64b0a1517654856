# step = Step { $step } of { $steps }
step = Schritt { $step } von { $steps }

# commands = { $count ->
#     [one] 1 command
#    *[other] { $count } commands
# }
commands = { $count ->
    [one] 1 Befehl
   *[other] { $count } Befehle
}

# right = ✓
right = ✓

# guess = your answer
guess = dein Tipp

# no-answer = no response yet
no-answer = noch keine Antwort

# remember = Takeaway
remember = Merke

# back = Back
back = Zurück

# next = Next
next = Weiter

# show-answer = Show what happens
show-answer = Auflösen

# choose-answer = Choose one
choose-answer = Wähle aus

# no-guess = Not sure
no-guess = Weiß nicht

# no-guess-hint = See what happens without choosing an answer
no-guess-hint = Ohne Antwort ansehen, was passiert

# skip = Skip ahead
skip = Vorspulen

# play = Resume
play = Abspielen

# return-to-step = Back to step { $step }
return-to-step = Zu Schritt { $step }

# leave = Leave lesson
leave = Lektion beenden


# space-key = Space
space-key = Leer

# wrong = ✕ Not quite
wrong = ✕ Nicht ganz

# click-node = Click { $node }
click-node = { $node } anklicken

# tap-node = Tap { $node }
tap-node = { $node } antippen

# it-restarts = to restart it.
it-restarts = für den Neustart.

# send-write = Send a write
send-write = Write senden

# send-read = Send a read
send-read = Read senden

# hand-over = Hand over
hand-over = Übergeben

# to-node = to { $node }.
to-node = an { $node }.

# cut-power = Cut the power
cut-power = Strom abschalten

# to-all = to all nodes.
to-all = für alle Knoten.

# finish-chapter = Finish the chapter
finish-chapter = Kapitel abschließen

# chapter-done = You have finished the first chapter
chapter-done = Das erste Kapitel ist geschafft

# learned-order = One leader puts all writes in order, and every node applies them to its catalog in that order.
learned-order = Ein Leader ordnet alle Writes, und jeder Knoten wendet sie in dieser Reihenfolge auf seinen Katalog an.

# learned-commit = A write is committed once the leader knows that a majority has it on disk, and then no crash can lose it.
learned-commit = Ein Write ist committet, sobald der Leader weiß, dass eine Mehrheit ihn auf der Platte hat. Dann übersteht er jeden Absturz.

# learned-election = When the leader fails, a majority elects a new one, which has every committed write.
learned-election = Fällt der Leader aus, wählt eine Mehrheit einen neuen, der jeden committeten Write hat.

# learned-read = A node's own catalog may be stale, so a careful read checks with a majority first.
learned-read = Der eigene Katalog eines Knotens kann veraltet sein. Ein sorgfältiger Read fragt daher erst eine Mehrheit.

# try-yourself = Try it on a cluster of your own
try-yourself = An einem eigenen Cluster ausprobieren
