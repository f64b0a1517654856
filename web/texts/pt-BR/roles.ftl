# name = Roles
name = Papéis

# down = down
down = parado

# arrow = From { $from } to { $to }: { $reason }
arrow = De { $from } para { $to }: { $reason }

# start = starts
start = inicia

# stop = crashes or shuts down
stop = cai ou desliga

# timeout = hears from no leader in time
timeout = não ouve um líder a tempo

# no-winner = no winner in time
no-winner = ninguém vence a tempo

# transfer = its leader hands over to it
transfer = seu líder lhe passa a vez

# order = is told to stand
order = é instruído a concorrer

# alone = is the only voter
alone = é o único votante

# pre-votes = a majority would vote for it
pre-votes = a maioria votaria nele

# votes = wins a majority of the votes
votes = ganha a maioria dos votos

# leader = hears from the leader
leader = ouve o líder

# higher-term = sees a higher term
higher-term = vê um mandato maior

# leader-or-term = hears from the leader, or sees a higher term
leader-or-term = ouve o líder ou vê um mandato maior

# refusals = is refused by too many voters
refusals = é recusado por votantes demais

# no-quorum = no longer hears from a quorum
no-quorum = já não ouve um quórum

# membership = the voters change
membership = os votantes mudam

# changed-rules = follows the changed rules
changed-rules = segue as regras alteradas

# start-as-learner = starts without a vote
start-as-learner = inicia sem voto

# term-or-no-quorum = sees a higher term, or no longer hears from a quorum
term-or-no-quorum = vê um mandato maior ou deixa de ouvir um quórum

# cut-off = cut off
cut-off = isolado
