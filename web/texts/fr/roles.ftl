# name = Roles
name = Rôles

# down = down
down = arrêté

# arrow = From { $from } to { $to }: { $reason }
arrow = De { $from } à { $to } : { $reason }

# start = starts
start = démarre

# stop = crashes or shuts down
stop = tombe en panne ou s’arrête

# timeout = hears from no leader in time
timeout = n’entend plus de leader

# no-winner = no winner in time
no-winner = pas de gagnant à temps

# transfer = its leader hands over to it
transfer = son leader lui passe la main

# order = is told to stand
order = est prié de se présenter

# alone = is the only voter
alone = est le seul votant

# pre-votes = a majority would vote for it
pre-votes = une majorité voterait pour lui

# votes = wins a majority of the votes
votes = obtient la majorité des voix

# leader = hears from the leader
leader = entend le leader

# higher-term = sees a higher term
higher-term = voit un mandat supérieur

# leader-or-term = hears from the leader, or sees a higher term
leader-or-term = entend le leader ou voit un mandat supérieur

# refusals = is refused by too many voters
refusals = est refusé par trop de votants

# no-quorum = no longer hears from a quorum
no-quorum = n’entend plus de quorum

# membership = the voters change
membership = les votants changent

# changed-rules = follows the changed rules
changed-rules = suit les règles modifiées

# start-as-learner = starts without a vote
start-as-learner = démarre sans voix

# term-or-no-quorum = sees a higher term, or no longer hears from a quorum
term-or-no-quorum = voit un mandat supérieur ou n’entend plus de quorum

# cut-off = cut off
cut-off = isolé
