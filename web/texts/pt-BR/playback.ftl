# label = Playback
label = Reprodução

# play = Play
play = Rodar

# pause = Pause
pause = Pausar

# step = Step forward
step = Avançar um passo

# step-back = Step back
step-back = Voltar um passo

# go-to-start = Go to start
go-to-start = Ir ao início

# go-to-newest = Go to the latest moment
go-to-newest = Ir ao último momento

# newest = Now
newest = Agora

# cancel = Stop
cancel = Parar

# branch = Branch
branch = Ramo

# step-by = Step size
step-by = Tamanho do passo

# change = message by message
change = mensagem a mensagem

# event = by event
event = por evento

# message = by sending and receipt
message = por envio e recebimento

# role = by role
role = por papel

# commit = by commit
commit = por commit

# request = by request
request = por requisição

# pace = Speed: how long a message takes to cross the screen
pace = Ritmo: quanto tempo uma mensagem leva para cruzar a tela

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
fast-pace = 0,8 segundo

# fastest-pace = 0.3 seconds
fastest-pace = 0,3 segundo

# full-pace = full speed
full-pace = ritmo máximo

# full-speed = Full speed
full-speed = Ritmo máximo

# full-speed-hint = Run as fast as this computer allows
full-speed-hint = Rodar o mais rápido que este computador permite

# timeline = Timeline showing who is leader. Click or drag to jump to a moment
timeline = Linha do tempo que mostra quem é o líder. Clique ou arraste para ir a um momento

# seconds = { $seconds } s
seconds = { $seconds } s

# term-of = { $term }: { $leader }
term-of = { $term }: { $leader }

# no-leader = no leader
no-leader = sem líder

# no-primary = no primary
no-primary = sem primário

# committed = ✓ { $value }
committed = ✓ { $value }

# overwritten = ✕ entry { $index } on { $node }
overwritten = ✕ entrada { $index } em { $node }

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
clock-changed = relógio { $node }

# link-changed = link
link-changed = enlace

# clients-changed = clients
clients-changed = clientes

# partitioned = ✂ partition
partitioned = ✂ partição

# healed = healed
healed = religada

# you = you
you = você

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
unanswered-operation = { $node }: { $request } (sem resposta)

# operation-without-result = { $node }: { $request } → nothing
operation-without-result = { $node }: { $request } → nada

# operation-with-result = { $node }: { $request } → { $result }
operation-with-result = { $node }: { $request } → { $result }

# conflict = No valid order explains these responses
conflict = Nenhuma ordem válida explica estas respostas

# story = The nodes and their messages around the numbered moments
story = Os nós e suas mensagens em torno dos momentos numerados

# speed = Speed
speed = Velocidade

# routine = Show routine messages
routine = Mostrar mensagens de rotina

# no-return = point of no return
no-return = ponto sem volta

# no-return-of = The point of no return for entry { $index }
no-return-of = O ponto sem volta da entrada { $index }

# no-return-reason = From this step on, entry { $index } from term { $term } is certain to survive, because no node that lacks it can win a future election.
no-return-reason = A partir deste passo, é certo que a entrada { $index } do mandato { $term } sobreviverá, porque nenhum nó sem ela pode vencer uma eleição futura.

# no-return-early = It is not committed yet.
no-return-early = Ela ainda não foi efetivada.

# no-return-assumes = This holds whichever nodes crash and whichever messages are lost, as long as disks keep what they have synced.
no-return-assumes = Isso vale mesmo que nós caiam ou mensagens se percam, desde que os discos mantenham o que sincronizaram.

# phase = by phase
phase = por fase
