# headline = Work it out, then watch it happen
headline = Erst ausrechnen, dann zusehen

# tables = Work out a table of logs
tables = Eine Log-Tabelle untersuchen

# tables-note = Can Raft reach it? Who can win? Which entries survive? Type or paste a table, with one digit for each entry's term.
tables-note = Kann sie in Raft entstehen? Wer kann gewinnen? Welche Einträge bleiben? Tippe oder füge eine Tabelle ein, mit einer Ziffer für den Term jedes Eintrags.

# open-table = Open with all answers
open-table = Mit allen Antworten öffnen

# changes-note = Get a rule wrong, and watch a short run in which that does harm.
changes-note = Setze eine Regel falsch um und sieh dir einen kurzen Lauf an, in dem das schadet.

# all-changes = All rules and changes
all-changes = Alle Regeln und Änderungen

# all-rules = All rules, and what breaks without them
all-rules = Alle Regeln und was ohne sie schiefgeht

# questions = Test yourself
questions = Teste dich

# questions-note = You get new questions every time, with an explanation of each mistake.
questions-note = Du bekommst jedes Mal neue Fragen und zu jedem Fehler eine Erklärung.

# votes = Votes
votes = Stimmen

# commits = Commit
commits = Commit

# logs = Logs and their repair
logs = Logs und ihre Reparatur

# not-tried = not tried yet
not-tried = noch nicht versucht

# mixed = Questions of all kinds
mixed = Gemischte Fragen

# timing = Who leads, and when?
timing = Wer wird wann Leader?

# timing-note = Give each node's timeout and each link's delay in milliseconds.
timing-note = Gib den Timeout jedes Knotens und die Laufzeit jeder Verbindung in Millisekunden an.

# open-timing = Work out the timing
open-timing = Zeiten berechnen

# nodes = Nodes
nodes = Knoten

# timeouts = Election timeouts in ms
timeouts = Election-Timeouts in ms

# delays = One-way delays in ms
delays = Laufzeiten je Richtung in ms

# timing-shortened = Only the first steps are shown.
timing-shortened = Nur die ersten Schritte werden gezeigt.

# timing-far = The first candidate loses
timing-far = Der erste Kandidat verliert

# timing-split = A split vote
timing-split = Ein Patt

# timing-slow = The network is too slow
timing-slow = Das Netz ist zu langsam

# timing-deaf = The leader hears nothing
timing-deaf = Der Leader hört nichts

# timing-crash = The leader crashes
timing-crash = Der Leader stürzt ab

# choose-reading = This text has several readings. Choose the one that you mean.
choose-reading = Dieser Text hat mehrere Lesarten. Wähle die, die du meinst.

# first-reading = This text has several readings. The first one applies unless you choose another.
first-reading = Dieser Text hat mehrere Lesarten. Die erste gilt, solange du keine andere wählst.
