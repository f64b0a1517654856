# assignments = Assignments
assignments = Devoirs

# back = Back to assignment
back = Retour au devoir

# invalid = This assignment cannot be opened: { $reason }.
invalid = Impossible d’ouvrir ce devoir : { $reason }.

# points = Points: { $points }
points = Points : { $points }

# name = Your full name
name = Vos nom et prénom

# number = Your student number
number = Votre numéro d’étudiant

# email = Your email address
email = Votre adresse e-mail

# name-note = Type it as it appears in your course. It determines your variant of the assignment, so changing it later means starting over.
name-note = Saisissez cette information telle qu’elle figure dans votre cours. Elle détermine votre variante du devoir, et la modifier oblige donc à recommencer.

# for-teachers = If you are setting this assignment, give the class its link, which contains no solutions.
for-teachers = Si vous donnez ce devoir, transmettez à la classe son lien, qui ne contient aucune solution.

# only-local = This address works only on your computer. For a class, replace the part before the # with the address of a published copy of the app.
only-local = Cette adresse ne fonctionne que sur votre ordinateur. Pour une classe, remplacez ce qui précède le # par l’adresse d’une copie publiée de l’application.

# copy-for-class = Copy link for the class
copy-for-class = Copier le lien pour la classe

# made-for = This is the variant for { $student }.
made-for = Voici la variante attribuée à { $student }.

# change = Not you?
change = Ce n’est pas vous ?

# linked = This link contains the work of { $student }.
linked = Ce lien contient le travail rendu par { $student }.

# resume = Continue this work
resume = Poursuivre ce travail

# broken = Your variant of this task cannot be prepared. Please tell your teacher.
broken = Votre variante de cet exercice ne peut pas être préparée. Prévenez votre enseignant.

# foreign = What you do here is not added to any assignment. To work on yours, open your teacher's link.
foreign = Ce que vous faites ici n’est ajouté à aucun devoir. Pour travailler sur le vôtre, ouvrez le lien de votre enseignant.

# not-started = Not started
not-started = Pas commencé

# attempted = Attempted
attempted = Tenté

# solved = Solved
solved = Résolu

# best = Goals met in your best attempt: { $held } of { $goals }
best = Objectifs atteints dans votre meilleure tentative : { $held } sur { $goals }

# open-task = Open task
open-task = Ouvrir l’exercice

# watch = Watch the attempt
watch = Voir la tentative

# answered = Answered
answered = Réponse donnée

# unanswered = Not fully answered yet
unanswered = Réponse encore incomplète

# hand-in-note = Give your teacher this link, whether or not you have finished. It says who you are, and contains your answers and your best attempt at each task. Copy it again after any change.
hand-in-note = Remettez ce lien à votre enseignant, même sans avoir terminé. Il indique qui vous êtes et contient vos réponses ainsi que votre meilleure tentative pour chaque exercice. Copiez-le de nouveau après toute modification.

# lacking = Still without an attempt, answer or explanation: { $parts }.
lacking = Encore sans tentative, réponse ou explication : { $parts }.

# not-stored = This browser cannot store your work, so save the link before you close the page.
not-stored = Ce navigateur ne peut pas conserver votre travail. Enregistrez le lien avant de fermer la page.

# keep-link = Before you take a break, save the link at the end of this page. Safari deletes your progress after a week without a visit, and the link brings it back.
keep-link = Avant de faire une pause, enregistrez le lien au bas de cette page. Safari efface votre progression après une semaine sans visite, et le lien la rétablit.

# summary = Rows: { $students }. Marked: { $marked }. Not handed in: { $missing }. For you to decide: { $unclear }.
summary = Lignes : { $students }. Notées : { $marked }. Non rendues : { $missing }. À trancher : { $unclear }.

# cannot-confirm = The input does not contain the names or numbers that the students typed, so it cannot confirm whose link is whose.
cannot-confirm = Les données ne contiennent pas les noms ou numéros saisis par les étudiants, et ne confirment donc pas à qui appartient chaque lien.

# grade = Grade
grade = Total

# marked = marked
marked = noté

# missing = missing
missing = non rendu

# unconfirmed = unconfirmed
unconfirmed = non confirmé
