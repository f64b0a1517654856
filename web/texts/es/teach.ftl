# headline = Lectures, votes and homework
headline = Clases, votaciones y deberes

# slides = Links for your slides
slides = Enlaces para tus diapositivas

# voting = Class voting
voting = Votación en clase

# voting-note = Students answer each question on their phones before the run reveals what happens.
voting-note = Los estudiantes responden en sus móviles antes de que la ejecución revele qué ocurre.

# subject = Lecture or lesson
subject = Clase o lección

# needs-program = This page cannot receive votes by itself. Install Glassraft on a computer in the same network as the phones, and run:
needs-program = Esta página no puede recibir votos por sí sola. Instala Glassraft en un equipo de la misma red que los móviles y ejecuta:

# homework = Homework
homework = Trabajos para casa

# homework-note = Give the class the link to a task or to your own assignment. Students hand in links, which this browser replays and marks.
homework-note = Comparte el enlace a una tarea o a tu propio trabajo. Los estudiantes entregan enlaces, que este navegador reproduce y califica.

# sheets = Question sheets
sheets = Hojas de preguntas

# sheets-note = Print generated exam questions in several variants, with an answer key.
sheets-note = Imprime preguntas de examen generadas en varias variantes, con sus soluciones.

# files = Your own files
files = Tus propios archivos

# files-note = Each of these is a Markdown file. Adapt an example, and then open it here or drag it into this window.
files-note = Todos son archivos Markdown. Adapta un ejemplo y luego ábrelo aquí o arrástralo a esta ventana.

# open-file = Open file
open-file = Abrir archivo

# lessons = Lessons
lessons = Lecciones

# tasks = Tasks
tasks = Tareas

# save-example = Save example
save-example = Guardar ejemplo

# format = File format
format = Formato
