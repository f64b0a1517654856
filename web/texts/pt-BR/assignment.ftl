# assignments = Assignments
assignments = Trabalhos

# back = Back to assignment
back = Voltar ao trabalho

# invalid = This assignment cannot be opened: { $reason }.
invalid = Não é possível abrir este trabalho: { $reason }.

# points = Points: { $points }
points = Pontos: { $points }

# name = Your full name
name = Seu nome completo

# number = Your student number
number = Seu número de matrícula

# email = Your email address
email = Seu e-mail

# name-note = Type it as it appears in your course. It determines your variant of the assignment, so changing it later means starting over.
name-note = Digite como consta no seu curso. Isso determina a sua variante do trabalho, então alterá-lo depois significa recomeçar.

# for-teachers = If you are setting this assignment, give the class its link, which contains no solutions.
for-teachers = Se você vai passar este trabalho, dê à turma o link dele, que não contém soluções.

# only-local = This address works only on your computer. For a class, replace the part before the # with the address of a published copy of the app.
only-local = Este endereço só funciona no seu computador. Para uma turma, troque a parte antes do # pelo endereço de uma cópia publicada do aplicativo.

# copy-for-class = Copy link for the class
copy-for-class = Copiar link para a turma

# made-for = This is the variant for { $student }.
made-for = Esta é a variante de { $student }.

# change = Not you?
change = Não é você?

# linked = This link contains the work of { $student }.
linked = Este link contém o trabalho de { $student }.

# resume = Continue this work
resume = Continuar este trabalho

# broken = Your variant of this task cannot be prepared. Please tell your teacher.
broken = Não foi possível preparar a sua variante desta tarefa. Avise seu professor.

# foreign = What you do here is not added to any assignment. To work on yours, open your teacher's link.
foreign = O que você faz aqui não entra em nenhum trabalho. Para fazer o seu, abra o link do seu professor.

# not-started = Not started
not-started = Não iniciada

# attempted = Attempted
attempted = Tentada

# solved = Solved
solved = Resolvida

# best = Goals met in your best attempt: { $held } of { $goals }
best = Objetivos cumpridos na melhor tentativa: { $held } de { $goals }

# open-task = Open task
open-task = Abrir tarefa

# watch = Watch the attempt
watch = Ver a tentativa

# answered = Answered
answered = Respondida

# unanswered = Not fully answered yet
unanswered = Ainda sem resposta completa

# hand-in-note = Give your teacher this link, whether or not you have finished. It says who you are, and contains your answers and your best attempt at each task. Copy it again after any change.
hand-in-note = Entregue este link ao seu professor, mesmo sem ter terminado. Ele diz quem você é e contém suas respostas e sua melhor tentativa em cada tarefa. Copie-o de novo após qualquer alteração.

# lacking = Still without an attempt, answer or explanation: { $parts }.
lacking = Ainda sem tentativa, resposta ou explicação: { $parts }.

# not-stored = This browser cannot store your work, so save the link before you close the page.
not-stored = Este navegador não consegue guardar seu trabalho, então salve o link antes de fechar a página.

# keep-link = Before you take a break, save the link at the end of this page. Safari deletes your progress after a week without a visit, and the link brings it back.
keep-link = Antes de fazer uma pausa, salve o link no fim desta página. O Safari apaga seu progresso após uma semana sem visitas, e o link o recupera.

# summary = Rows: { $students }. Marked: { $marked }. Not handed in: { $missing }. For you to decide: { $unclear }.
summary = Linhas: { $students }. Corrigidas: { $marked }. Não entregues: { $missing }. A decidir: { $unclear }.

# cannot-confirm = The input does not contain the names or numbers that the students typed, so it cannot confirm whose link is whose.
cannot-confirm = Os dados não contêm os nomes ou números que os alunos digitaram, então não confirmam de quem é cada link.

# grade = Grade
grade = Total

# marked = marked
marked = corrigido

# missing = missing
missing = não entregue

# unconfirmed = unconfirmed
unconfirmed = não confirmado
