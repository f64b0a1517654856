# new-here = New here?
new-here = Primeira vez?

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

# test = Quiz on your lessons
test = Teste das suas lições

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

# share-done = { $done } of { $all } done
share-done = { $done } de { $all } feitas

# lesson-count = { $count ->
#     [one] 1 lesson
#    *[other] { $count } lessons
# }
lesson-count = { $count ->
    [1] 1 lição
   *[other] { $count } lições
}

# task-count = { $count ->
#     [one] 1 task
#    *[other] { $count } tasks
# }
task-count = { $count ->
    [1] 1 tarefa
   *[other] { $count } tarefas
}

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

# progress = Progress
progress = Progresso

# progress-note = To continue on another device, save your progress as a file and load it there. It is added to what you have done on that device.
progress-note = Para continuar em outro dispositivo, salve seu progresso em um arquivo e carregue-o lá. Ele se soma ao que você já fez nesse dispositivo.

# save-progress = Save progress
save-progress = Salvar progresso

# load-progress = Load progress
load-progress = Carregar progresso

# not-stored = This browser cannot store your progress, because its storage is full or blocked. Save it as a file before you close the page.
not-stored = Este navegador não consegue guardar seu progresso porque o armazenamento está cheio ou bloqueado. Salve-o em um arquivo antes de fechar a página.

# progress-loaded = The progress in the file has been added to yours.
progress-loaded = O progresso do arquivo foi somado ao seu.

# bad-progress = The progress in this file cannot be loaded: { $reason }.
bad-progress = Não é possível carregar o progresso deste arquivo: { $reason }.

# start-here = New to this? Start here
start-here = Primeira vez? Comece aqui

# resume-course = Continue the course
resume-course = Continuar o curso

# headline = Learn Raft, one idea at a time
headline = Aprenda Raft, uma ideia de cada vez

# writes-terms = Log replication, catching up, snapshot
writes-terms = Replicação, ficar em dia, snapshot

# elections-terms = Quorum, term, heartbeat, split vote, PreVote
elections-terms = Quórum, mandato, heartbeat, votação dividida, PreVote

# failures-terms = Failover, network partition, split brain, data loss
failures-terms = Failover, partição de rede, split brain, perda de dados

# figures-terms = Safety, joint consensus, log compaction
figures-terms = Segurança, consenso conjunto, compactação

# clients-terms = Linearizability, retry, watch, lease, lock
clients-terms = Linearizabilidade, nova tentativa, watch, lease, lock

# operations-terms = Membership, latency, quorum loss, backup
operations-terms = Membros, latência, perda de quórum, backup

# introduction = Read “Raft in ten minutes”
introduction = Ler “Raft em dez minutos” (em inglês)

# basics = The whole idea
basics = A ideia geral

# basics-terms = Copies, elections, writes, reads and crashes, in about 25 minutes
basics-terms = Cópias, eleições, escritas, leituras e quedas, em uns 25 minutos

# etcd-basics = Read “etcd for beginners”
etcd-basics = Ler “etcd para iniciantes” (em inglês)
