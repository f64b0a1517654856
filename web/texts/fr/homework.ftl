# title = Check homework
title = Corriger les devoirs

# note = Paste one link per line, or open a table exported from your learning platform. Each link is replayed in this browser, and nothing is uploaded.
note = Collez un lien par ligne, ou ouvrez un tableau exporté de votre plateforme pédagogique. Chaque lien est rejoué dans ce navigateur, et rien n’est envoyé.

# not-stored = The browser stores no names or marks, so save the result before you reload or close this tab.
not-stored = Le navigateur ne conserve ni les noms ni les notes. Enregistrez donc le résultat avant de recharger ou de fermer cet onglet.

# task = Task
task = Exercice

# any-task = detect from links
any-task = d’après les liens

# open-task = Open assignment or task
open-task = Ouvrir un devoir ou un exercice

# cancel = Cancel
cancel = Annuler

# progress = { $done } of { $links } checked
progress = Corrigés : { $done } sur { $links }

# judged-by = Checked against the task { $task } ({ $origin }).
judged-by = Corrigé d’après l’exercice { $task } ({ $origin }).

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
    [one] { $links } ligne
   *[other] { $links } lignes
} : { $solved } en réussite, { $open } en échec, { $copies ->
    [one] { $copies } doublon
   *[other] { $copies } doublons
}, { $errors ->
    [one] { $errors } erreur
   *[other] { $errors } erreurs
}

# save = Save as CSV
save = Exporter en CSV

# fill-gradebook = Fill a gradebook
fill-gradebook = Remplir un carnet de notes

# scale-to = Scale the marks to
scale-to = Convertir les notes sur

# zero-missing = Enter 0 for missing work
zero-missing = Mettre 0 aux travaux non rendus

# out-of = The grades are out of { $points }.
out-of = Les notes sont sur { $points }.

# credit-note = In the CSV file, a solved task earns a credit of 1.
credit-note = Dans le fichier CSV, une solution complète vaut 1.

# gradebook-note = Open the CSV file that you exported from Moodle, Canvas, Brightspace or Blackboard.
gradebook-note = Ouvrez le fichier CSV exporté de Moodle, Canvas, Brightspace ou Blackboard.

# column = Column
column = Colonne

# choose-column = choose one
choose-column = à choisir

# save-gradebook = Save the gradebook
save-gradebook = Enregistrer le carnet

# results = Results
results = Résultats

# line = Line
line = Ligne

# name = Name
name = Nom

# verdict = Verdict
verdict = Verdict

# actions = Actions
actions = Actions

# remark = Note
remark = Remarque

# run = Run
run = Exécution

# open-run = Open
open-run = Ouvrir

# solved = solved
solved = résolu

# open = open
open = non résolu

# copy = copy
copy = doublon

# error = error
error = erreur
