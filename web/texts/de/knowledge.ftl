# see = See what { $node } knows
see = Sehen, was { $node } weiß

# reveal = Seen by { $node }. Show everything
reveal = Sicht von { $node }. Alles zeigen

# key = while presenting, show what one node knows, or everything again
key = beim Präsentieren zeigen, was ein Knoten weiß, oder wieder alles

# noticed = What { $node } has noticed
noticed = Was { $node } bemerkt hat

# hint = Click another node to see what that one knows.
hint = Ein Klick auf einen anderen Knoten zeigt, was dieser weiß.

# follows = { $node } keeps hearing from { $leader }, so it believes that { $leader } leads term { $term }.
follows = { $node } hört laufend von { $leader } und hält { $leader } daher für den Leader von Term { $term }.

# silence = { $node } no longer hears from { $leader }. It cannot tell whether { $leader } has crashed, is cut off or is merely slow.
silence = { $node } hört nichts mehr von { $leader } und kann nicht wissen, ob { $leader } abgestürzt, abgeschnitten oder nur langsam ist.

# leaderless = { $node } knows no leader, and waits to hear from one.
leaderless = { $node } kennt keinen Leader und wartet darauf, von einem zu hören.

# stands = { $node } waits for more votes. It cannot tell whether they are late or will never come.
stands = { $node } wartet auf weitere Stimmen und kann nicht wissen, ob sie sich verspäten oder nie kommen.

# leads = { $node } has recently heard from a quorum, and believes that it still leads term { $term }.
leads = { $node } hat kürzlich von einem Quorum gehört und hält sich weiter für den Leader von Term { $term }.

# unheard = { $node } has not heard from a quorum lately. It cannot tell whether the others have elected a new leader.
unheard = { $node } hat zuletzt von keinem Quorum gehört und kann nicht wissen, ob die anderen einen neuen Leader gewählt haben.

# paused = { $node } is paused, and notices nothing.
paused = { $node } ist angehalten und bemerkt nichts.

# down = { $node } is down. Of all that it knew, only what is on its disk remains.
down = { $node } läuft nicht. Von seinem Wissen bleibt nur, was auf der Platte steht.

# just-now = heard from just now
just-now = gerade gehört

# ago = last heard from { $time } ago
ago = zuletzt vor { $time } gehört

# as-leader = { $heard }, as the leader of term { $term }
as-leader = { $heard }, als Leader von Term { $term }

# as-candidate = { $heard }, as a candidate in term { $term }
as-candidate = { $heard }, als Kandidat in Term { $term }

# never = not heard from since startup
never = seit dem Start nichts gehört

# never-short = no news
never-short = nichts

# acknowledged = has acknowledged the log up to entry { $index }
acknowledged = hat das Log bis Eintrag { $index } bestätigt

# silent = { $node } no longer hears from { $leader }.
silent = { $node } hört nichts mehr von { $leader }.
