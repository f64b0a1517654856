# headline = Work it out, then watch it happen
headline = Resolva e depois veja acontecer

# tables = Work out a table of logs
tables = Analisar uma tabela de logs

# tables-note = Can Raft reach it? Who can win? Which entries survive? Type or paste a table, with one digit for each entry's term.
tables-note = O Raft pode chegar a ela? Quem pode vencer? Quais entradas sobrevivem? Digite ou cole uma tabela, com um dígito para o mandato de cada entrada.

# open-table = Open with all answers
open-table = Abrir com todas as respostas

# changes-note = Get a rule wrong, and watch a short run in which that does harm.
changes-note = Aplique mal uma regra e veja uma execução curta em que isso causa dano.

# all-changes = All rules and changes
all-changes = Todas as regras e mudanças

# all-rules = All rules, and what breaks without them
all-rules = Todas as regras e o que falha sem elas

# questions = Test yourself
questions = Teste seus conhecimentos

# questions-note = You get new questions every time, with an explanation of each mistake.
questions-note = Você recebe perguntas novas a cada vez, com uma explicação de cada erro.

# votes = Votes
votes = Votos

# commits = Commit
commits = Commit

# logs = Logs and their repair
logs = Os logs e seu reparo

# not-tried = not tried yet
not-tried = ainda sem tentativas

# mixed = Questions of all kinds
mixed = Perguntas de todos os tipos

# timing = Who leads, and when?
timing = Quem lidera, e quando?

# timing-note = Give each node's timeout and each link's delay in milliseconds.
timing-note = Informe em milissegundos o timeout de cada nó e o atraso de cada enlace.

# open-timing = Work out the timing
open-timing = Calcular os tempos

# nodes = Nodes
nodes = Nós

# timeouts = Election timeouts in ms
timeouts = Timeouts de eleição em ms

# delays = One-way delays in ms
delays = Atrasos de ida em ms

# timing-shortened = Only the first steps are shown.
timing-shortened = Só os primeiros passos são mostrados.

# timing-far = The first candidate loses
timing-far = O primeiro candidato perde

# timing-split = A split vote
timing-split = Uma votação dividida

# timing-slow = The network is too slow
timing-slow = A rede é lenta demais

# timing-deaf = The leader hears nothing
timing-deaf = O líder não recebe nada

# timing-crash = The leader crashes
timing-crash = O líder cai

# choose-reading = This text has several readings. Choose the one that you mean.
choose-reading = Este texto tem várias leituras. Escolha a que você quis dizer.

# first-reading = This text has several readings. The first one applies unless you choose another.
first-reading = Este texto tem várias leituras. Vale a primeira, a menos que você escolha outra.
