# new-here = New here?
new-here = Primeira vez?

# new-here-note = Start with a single node and add one idea at a time.
new-here-note = Comece com um único nó e acrescente uma ideia por vez.

# go-on = Pick up where you left off
go-on = Continue de onde parou

# up-next = Up next
up-next = A seguir

# all-done = You have completed the course
all-done = Você concluiu o curso

# begin = Start
begin = Começar

# resume = Continue
resume = Continuar

# place = step { $step } of { $steps }
place = passo { $step } de { $steps }

# minutes = { $count } min
minutes = { $count } min

# again = { $count ->
#     [one] Review 1 question
#    *[other] Review { $count } questions
# }
again = { $count ->
    [1] Revisar 1 pergunta
   *[other] Revisar { $count } perguntas
}

# test = Test yourself
test = Faça o teste

# writes = Writes
writes = Escritas

# elections = Elections
elections = Eleições

# failures = When nodes fail
failures = Falhas de nós

# figures = The paper's figures
figures = As figuras do artigo

# clients = Clients and reads
clients = Clientes

# operations = Running a cluster
operations = Operação

# systems = Other systems
systems = Outros sistemas

# systems-note = See how Redis, ZooKeeper and Consul handle the same faults, both side by side with etcd and on their own.
systems-note = Veja como o Redis, o ZooKeeper e o Consul lidam com as mesmas falhas, lado a lado com o etcd ou separadamente.

# rules = Break a rule
rules = Quebre uma regra

# rules-note = Each of these rules protects a guarantee of Raft or etcd. Break one and see what goes wrong.
rules-note = Cada uma destas regras protege uma garantia do Raft ou do etcd. Quebre uma e veja o que dá errado.

# contents = { $lessons ->
#     [one] 1 lesson
#    *[other] { $lessons } lessons
# }, { $tasks ->
#     [one] 1 task
#    *[other] { $tasks } tasks
# }
contents = { $lessons ->
    [1] 1 lição
   *[other] { $lessons } lições
}, { $tasks ->
    [1] 1 tarefa
   *[other] { $tasks } tarefas
}

# share-done = { $done } of { $all } done
share-done = { $done } de { $all } feitas

# task = task
task = tarefa

# done = done
done = feita

# next-lesson = Next lesson
next-lesson = Próxima lição

# next-task = Next task
next-task = Próxima tarefa

# to-path = Back to course
to-path = Voltar ao curso

# own = Your own
own = Suas lições

# own-note = Lessons and tasks are Markdown files. Open one here, or drag it into this window.
own-note = Lições e tarefas são arquivos Markdown. Abra um aqui ou arraste-o para esta janela.

# open-file = Open file
open-file = Abrir arquivo

# own-lessons = Lessons
own-lessons = Lições

# own-tasks = Tasks
own-tasks = Tarefas

# save-example = Save example
save-example = Salvar exemplo

# format = File format
format = Formato do arquivo

# show-cluster = Show cluster
show-cluster = Ver o cluster

# progress = Progress
progress = Progresso

# progress-note = To continue on another device, save your progress as a file and load it there. It is added to what you have done on that device.
progress-note = Para continuar em outro dispositivo, salve seu progresso em um arquivo e carregue-o lá. Ele se soma ao que você já fez nesse dispositivo.

# save-progress = Save progress
save-progress = Salvar progresso

# load-progress = Load progress
load-progress = Carregar progresso

# progress-loaded = The progress in the file has been added to yours.
progress-loaded = O progresso do arquivo foi somado ao seu.

# bad-progress = The progress in this file cannot be loaded: { $reason }.
bad-progress = Não é possível carregar o progresso deste arquivo: { $reason }.
