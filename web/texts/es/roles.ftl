# name = Roles
name = Roles

# down = down
down = caído

# arrow = From { $from } to { $to }: { $reason }
arrow = De { $from } a { $to }: { $reason }

# start = starts
start = arranca

# stop = crashes or shuts down
stop = cae o se apaga

# timeout = hears from no leader in time
timeout = no oye a un líder a tiempo

# no-winner = no winner in time
no-winner = nadie gana a tiempo

# transfer = its leader hands over to it
transfer = su líder le cede el puesto

# order = is told to stand
order = se le pide presentarse

# alone = is the only voter
alone = es el único votante

# pre-votes = a majority would vote for it
pre-votes = una mayoría lo votaría

# votes = wins a majority of the votes
votes = gana la mayoría de los votos

# leader = hears from the leader
leader = oye al líder

# higher-term = sees a higher term
higher-term = ve un mandato mayor

# leader-or-term = hears from the leader, or sees a higher term
leader-or-term = oye al líder o ve un mandato mayor

# refusals = is refused by too many voters
refusals = lo rechazan demasiados votantes

# no-quorum = no longer hears from a quorum
no-quorum = ya no oye a un quórum

# membership = the voters change
membership = cambian los votantes

# changed-rules = follows the changed rules
changed-rules = sigue las reglas cambiadas

# start-as-learner = starts without a vote
start-as-learner = arranca sin voto

# term-or-no-quorum = sees a higher term, or no longer hears from a quorum
term-or-no-quorum = ve un mandato mayor o deja de oír a un quórum

# cut-off = cut off
cut-off = aislado
