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
