# name = Glassraft
name = Glassraft

# to-panel = Skip to the panel
to-panel = Pular para o painel

# step = step { $step } of { $steps }
step = passo { $step } de { $steps }

# real-cluster = A real etcd cluster, polled once a second
real-cluster = Um cluster etcd real, consultado a cada segundo

# saved-run = Saved run: your changes stay in this tab
saved-run = Execução salva: suas mudanças ficam nesta aba

# catching-up = Replaying the run so far…
catching-up = Repetindo a execução até aqui…

# live-cluster = Live cluster: your actions affect it directly
live-cluster = Cluster ao vivo: suas ações o afetam

# kubernetes-cluster = Kubernetes is using this cluster, and your actions affect it directly
kubernetes-cluster = O Kubernetes usa este cluster, e suas ações o afetam diretamente

# watched-cluster = Live cluster, view only: your changes stay in this tab
watched-cluster = Cluster ao vivo, só para assistir: suas mudanças ficam nesta aba

# program = { $nodes ->
#     [one] { $program }, running as a local process
#    *[other] { $program }, running as { $nodes } local processes
# }
program = { $nodes ->
    [1] { $program }, rodando como processo local
   *[other] { $program }, rodando como { $nodes } processos locais
}

# back-to-saved-run = Back to saved run
back-to-saved-run = Voltar à execução salva

# back-to-live-cluster = Back to live cluster
back-to-live-cluster = Voltar ao cluster ao vivo

# present = Present
present = Apresentar

# present-hint = Show only the cluster view, with large text
present-hint = Mostrar só a visão do cluster, em letras grandes

# stop-presenting = Stop presenting (X)
stop-presenting = Sair da apresentação (X)

# share = Share
share = Exportar

# share-hint = Share this run as a link, image, video, handout or file
share-hint = Compartilhar esta execução como link, imagem, vídeo, apostila ou arquivo

# help = Shortcuts and legend
help = Atalhos e legenda

# run = { $nodes ->
#     [one] { $system }, 1 node
#    *[other] { $system }, { $nodes } nodes
# }
run = { $nodes ->
    [1] { $system }, 1 nó
   *[other] { $system }, { $nodes } nós
}

# nodes = Nodes
nodes = Nós

# seed = Seed
seed = Semente

# seed-hint = The same seed, settings and actions always produce the same run. Type a seed and press Enter.
seed-hint = Com a mesma semente, os mesmos ajustes e as mesmas ações, a execução é sempre igual. Digite uma semente e tecle Enter.

# new-run = New run
new-run = Nova execução

# new-run-hint = Start over with the default settings and a new seed
new-run-hint = Começar do zero, com os ajustes padrão e uma nova semente

# restart = Restart run
restart = Recomeçar

# restart-hint = Restart this run with the same settings, but without your actions
restart-hint = Recomeçar esta execução com os mesmos ajustes, mas sem as suas ações

# run-before = Previous run
run-before = Execução anterior

# example = Example run
example = Execução de exemplo

# run-before-hint = Bring back the run that was open before you started a new one, with all its branches
run-before-hint = Recuperar a execução que estava aberta antes da nova, com todos os ramos

# voice = Wording
voice = Linguagem

# technical-voice = Raft's terms
technical-voice = Termos do Raft

# library-voice = Library story
library-voice = Biblioteca

# theme = Theme
theme = Tema

# auto-theme = Auto
auto-theme = Auto

# light-theme = Light
light-theme = Claro

# dark-theme = Dark
dark-theme = Escuro

# language = Language
language = Idioma

# page-title = Glassraft: watch Raft at work
page-title = Glassraft: veja o Raft em ação

# cluster = Cluster
cluster = Cluster

# learn = Learn
learn = Aprender

# exam = Exam practice
exam = Treino de prova

# teach = Teach
teach = Ensinar

# menu = Menu
menu = Menu

# add-node = Add a node to this cluster
add-node = Adicionar um nó a este cluster
