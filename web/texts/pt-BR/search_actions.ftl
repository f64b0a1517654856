# add-node = Add a node
add-node = Adicionar um nó

# add-node-about = Let a new member join the cluster.
add-node-about = Um novo membro entra no cluster.

# remove-node = Remove a node
remove-node = Remover um nó

# remove-node-about = Take a member other than the leader out of the cluster.
remove-node-about = Um membro que não é o líder sai do cluster.

# crash-leader = Crash the leader
crash-leader = Derrubar o líder

# crash-leader-about = Kill the node that leads now.
crash-leader-about = Encerra à força o nó que lidera agora.

# crash-follower = Crash a follower
crash-follower = Derrubar um seguidor

# crash-follower-about = Kill one of the nodes that follow.
crash-follower-about = Encerra à força um dos seguidores.

# restart-nodes = Restart the crashed nodes
restart-nodes = Reiniciar os nós que caíram

# restart-nodes-about = Bring them back with what their disks hold.
restart-nodes-about = Eles voltam com o que há em seus discos.

# pause-leader = Pause the leader
pause-leader = Pausar o líder

# pause-leader-about = Freeze its process until you resume it.
pause-leader-about = Congela o processo até que você o retome.

# resume-nodes = Resume the paused nodes
resume-nodes = Retomar os nós pausados

# resume-nodes-about = Let them continue where they stopped.
resume-nodes-about = Eles continuam de onde pararam.

# partition = Partition the network
partition = Particionar a rede

# partition-about = Split the cluster into two sides that cannot reach each other.
partition-about = Divide o cluster em dois lados que não se alcançam.

# heal = Heal the network
heal = Religar a rede

# heal-about = Reconnect all links that are cut.
heal-about = Religa todas as conexões cortadas.

# write = Write a value
write = Escrever um valor

# write-about = Let a client put a new value under a key.
write-about = Um cliente escreve um novo valor em uma chave.

# step-through = Step through a write
step-through = Escrever passo a passo

# step-through-about = Follow one write with the arrow keys, step by step.
step-through-about = Acompanhe uma escrita com as setas, passo a passo.

# play = Play or pause
play = Reproduzir ou pausar

# play-about = Start or stop the simulation.
play-about = Inicia ou para a simulação.

# faster = Speed up
faster = Acelerar

# faster-about = Make the animation faster.
faster-about = A animação fica mais rápida.

# slower = Slow down
slower = Desacelerar

# slower-about = Make the animation slower.
slower-about = A animação fica mais lenta.

# undo = Undo
undo = Desfazer

# undo-about = Take back your last action.
undo-about = Desfaz sua última ação.

# redo = Redo
redo = Refazer

# redo-about = Bring back the action that you have undone.
redo-about = Refaz a ação que você desfez.

# new-run = Reset the cluster
new-run = Redefinir o cluster

# new-run-about = Start over with a new run and keep the previous one.
new-run-about = Começa uma nova execução e guarda a anterior.

# view-cluster = Show the cluster view
view-cluster = Mostrar a visão do cluster

# view-cluster-about = See the nodes and the messages between them.
view-cluster-about = Mostra os nós e as mensagens entre eles.

# view-logs = Show the Logs view
view-logs = Mostrar a visão dos logs

# view-logs-about = See a row for each node and a column for each index.
view-logs-about = Mostra uma linha por nó e uma coluna por índice.

# view-sequence = Show the sequence diagram
view-sequence = Mostrar o diagrama de sequência

# view-sequence-about = See the messages as arrows over time.
view-sequence-about = Mostra as mensagens como setas ao longo do tempo.

# console = Open the console
console = Abrir o console

# console-about = Type commands as in a terminal.
console-about = Digite comandos como em um terminal.

# faults = Faults
faults = Falhas

# faults-about = Set latency, message loss, timeouts and other settings.
faults-about = Ajuste a latência, a perda de mensagens, os timeouts e mais.

# details = Details
details = Detalhes

# details-about = See the data of every node and the checked properties.
details-about = Mostra os dados de cada nó e as propriedades verificadas.

# events = Events
events = Eventos

# events-about = List the events of the run, each with its causes.
events-about = Lista os eventos da execução com suas causas.

# watches = Watches
watches = Watches

# watches-about = List the watches and leases of this run.
watches-about = Lista os watches e leases desta execução.

# time-travel = Time travel
time-travel = Tempo e ramos

# time-travel-about = Rewind or jump to any moment, and compare branches.
time-travel-about = Salte para qualquer momento e compare ramos.

# questions = List the class's questions
questions = Listar as perguntas da turma

# questions-about = Choose a situation to arrange in the cluster.
questions-about = Escolha uma situação para provocar no cluster.

# present = Present
present = Apresentar

# present-about = Show the picture with large text, for a projector.
present-about = Mostra a imagem com letras grandes, para um projetor.

# share = Share or export
share = Compartilhar ou exportar

# share-about = Share this run as a link, image, video, handout or file.
share-about = Compartilhar esta execução como link, imagem, vídeo, apostila ou arquivo.

# sessions = Sessions
sessions = Sessões

# sessions-about = Save this run in the browser, or load a saved one.
sessions-about = Salve esta execução no navegador ou carregue outra.

# help = Shortcuts and legend
help = Atalhos e legenda

# help-about = Get help with the keyboard, and see what the shapes and colours mean.
help-about = Ajuda sobre o teclado e o significado das formas e cores.

