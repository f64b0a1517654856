# headline = Work it out, then watch it happen
headline = Trouver la réponse, puis la voir

# tables = Work out a table of logs
tables = Analyser un tableau de journaux

# tables-note = Can Raft reach it? Who can win? Which entries survive? Type or paste a table, with one digit for each entry's term.
tables-note = Raft peut-il le produire ? Qui peut gagner ? Quelles entrées survivent ? Saisissez ou collez un tableau, avec un chiffre pour le mandat de chaque entrée.

# open-table = Open with all answers
open-table = Ouvrir avec toutes les réponses

# changes-note = Get a rule wrong, and watch a short run in which that does harm.
changes-note = Appliquez mal une règle et regardez une courte exécution où cela fait des dégâts.

# all-changes = All rules and changes
all-changes = Toutes les règles et modifications

# all-rules = All rules, and what breaks without them
all-rules = Toutes les règles, et ce qui casse sans elles

# questions = Test yourself
questions = Testez-vous

# questions-note = You get new questions every time, with an explanation of each mistake.
questions-note = Les questions changent à chaque fois, et chaque erreur est expliquée.

# votes = Votes
votes = Votes

# commits = Commit
commits = Validation

# logs = Logs and their repair
logs = Les journaux et leur réparation

# not-tried = not tried yet
not-tried = pas encore essayé

# mixed = Questions of all kinds
mixed = Questions de tous types

# timing = Who leads, and when?
timing = Qui devient leader, et quand ?

# timing-note = Give each node's timeout and each link's delay in milliseconds.
timing-note = Donnez en millisecondes le délai de chaque nœud et la latence de chaque lien.

# open-timing = Work out the timing
open-timing = Calculer les temps

# nodes = Nodes
nodes = Nœuds

# timeouts = Election timeouts in ms
timeouts = Délais d’élection en ms

# delays = One-way delays in ms
delays = Latences d’un aller en ms

# timing-shortened = Only the first steps are shown.
timing-shortened = Seules les premières étapes sont affichées.

# timing-far = The first candidate loses
timing-far = Le premier candidat perd

# timing-split = A split vote
timing-split = Un partage des voix

# timing-slow = The network is too slow
timing-slow = Le réseau est trop lent

# timing-deaf = The leader hears nothing
timing-deaf = Le leader ne reçoit rien

# timing-crash = The leader crashes
timing-crash = Le leader tombe en panne

# choose-reading = This text has several readings. Choose the one that you mean.
choose-reading = Ce texte a plusieurs lectures. Choisissez celle que vous voulez.

# first-reading = This text has several readings. The first one applies unless you choose another.
first-reading = Ce texte a plusieurs lectures. La première s’applique, sauf si vous en choisissez une autre.
