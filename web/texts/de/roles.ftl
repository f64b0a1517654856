# name = Roles
name = Rollen

# down = down
down = aus

# arrow = From { $from } to { $to }: { $reason }
arrow = Von { $from } zu { $to }: { $reason }

# start = starts
start = startet

# stop = crashes or shuts down
stop = stürzt ab oder hält an

# timeout = hears from no leader in time
timeout = hört zu lange keinen Leader

# no-winner = no winner in time
no-winner = kein Sieger in der Frist

# transfer = its leader hands over to it
transfer = der Leader übergibt an ihn

# order = is told to stand
order = soll kandidieren

# alone = is the only voter
alone = ist der einzige Voter

# pre-votes = a majority would vote for it
pre-votes = eine Mehrheit würde ihn wählen

# votes = wins a majority of the votes
votes = gewinnt die Mehrheit

# leader = hears from the leader
leader = hört vom Leader

# higher-term = sees a higher term
higher-term = sieht einen höheren Term

# leader-or-term = hears from the leader, or sees a higher term
leader-or-term = hört vom Leader oder sieht einen höheren Term

# refusals = is refused by too many voters
refusals = wird von zu vielen abgelehnt

# no-quorum = no longer hears from a quorum
no-quorum = hört kein Quorum mehr

# membership = the voters change
membership = die Voter ändern sich

# changed-rules = follows the changed rules
changed-rules = folgt den geänderten Regeln

# start-as-learner = starts without a vote
start-as-learner = startet ohne Stimme

# term-or-no-quorum = sees a higher term, or no longer hears from a quorum
term-or-no-quorum = sieht höheren Term oder hört kein Quorum mehr

# cut-off = cut off
cut-off = getrennt
