# title = Glassraft: vote
title = Glassraft: votação

# connecting = Connecting…
connecting = Conectando…

# joined = You're in. Watch the screen.
joined = Você entrou. Olhe para o telão.

# class-ended = The class has ended.
class-ended = A aula terminou.

# class-full = Cannot join: the class is full ({ $phones } phones).
class-full = Não dá para entrar: a turma está cheia ({ $phones } celulares).

# refused = Not connected: { $reason }.
refused = Sem conexão: { $reason }.

# reconnecting = Connection lost. Reconnecting…
reconnecting = A conexão caiu. Reconectando…

# answer-kept = You're offline. Your answer will be sent when you reconnect.
answer-kept = Você está sem conexão. Sua resposta será enviada quando ela voltar.

# tap = Tap your answer
tap = Toque na resposta

# sending = Sending your answer…
sending = Enviando sua resposta…

# convince = Convince your neighbour, then vote again.
convince = Convença o colega ao lado e vote de novo.

# answered = { $answered } of { $phones } answered.
answered = Respostas: { $answered } de { $phones }.

# answered-again = { $answered } of { $phones } voted again.
answered-again = Novos votos: { $answered } de { $phones }.

# may-change = { $count } You can still change your answer.
may-change = { $count } Você ainda pode mudar sua resposta.

# too-late = Voting closed before your answer arrived.
too-late = A votação terminou antes de sua resposta chegar.

# closed = Voting has closed. Watch the screen.
closed = A votação terminou. Olhe para o telão.

# yours = yours
yours = a sua

# first = 1st vote
first = 1º voto

# then = 2nd vote
then = 2º voto

# explore = Step through it yourself
explore = Explore passo a passo

# run = The run
run = A execução

# back = Back to class
back = Voltar à aula
