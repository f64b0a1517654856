# headline = Lectures, votes and homework
headline = Cours, votes et devoirs

# slides = Links for your slides
slides = Liens pour vos diapositives

# voting = Class voting
voting = Vote en classe

# voting-note = Students answer each question on their phones before the run reveals what happens.
voting-note = Les étudiants répondent sur leur téléphone avant que l’exécution ne révèle ce qui se passe.

# subject = Lecture or lesson
subject = Exposé ou leçon

# needs-program = This page cannot receive votes by itself. Install Glassraft on a computer in the same network as the phones, and run:
needs-program = Cette page ne peut pas recevoir de votes à elle seule. Installez Glassraft sur un ordinateur du même réseau que les téléphones, puis lancez :

# homework = Homework
homework = Devoirs

# homework-note = Give the class the link to a task or to your own assignment. Students hand in links, which this browser replays and marks.
homework-note = Donnez à la classe le lien d’un exercice ou de votre devoir. Les étudiants rendent des liens, que ce navigateur rejoue et note.

# sheets = Question sheets
sheets = Sujets à imprimer

# sheets-note = Print generated exam questions in several variants, with an answer key.
sheets-note = Imprimez des questions d’examen générées en plusieurs variantes, avec leur corrigé.

# files = Your own files
files = Vos propres fichiers

# files-note = Each of these is a Markdown file. Adapt an example, and then open it here or drag it into this window.
files-note = Ce sont tous des fichiers Markdown. Adaptez un exemple, puis ouvrez-le ici ou faites-le glisser dans cette fenêtre.

# open-file = Open file
open-file = Ouvrir un fichier

# lessons = Lessons
lessons = Leçons

# tasks = Tasks
tasks = Exercices

# save-example = Save example
save-example = Enregistrer un exemple

# format = File format
format = Format des fichiers
