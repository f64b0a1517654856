# title = Glassraft: vote
title = Glassraft: votar

# connecting = Connecting…
connecting = Conectando…

# joined = You're in. Watch the screen.
joined = Ya estás dentro. Mira la pantalla.

# class-ended = The class has ended.
class-ended = La clase ha terminado.

# class-full = Cannot join: the class is full ({ $phones } phones).
class-full = No puedes entrar: la clase está llena ({ $phones } teléfonos).

# refused = Not connected: { $reason }.
refused = Sin conexión: { $reason }.

# reconnecting = Connection lost. Reconnecting…
reconnecting = Se perdió la conexión. Reconectando…

# answer-kept = You're offline. Your answer will be sent when you reconnect.
answer-kept = No tienes conexión. Tu respuesta se enviará cuando la recuperes.

# tap = Tap your answer
tap = Toca tu respuesta

# sending = Sending your answer…
sending = Enviando tu respuesta…

# convince = Convince your neighbour, then vote again.
convince = Convence a tu vecino y vuelve a votar.

# answered = { $answered } of { $phones } answered.
answered = Respuestas: { $answered } de { $phones }.

# answered-again = { $answered } of { $phones } voted again.
answered-again = Nuevos votos: { $answered } de { $phones }.

# may-change = { $count } You can still change your answer.
may-change = { $count } Aún puedes cambiar tu respuesta.

# too-late = Voting closed before your answer arrived.
too-late = La votación se cerró antes de que llegara tu respuesta.

# closed = Voting has closed. Watch the screen.
closed = La votación se ha cerrado. Mira la pantalla.

# yours = yours
yours = tuya

# first = 1st vote
first = 1.er voto

# then = 2nd vote
then = 2.º voto

# explore = Step through it yourself
explore = Recórrelo paso a paso

# run = The run
run = La ejecución

# back = Back to class
back = Volver a la clase
