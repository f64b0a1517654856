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

# darken = blank the screen
darken = apagar a tela

# step-forward = pause and step forward
step-forward = pausar e avançar um passo

# step-back = pause and step back
step-back = pausar e voltar um passo

# go-to-ends = jump to the start / the latest moment
go-to-ends = ir ao início / ao último momento

# answer = answer a question in a lesson
answer = responder a uma pergunta da lição

# write-or-cut = presenting: write a value / partition the network
write-or-cut = apresentação: escrever um valor / particionar a rede

# crash-or-restart-presenting = presenting: crash the leader / restart a node / blank the screen
crash-or-restart-presenting = apresentação: derrubar o líder / reiniciar um nó / apagar a tela

# type-or-ask = presenting: type a value / questions and faults
type-or-ask = apresentação: digitar um valor / perguntas e falhas

# pause-leader = presenting: pause or resume the leader
pause-leader = apresentação: pausar ou retomar o líder

# start-anew = presenting: new run / previous run
start-anew = apresentação: nova execução / execução anterior

# speaker = presenting: open the speaker view
speaker = apresentação: abrir a janela do apresentador

# stop-presenting = presenting: freeze the picture / stop presenting
stop-presenting = apresentação: congelar a imagem / sair da apresentação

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

# entries = Log entries
entries = Entradas do log

# network = Between the nodes
network = Entre os nós

# nodes = Nodes
nodes = Nós

# catalogs = Catalogs
catalogs = Catálogos

# time = Time
time = Tempo

# words = Other words
words = Outros termos

# explain = Explain the picture
explain = Explicar a figura

# hint = Point at any mark to learn what it means, or click the question mark.
hint = Aponte para uma parte da figura para saber o que significa, ou clique no ponto de interrogação.

# legend = Legend
legend = Legenda

# lesson = Lesson: { $title }
lesson = Lição: { $title }

# not-on-screen = It is not on the screen at the moment.
not-on-screen = Não está na tela no momento.

# other-system = This describes a different system from the one on the screen.
other-system = Isto descreve um sistema diferente do que está na tela.

# node-keys = Enter crashes or restarts this node, ↓ reads or writes at it, and Shift+Enter opens its menu.
node-keys = Enter derruba ou reinicia este nó, ↓ lê ou escreve nele e Shift+Enter abre seu menu.

# tour-place = { $place } of { $all }
tour-place = { $place } de { $all }

# small-steps = step message by message
small-steps = avançar mensagem a mensagem