# language = Change the language
language = Mudar o idioma

# language-about = Choose English, German, Spanish, French, Portuguese, Japanese or Chinese.
language-about = Escolha inglês, alemão, espanhol, francês, português, japonês ou chinês.

# dark-theme = Dark theme
dark-theme = Tema escuro

# dark-theme-about = Switch to dark mode.
dark-theme-about = Muda para o modo escuro.

# light-theme = Light theme
light-theme = Tema claro

# light-theme-about = Switch to light mode.
light-theme-about = Muda para o modo claro.

# learn = Learn
learn = Aprender

# learn-about = See the whole course and your progress.
learn-about = Mostra o curso inteiro e seu progresso.

# exam = Exam practice
exam = Treino de prova

# exam-about = Work out the answer, and then play it on simulated nodes.
exam-about = Descubra a resposta e depois reproduza-a em nós simulados.

# teach = Teach
teach = Ensinar

# teach-about = Give a lecture, let the class vote, and set homework.
teach-about = Dê uma aula, faça a turma votar e passe trabalhos.

# table = Work out a table of logs
table = Analisar uma tabela de logs

# table-about = Can Raft reach it? Who can win? Which entries survive? Type or paste a table, with one digit for each entry's term.
table-about = O Raft pode chegar a ela? Quem pode vencer? Quais entradas sobrevivem? Digite ou cole uma tabela, com um dígito para o mandato de cada entrada.

# changes = Change a rule
changes = Mudar uma regra

# changes-about = Get a rule wrong, and watch a short run in which that does harm.
changes-about = Aplique mal uma regra e veja uma execução curta em que isso causa dano.

# timing = Work out the timing
timing = Calcular os tempos

# timing-about = Give each node's timeout and each link's delay in milliseconds.
timing-about = Informe em milissegundos o timeout de cada nó e o atraso de cada enlace.

# explore = Search all states
explore = Buscar em todos os estados

# explore-about = Are two changes safe together? Can this entry still be lost? Let a small cluster try everything.
explore-about = Duas mudanças são seguras juntas? Esta entrada ainda pode se perder? Deixe um cluster pequeno tentar tudo.

# practice = Test yourself
practice = Teste seus conhecimentos

# practice-about = You get new questions every time, with an explanation of each mistake.
practice-about = Você recebe perguntas novas a cada vez, com uma explicação de cada erro.

# trace = Trace of a lab
trace = Trace de um laboratório

# trace-about = Open the trace of your own implementation to find its bug.
trace-about = Abra o trace da sua implementação para achar o erro.

# system-etcd = Switch to etcd
system-etcd = Mudar para o etcd

# system-etcd-about = Start over with a new run and keep the previous one.
system-etcd-about = Começa uma nova execução e guarda a anterior.

# system-redis = Switch to Redis
system-redis = Mudar para o Redis

# system-redis-about = Start over with a new run and keep the previous one.
system-redis-about = Começa uma nova execução e guarda a anterior.

# system-zookeeper = Switch to ZooKeeper
system-zookeeper = Mudar para o ZooKeeper

# system-zookeeper-about = Start over with a new run and keep the previous one.
system-zookeeper-about = Começa uma nova execução e guarda a anterior.

# system-consul = Switch to Consul
system-consul = Mudar para o Consul

# system-consul-about = Start over with a new run and keep the previous one.
system-consul-about = Começa uma nova execução e guarda a anterior.

# system-raft = Switch to the paper's Raft
system-raft = Mudar para o Raft do artigo

# system-raft-about = Start over with a new run and keep the previous one.
system-raft-about = Começa uma nova execução e guarda a anterior.

# what-if-about = Arrange this situation in the cluster, and watch the answer.
what-if-about = Provoca esta situação no cluster para que você veja a resposta.

# outcome = Skip to the outcome
outcome = Pular para o resultado

# outcome-about = Show what has come of your last action.
outcome-about = Mostra no que deu sua última ação.

# view-roles = Show the roles
view-roles = Mostrar os papéis

# view-roles-about = See the state diagram of the paper's Figure 4.
view-roles-about = Mostra o diagrama de estados da figura 4 do artigo.

# view-node = See what one node knows
view-node = Ver o que um nó sabe

# view-node-about = Take its perspective, and hide everything else.
view-node-about = Adota a perspectiva dele e oculta todo o resto.

# explain-marks = Explain the picture
explain-marks = Explicar a figura

# explain-marks-about = Go through everything on the screen, and read what it means.
explain-marks-about = Percorra tudo o que há na tela e leia o que significa.

# start-course = Start the course
start-course = Começar o curso

# start-course-about = Open the first lesson, or the one at which you left off.
start-course-about = Abra a primeira lição, ou aquela em que você parou.

# step = Next step
step = Avançar um passo

# step-about = Pause, and go forward by one step.
step-about = Pause e vá ao próximo passo.

# step-back = Step back
step-back = Voltar um passo

# step-back-about = Pause, and go back by one step to see it again.
step-back-about = Pause e volte um passo para revê-lo.

# enlarge = Enlarge the catalogs
enlarge = Ampliar os catálogos

# enlarge-about = See all keys and values of every node.
enlarge-about = Veja todas as chaves e os valores de cada nó.

# library-story = Use the words of the library
library-story = Usar as palavras da biblioteca

# library-story-about = Tell the story with a head librarian, assistants and cards.
library-story-about = Conte a história com um bibliotecário-chefe, auxiliares e fichas.
