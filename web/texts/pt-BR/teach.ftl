# headline = Lectures, votes and homework
headline = Aulas, votações e trabalhos

# slides = Links for your slides
slides = Links para os seus slides

# voting = Class voting
voting = Votação em sala

# voting-note = Students answer each question on their phones before the run reveals what happens.
voting-note = Os alunos respondem no celular antes que a execução revele o que acontece.

# subject = Lecture or lesson
subject = Aula ou lição

# needs-program = This page cannot receive votes by itself. Install Glassraft on a computer in the same network as the phones, and run:
needs-program = Esta página não recebe votos sozinha. Instale o Glassraft em um computador na mesma rede dos celulares e execute:

# homework = Homework
homework = Trabalhos de casa

# homework-note = Give the class the link to a task or to your own assignment. Students hand in links, which this browser replays and marks.
homework-note = Passe à turma o link de uma tarefa ou do seu próprio trabalho. Os alunos entregam links, que este navegador reproduz e corrige.

# sheets = Question sheets
sheets = Listas de perguntas

# sheets-note = Print generated exam questions in several variants, with an answer key.
sheets-note = Imprima questões de prova geradas em várias versões, com gabarito.

# files = Your own files
files = Seus próprios arquivos

# files-note = Each of these is a Markdown file. Adapt an example, and then open it here or drag it into this window.
files-note = Todos são arquivos Markdown. Adapte um exemplo e depois abra-o aqui ou arraste-o para esta janela.

# open-file = Open file
open-file = Abrir arquivo

# lessons = Lessons
lessons = Lições

# tasks = Tasks
tasks = Tarefas

# save-example = Save example
save-example = Salvar exemplo

# format = File format
format = Formato do arquivo
