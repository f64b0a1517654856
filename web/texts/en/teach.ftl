# The destination “Teach”.

headline = Lectures, votes and homework
slides = Links for your slides
voting = Class voting
voting-note = Students answer each question on their phones before the run reveals what happens.
subject = Lecture or lesson
needs-program = This page cannot receive votes by itself. Install Glassraft on a computer in the same network as the phones, and run:
homework = Homework
homework-note = Give the class the link to a task or to your own assignment. Students hand in links, which this browser replays and marks.
sheets = Question sheets
sheets-note = Print generated exam questions in several variants, with an answer key.
files = Your own files
files-note = Each of these is a Markdown file. Adapt an example, and then open it here or drag it into this window.
open-file = Open file
lessons = Lessons
tasks = Tasks
save-example = Save example
format = File format
