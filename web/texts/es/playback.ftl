# label = Playback
label = Reproducción

# play = Play
play = Reproducir

# pause = Pause
pause = Pausar

# step = Step forward
step = Avanzar

# step-back = Step back
step-back = Retroceder

# go-to-start = Go to start
go-to-start = Ir al inicio

# go-to-newest = Go to the latest moment
go-to-newest = Ir al último momento

# newest = Now
newest = Ahora

# cancel = Stop
cancel = Parar

# branch = Branch
branch = Rama

# step-by = Step size
step-by = Tamaño del paso

# change = message by message
change = mensaje a mensaje

# event = by event
event = por evento

# message = by sending and receipt
message = por envío y recepción

# role = by role
role = por rol

# commit = by commit
commit = por commit

# request = by request
request = por petición

# pace = Speed: how long a message takes to cross the screen
pace = Velocidad: cuánto tarda un mensaje en cruzar la pantalla

# slow = slow
slow = lento

# fast = fast
fast = rápido

# slowest-pace = 8 seconds
slowest-pace = 8 segundos

# slow-pace = 4 seconds
slow-pace = 4 segundos

# middle-pace = 2 seconds
middle-pace = 2 segundos

# fast-pace = 0.8 seconds
fast-pace = 0.8 segundos

# fastest-pace = 0.3 seconds
fastest-pace = 0.3 segundos

# full-pace = full speed
full-pace = al máximo

# full-speed = Full speed
full-speed = Al máximo

# full-speed-hint = Run as fast as this computer allows
full-speed-hint = Ejecutar tan rápido como permita este equipo

# timeline = Timeline showing who is leader. Click or drag to jump to a moment
timeline = Línea de tiempo que muestra quién es el líder. Haz clic o arrastra para ir a un momento

# seconds = { $seconds } s
seconds = { $seconds } s

# term-of = { $term }: { $leader }
term-of = { $term }: { $leader }

# no-leader = no leader
no-leader = sin líder

# no-primary = no primary
no-primary = sin primario

# committed = ✓ { $value }
committed = ✓ { $value }

# overwritten = ✕ entry { $index } on { $node }
overwritten = ✕ entrada { $index } en { $node }

# crashed = ✕ { $node }
crashed = ✕ { $node }

# restarted = ↻ { $node }
restarted = ↻ { $node }

# paused = ⏸ { $node }
paused = ⏸ { $node }

# resumed = ▶ { $node }
resumed = ▶ { $node }

# disk-changed = disk { $node }
disk-changed = disco { $node }

# clock-changed = clock { $node }
clock-changed = reloj { $node }

# link-changed = link
link-changed = enlace

# clients-changed = clients
clients-changed = clientes

# partitioned = ✂ partition
partitioned = ✂ partición

# healed = healed
healed = reparada

# you = you
you = tú

# client = c{ $number }
client = c{ $number }

# open-request = { $request } …
open-request = { $request } …

# refused-request = { $request } ✕
refused-request = { $request } ✕

# uncertain-request = { $request } ?
uncertain-request = { $request } ?

# answered-request = { $request } → { $answer }
answered-request = { $request } → { $answer }

# operation = { $node }: { $request }
operation = { $node }: { $request }

# unanswered-operation = { $node }: { $request } (no response)
unanswered-operation = { $node }: { $request } (sin respuesta)

# operation-without-result = { $node }: { $request } → nothing
operation-without-result = { $node }: { $request } → nada

# operation-with-result = { $node }: { $request } → { $result }
operation-with-result = { $node }: { $request } → { $result }

# conflict = No valid order explains these responses
conflict = Ningún orden válido explica estas respuestas

# story = The nodes and their messages around the numbered moments
story = Los nodos y sus mensajes en torno a los momentos numerados

# speed = Speed
speed = Velocidad

# routine = Show routine messages
routine = Mostrar mensajes rutinarios

# no-return = point of no return
no-return = punto de no retorno

# no-return-of = The point of no return for entry { $index }
no-return-of = El punto de no retorno de la entrada { $index }

# no-return-reason = From this step on, entry { $index } from term { $term } is certain to survive, because no node that lacks it can win a future election.
no-return-reason = Desde este paso, es seguro que la entrada { $index } del mandato { $term } sobrevivirá, porque ningún nodo que carezca de ella puede ganar una elección futura.

# no-return-early = It is not committed yet.
no-return-early = Aún no está confirmada.

# no-return-assumes = This holds whichever nodes crash and whichever messages are lost, as long as disks keep what they have synced.
no-return-assumes = Esto se cumple aunque caigan nodos o se pierdan mensajes, siempre que los discos conserven lo sincronizado.

# phase = by phase
phase = por fase
