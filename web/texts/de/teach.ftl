# headline = Lectures, votes and homework
headline = Vorlesungen, Abstimmungen und Hausaufgaben

# slides = Links for your slides
slides = Links für deine Folien

# voting = Class voting
voting = Abstimmungen

# voting-note = Students answer each question on their phones before the run reveals what happens.
voting-note = Die Studierenden beantworten jede Frage am Handy, bevor der Lauf zeigt, was passiert.

# subject = Lecture or lesson
subject = Vorlesung oder Lektion

# needs-program = This page cannot receive votes by itself. Install Glassraft on a computer in the same network as the phones, and run:
needs-program = Diese Seite kann allein keine Stimmen empfangen. Installiere Glassraft auf einem Rechner im selben Netz wie die Handys und starte:

# homework = Homework
homework = Hausaufgaben

# homework-note = Give the class the link to a task or to your own assignment. Students hand in links, which this browser replays and marks.
homework-note = Verteile den Link zu einer Aufgabe oder zu deinem Übungsblatt. Die Studierenden geben Links ab, die dieser Browser abspielt und bewertet.

# sheets = Question sheets
sheets = Fragen auf Papier

# sheets-note = Print generated exam questions in several variants, with an answer key.
sheets-note = Drucke erzeugte Prüfungsfragen in mehreren Varianten, samt Lösungen.

# files = Your own files
files = Eigene Dateien

# files-note = Each of these is a Markdown file. Adapt an example, and then open it here or drag it into this window.
files-note = All dies sind Markdown-Dateien. Passe ein Beispiel an und öffne es dann hier oder ziehe es in dieses Fenster.

# open-file = Open file
open-file = Datei öffnen

# lessons = Lessons
lessons = Lektionen

# tasks = Tasks
tasks = Aufgaben

# save-example = Save example
save-example = Beispiel speichern

# format = File format
format = Dateiformat
