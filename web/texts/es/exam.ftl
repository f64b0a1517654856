# headline = Work it out, then watch it happen
headline = Resuélvelo y míralo ocurrir

# tables = Work out a table of logs
tables = Analizar una tabla de logs

# tables-note = Can Raft reach it? Who can win? Which entries survive? Type or paste a table, with one digit for each entry's term.
tables-note = ¿Puede Raft llegar a ella? ¿Quién puede ganar? ¿Qué entradas sobreviven? Escribe o pega una tabla, con un dígito para el mandato de cada entrada.

# open-table = Open with all answers
open-table = Abrir con todas las respuestas

# changes-note = Get a rule wrong, and watch a short run in which that does harm.
changes-note = Aplica mal una regla y mira una ejecución corta en la que eso causa daño.

# all-changes = All rules and changes
all-changes = Todas las reglas y los cambios

# all-rules = All rules, and what breaks without them
all-rules = Todas las reglas y qué falla sin ellas

# questions = Test yourself
questions = Ponte a prueba

# questions-note = You get new questions every time, with an explanation of each mistake.
questions-note = Cada vez recibes preguntas nuevas, con una explicación de cada error.

# votes = Votes
votes = Votos

# commits = Commit
commits = Commit

# logs = Logs and their repair
logs = Los logs y su reparación

# not-tried = not tried yet
not-tried = aún sin intentar

# mixed = Questions of all kinds
mixed = Preguntas de todo tipo

# timing = Who leads, and when?
timing = ¿Quién lidera, y cuándo?

# timing-note = Give each node's timeout and each link's delay in milliseconds.
timing-note = Indica en milisegundos el timeout de cada nodo y el retardo de cada enlace.

# open-timing = Work out the timing
open-timing = Calcular los tiempos

# nodes = Nodes
nodes = Nodos

# timeouts = Election timeouts in ms
timeouts = Timeouts de elección en ms

# delays = One-way delays in ms
delays = Retardos de ida en ms

# timing-shortened = Only the first steps are shown.
timing-shortened = Solo se muestran los primeros pasos.

# timing-far = The first candidate loses
timing-far = El primer candidato pierde

# timing-split = A split vote
timing-split = Una votación dividida

# timing-slow = The network is too slow
timing-slow = La red es demasiado lenta

# timing-deaf = The leader hears nothing
timing-deaf = El líder no recibe nada

# timing-crash = The leader crashes
timing-crash = El líder cae

# choose-reading = This text has several readings. Choose the one that you mean.
choose-reading = Este texto admite varias lecturas. Elige la que quieres decir.

# first-reading = This text has several readings. The first one applies unless you choose another.
first-reading = Este texto admite varias lecturas. Se usa la primera, salvo que elijas otra.
