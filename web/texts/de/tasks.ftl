# leave = Leave task
leave = Aufgabe verlassen

# in-topic = Task: { $topic }
in-topic = Aufgabe: { $topic }

# own = Task
own = Aufgabe

# from-link = Attempt opened from a link
from-link = Versuch aus einem Link

# holding = { $count ->
#     [one] 1 of { $goals } met
#    *[other] { $count } of { $goals } met
# }
holding = { $count } von { $goals } erfüllt

# goal-holds = Met: { $goal }
goal-holds = Erfüllt: { $goal }

# goal-open = Not met: { $goal }
goal-open = Nicht erfüllt: { $goal }

# goal-lost = No longer possible: { $goal }
goal-lost = Nicht mehr möglich: { $goal }

# lost = The task can no longer be solved from here. Undo, step back or start over.
lost = Von hier aus lässt sich die Aufgabe nicht mehr lösen. Mach etwas rückgängig, geh einen Schritt zurück oder beginne von vorn.

# hint = Hint
hint = Hinweis

# show-hint = Show hint
show-hint = Hinweis zeigen

# another-hint = Next hint
another-hint = Noch ein Hinweis

# no-more-hints = No more hints
no-more-hints = Keine weiteren

# start-again = Start over
start-again = Von vorn

# try-yourself = Try it yourself
try-yourself = Probier es selbst

# too-long = This run is too long to check. Please start over.
too-long = Dieser Lauf ist zu lang für die Prüfung. Bitte beginne von vorn.

# tried = Earlier attempts
tried = Frühere Versuche

# go-back = Go back
go-back = Dorthin zurück

# solved = { $actions ->
#     [one] Solved in 1 action
#    *[other] Solved in { $actions } actions
# }
solved = { $actions ->
    [one] Mit 1 Aktion gelöst
   *[other] Mit { $actions } Aktionen gelöst
}

# to-beginning = Go to the moment when this goal was met
to-beginning = Zum Moment, in dem dieses Ziel erreicht wurde

# why = Why it worked
why = Warum es klappt

# decisive = Go to the decisive moment
decisive = Zum entscheidenden Moment

# at = at { $seconds } s
at = bei { $seconds } s

# hand-in = Hand in
hand-in = Abgeben

# hand-in-solved = { $task }: solved
hand-in-solved = { $task }: gelöst

# hand-in-note = The link contains these actions and their timing, but nothing about you. Anyone who opens it sees the same run.
hand-in-note = Der Link enthält diese Aktionen und ihre Zeitpunkte, aber nichts über dich. Wer ihn öffnet, sieht denselben Lauf.

# hand-in-too-long = This run is too long to fit in a link. Start over and solve the task with fewer actions.
hand-in-too-long = Dieser Lauf ist zu lang für einen Link. Beginne von vorn und löse die Aufgabe mit weniger Aktionen.

# copy = Copy link
copy = Link kopieren

# save = Save as file
save = Datei speichern

# watch = Watch a solution
watch = Lösung ansehen

# model = One possible solution
model = Eine mögliche Lösung

# forbidden = Not allowed: { $actions }.
forbidden = Nicht erlaubt: { $actions }.

# no-settings = changing settings
no-settings = Einstellungen ändern

# no-members = changing members
no-members = Mitglieder ändern

# no-breaking = breaking rules
no-breaking = Regeln brechen

# no-wiping = erasing disks
no-wiping = Platten löschen

# no-clients = starting automatic clients
no-clients = automatische Clients starten
