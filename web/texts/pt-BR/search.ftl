# title = Search
title = Buscar

# key = Ctrl-K
key = Ctrl+K

# placeholder = Ask in your own words
placeholder = Pergunte do seu jeito

# scope = Search the lessons, the manual and the app's actions, or try an example.
scope = Busque nas lições, no manual e nas ações do aplicativo, ou tente um exemplo.

# loading = The search is loading…
loading = Carregando a busca…

# failed = The search could not be loaded. Check your connection.
failed = Não foi possível carregar a busca. Verifique sua conexão.

# only-english = Only the English texts could be loaded.
only-english = Só foi possível carregar os textos em inglês.

# retry = Try again
retry = Tentar de novo

# count = { $count ->
#     [one] 1 result
#    *[other] { $count } results
# }
count = { $count ->
    [1] 1 resultado
   *[other] { $count } resultados
}

# nothing = Nothing fits these words. Try fewer or different ones.
nothing = Nada corresponde a essas palavras. Tente menos palavras ou outras.

# partial = The closest result fits only some of your words, so it may not answer you.
partial = O melhor resultado corresponde a apenas algumas das suas palavras e talvez não responda à pergunta.

# new-cluster = This starts a new etcd cluster, and your run is kept.
new-cluster = Isso inicia um novo cluster do etcd, e sua execução fica guardada.

# offer = Search for an answer
offer = Buscar uma resposta

# example-term = What is split brain?
example-term = O que é split brain?

# example-failure = What happens when the leader crashes?
example-failure = O que acontece quando o líder cai?

# example-reason = Why does Raft need a majority?
example-reason = Por que o Raft precisa de maioria?

# example-action = Add a node
example-action = Adicionar um nó

# lesson = Lesson
lesson = Lição

# task = Task
task = Tarefa

# experiment = Experiment
experiment = Experimento

# what-if = Try it
what-if = Experimente

# change = Rule change
change = Mudança de regra

# term = Glossary
term = Glossário

# manual = Manual
manual = Manual

# action = Action
action = Ação

# manual-hint = Opens the English manual in a new tab
manual-hint = Abre o manual em inglês em outra aba

# no-manual = This single file does not include the manual.
no-manual = Este arquivo único não inclui o manual.

# unknown = The address names an action or a question that does not exist.
unknown = O endereço indica uma ação ou pergunta que não existe.

# in-task = During a task, the search does not act on the cluster for you.
in-task = Durante uma tarefa, a busca não age no cluster por você.

# not-here = This is not available on this screen.
not-here = Isso não está disponível nesta tela.

# other-system = This is not available for the system that is running.
other-system = Isso não está disponível para o sistema em execução.

# outside = This is not available for a cluster that runs outside the browser.
outside = Isso não está disponível para um cluster que roda fora do navegador.

# unfit = This is not possible in the cluster as it is now.
unfit = Isso não é possível no estado atual do cluster.

# no-leader = There is no leader at the moment.
no-leader = No momento não há líder.

# full = The cluster has no room for another node.
full = Não cabe mais um nó no cluster.

# no-outsider = This run has a fixed number of nodes, so only a running non-member can join. Remove a node first, or start a larger cluster.
no-outsider = Esta execução tem um número fixo de nós, por isso só pode entrar um nó ativo que não seja membro. Remova um nó antes, ou inicie um cluster maior.

# needless = This would change nothing at the moment.
needless = No momento, isso não mudaria nada.

# mark = On the screen
mark = Na tela
