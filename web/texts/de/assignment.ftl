# assignments = Assignments
assignments = Übungsblätter

# back = Back to assignment
back = Zum Übungsblatt

# invalid = This assignment cannot be opened: { $reason }.
invalid = Dieses Übungsblatt lässt sich nicht öffnen: { $reason }.

# points = Points: { $points }
points = Punkte: { $points }

# name = Your full name
name = Dein vollständiger Name

# number = Your student number
number = Deine Matrikelnummer

# email = Your email address
email = Deine E-Mail-Adresse

# name-note = Type it as it appears in your course. It determines your variant of the assignment, so changing it later means starting over.
name-note = Schreibe die Angabe so, wie sie in deinem Kurs steht. Sie bestimmt deine Variante des Übungsblatts; wenn du sie später änderst, beginnst du von vorn.

# for-teachers = If you are setting this assignment, give the class its link, which contains no solutions.
for-teachers = Wenn du dieses Übungsblatt stellst, gib dem Kurs seinen Link. Er enthält keine Lösungen.

# only-local = This address works only on your computer. For a class, replace the part before the # with the address of a published copy of the app.
only-local = Diese Adresse funktioniert nur auf deinem Computer. Ersetze für einen Kurs den Teil vor dem # durch die Adresse einer veröffentlichten Kopie der App.

# copy-for-class = Copy link for the class
copy-for-class = Link für den Kurs kopieren

# made-for = This is the variant for { $student }.
made-for = Dies ist die Variante für { $student }.

# change = Not you?
change = Nicht du?

# linked = This link contains the work of { $student }.
linked = Dieser Link enthält die Arbeit von { $student }.

# resume = Continue this work
resume = Daran weiterarbeiten

# broken = Your variant of this task cannot be prepared. Please tell your teacher.
broken = Deine Variante dieser Aufgabe lässt sich nicht vorbereiten. Bitte sag deiner Lehrkraft Bescheid.

# foreign = What you do here is not added to any assignment. To work on yours, open your teacher's link.
foreign = Was du hier tust, wird in kein Übungsblatt übernommen. Öffne den Link deiner Lehrkraft, um an deinem zu arbeiten.

# not-started = Not started
not-started = Nicht begonnen

# attempted = Attempted
attempted = Bearbeitet

# solved = Solved
solved = Gelöst

# best = Goals met in your best attempt: { $held } of { $goals }
best = Erreichte Ziele im besten Versuch: { $held } von { $goals }

# open-task = Open task
open-task = Aufgabe öffnen

# watch = Watch the attempt
watch = Versuch ansehen

# answered = Answered
answered = Beantwortet

# unanswered = Not fully answered yet
unanswered = Noch nicht vollständig beantwortet

# hand-in-note = Give your teacher this link, whether or not you have finished. It says who you are, and contains your answers and your best attempt at each task. Copy it again after any change.
hand-in-note = Gib diesen Link ab, auch wenn du nicht fertig bist. Er sagt, wer du bist, und enthält deine Antworten und deinen besten Versuch zu jeder Aufgabe. Kopiere ihn nach jeder Änderung erneut.

# lacking = Still without an attempt, answer or explanation: { $parts }.
lacking = Noch ohne Versuch, Antwort oder Erklärung: { $parts }.

# not-stored = This browser cannot store your work, so save the link before you close the page.
not-stored = Dieser Browser kann deine Arbeit nicht speichern. Sichere deshalb den Link, bevor du die Seite schließt.

# keep-link = Before you take a break, save the link at the end of this page. Safari deletes your progress after a week without a visit, and the link brings it back.
keep-link = Sichere vor einer Pause den Link am Ende dieser Seite. Safari löscht deinen Fortschritt nach einer Woche ohne Besuch, und der Link stellt ihn wieder her.

# summary = Rows: { $students }. Marked: { $marked }. Not handed in: { $missing }. For you to decide: { $unclear }.
summary = Zeilen: { $students }. Bewertet: { $marked }. Nicht abgegeben: { $missing }. Von dir zu entscheiden: { $unclear }.

# cannot-confirm = The input does not contain the names or numbers that the students typed, so it cannot confirm whose link is whose.
cannot-confirm = Die Eingabe enthält nicht die Namen oder Nummern, die die Studierenden eingegeben haben, und kann daher nicht bestätigen, wem welcher Link gehört.

# grade = Grade
grade = Summe

# marked = marked
marked = bewertet

# missing = missing
missing = fehlt

# unconfirmed = unconfirmed
unconfirmed = unbestätigt
