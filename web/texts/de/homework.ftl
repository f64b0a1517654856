# title = Check homework
title = Abgaben prüfen

# note = Paste one link per line, or open a table exported from your learning platform. Each link is replayed in this browser, and nothing is uploaded.
note = Füge pro Zeile einen Link ein oder öffne eine Tabelle aus deiner Lernplattform. Jeder Link wird in diesem Browser nachgespielt, und nichts wird hochgeladen.

# not-stored = The browser stores no names or marks, so save the result before you reload or close this tab.
not-stored = Der Browser speichert weder Namen noch Punkte. Sichere das Ergebnis also, bevor du diesen Tab neu lädst oder schließt.

# task = Task
task = Aufgabe

# any-task = detect from links
any-task = aus den Links erkennen

# open-task = Open assignment or task
open-task = Übungsblatt oder Aufgabe öffnen

# cancel = Cancel
cancel = Abbrechen

# progress = { $done } of { $links } checked
progress = { $done } von { $links } geprüft

# judged-by = Checked against the task { $task } ({ $origin }).
judged-by = Geprüft anhand der Aufgabe { $task } ({ $origin }).

# summary = { $links ->
#     [one] 1 line
#    *[other] { $links } lines
# }: { $solved } solved, { $open } open, { $copies ->
#     [one] 1 copy
#    *[other] { $copies } copies
# }, { $errors ->
#     [one] 1 error
#    *[other] { $errors } errors
# }
summary = { $links ->
    [one] 1 Zeile
   *[other] { $links } Zeilen
}: { $solved } gelöst, { $open } offen, { $copies ->
    [one] 1 Kopie
   *[other] { $copies } Kopien
}, { $errors } Fehler

# save = Save as CSV
save = Als CSV speichern

# fill-gradebook = Fill a gradebook
fill-gradebook = Notenliste ausfüllen

# scale-to = Scale the marks to
scale-to = Punkte umrechnen auf

# zero-missing = Enter 0 for missing work
zero-missing = 0 für fehlende Abgaben eintragen

# out-of = The grades are out of { $points }.
out-of = Die volle Punktzahl ist { $points }.

# credit-note = In the CSV file, a solved task earns a credit of 1.
credit-note = In der CSV-Datei zählt eine gelöste Aufgabe 1.

# gradebook-note = Open the CSV file that you exported from Moodle, Canvas, Brightspace or Blackboard.
gradebook-note = Öffne die CSV-Datei, die du aus Moodle, Canvas, Brightspace oder Blackboard exportiert hast.

# column = Column
column = Spalte

# choose-column = choose one
choose-column = bitte wählen

# save-gradebook = Save the gradebook
save-gradebook = Notenliste speichern

# results = Results
results = Ergebnisse

# line = Line
line = Zeile

# name = Name
name = Name

# verdict = Verdict
verdict = Ergebnis

# actions = Actions
actions = Aktionen

# remark = Note
remark = Hinweis

# run = Run
run = Lauf

# open-run = Open
open-run = Öffnen

# solved = solved
solved = gelöst

# open = open
open = offen

# copy = copy
copy = Kopie

# error = error
error = Fehler
