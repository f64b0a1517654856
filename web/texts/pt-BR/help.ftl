# title = Shortcuts and legend
title = Atalhos e legenda

# about = The nodes run in your browser, with a simulated network, disks and clocks. The run is encoded in the address, so the same link always reproduces the same run.
about = Os nós rodam no seu navegador, com rede, discos e relógios simulados. A execução fica codificada no endereço, de modo que o mesmo link sempre reproduz a mesma execução.

# translations = The translations were made from English by a language model. To correct a sentence, find it in the `web/texts` folder of Glassraft's source code and edit it there, as described in `CONTRIBUTING.md`. Commands and their output are not translated.
translations = As traduções foram feitas do inglês por um modelo de linguagem. Para corrigir uma frase, procure-a na pasta `web/texts` do código-fonte do Glassraft e edite-a ali, como descrito em `CONTRIBUTING.md`. Os comandos e suas saídas não são traduzidos.

# keys = Keyboard shortcuts
keys = Atalhos de teclado

# play-or-press = play or pause, or press the focused button
play-or-press = rodar ou pausar, ou acionar o botão em foco

# step-forward = pause and step forward
step-forward = pausar e avançar um passo

# step-back = pause and step back
step-back = pausar e voltar um passo

# go-to-ends = jump to the start / the latest moment
go-to-ends = ir ao início / ao último momento

# play-or-darken = play or pause (presenting: blank the screen)
play-or-darken = rodar ou pausar (na apresentação: apagar a tela)

# answer = answer a question in a lesson
answer = responder a uma pergunta da lição

# write-or-cut = presenting: write a value / partition the network
write-or-cut = apresentação: escrever um valor / particionar a rede

# crash-or-restart-presenting = presenting: crash the leader / restart a node / blank the screen
crash-or-restart-presenting = apresentação: derrubar o líder / reiniciar um nó / apagar a tela

# type-or-ask = presenting: type a value / questions and timing
type-or-ask = ao apresentar: digitar um valor / perguntas e tempos

# pause-leader = presenting: pause or resume the leader
pause-leader = apresentação: pausar ou retomar o líder

# start-anew = presenting: new run / previous run
start-anew = apresentação: nova execução / execução anterior

# speaker = presenting: open the speaker view
speaker = apresentação: abrir a janela do apresentador

# change-speed = speed up / slow down
change-speed = acelerar / desacelerar

# crash-or-restart = crash or restart that node
crash-or-restart = derrubar ou reiniciar esse nó

# open-menu = open the focused node's menu / read or write there
open-menu = abrir o menu do nó em foco / ler ou escrever nele

# type-command = type a command in the console
type-command = digitar um comando no console

# focus-console = focus the console (Esc to leave)
focus-console = ir para o console (Esc para sair)

# complete = console: autocomplete / previous command
complete = console: completar / comando anterior

# stop-command = console: interrupt a command / end its input
stop-command = console: interromper um comando / encerrar a entrada

# close = close a dialog or stop waiting
close = fechar uma janela ou parar de esperar

# show-help = show this help
show-help = mostrar esta ajuda

# shapes = Nodes and messages
shapes = Nós e mensagens

# flags = Message markers
flags = Marcas das mensagens

# entries = Log entries
entries = Entradas do log

# committed = committed
committed = efetivada

# uncommitted = not yet committed
uncommitted = ainda não efetivada

# unsynced = not yet on disk
unsynced = ainda não gravada em disco

# doomed = about to be overwritten
doomed = prestes a ser sobrescrita

# network = Between the nodes
network = Entre os nós

# commit-notice = message with a new commit index
commit-notice = mensagem com um novo índice de commit

# lost = message that was just lost
lost = mensagem que acabou de se perder

# cut-link = cut link
cut-link = enlace cortado

# changed-link = link with its own settings, such as a longer latency
changed-link = enlace com ajustes próprios, como uma latência maior

# queue = messages waiting at a paused node
queue = mensagens à espera em um nó pausado

# waiting-client = client waiting for a response
waiting-client = cliente à espera de uma resposta

# columns = In a node's column
columns = Na coluna de um nó

# timer = elapsed part of the election timeout
timer = parte decorrida do timeout de eleição

# outdated = leader of an outdated term
outdated = líder de um mandato já superado

# votes = votes received; the bar marks a majority
votes = votos recebidos; a barra marca a maioria

# term = entry from term 4, in that term's colour
term = entrada do mandato 4, na cor dele

# missing = entry that this node lacks
missing = entrada que falta a este nó

# older = six folded entries, striped if their terms differ
older = seis entradas recolhidas, com uma faixa por mandato

# subject-row = the row that the caption is about
subject-row = a linha de que fala a legenda

# compacted = entry replaced by a snapshot
compacted = entrada substituída por um snapshot

# applied = last applied entry
applied = última entrada aplicada

# newest-value = newest value, which some nodes still lack
newest-value = valor mais recente, que ainda falta a alguns nós

# stale-value = stale value
stale-value = valor obsoleto

# source = the entry that wrote a value
source = a entrada que escreveu um valor
