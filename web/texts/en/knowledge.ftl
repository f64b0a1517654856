# One node's view, which shows only its own state and what it has received.

see = See what { $node } knows
reveal = Seen by { $node }. Show everything
key = while presenting, show what one node knows, or everything again
noticed = What { $node } has noticed
hint = Click another node to see what that one knows.

# Captions while the node notices nothing new.
follows = { $node } keeps hearing from { $leader }, so it believes that { $leader } leads term { $term }.
silence = { $node } no longer hears from { $leader }. It cannot tell whether { $leader } has crashed, is cut off or is merely slow.
leaderless = { $node } knows no leader, and waits to hear from one.
stands = { $node } waits for more votes. It cannot tell whether they are late or will never come.
leads = { $node } has recently heard from a quorum, and believes that it still leads term { $term }.
unheard = { $node } has not heard from a quorum lately. It cannot tell whether the others have elected a new leader.
paused = { $node } is paused, and notices nothing.
down = { $node } is down. Of all that it knew, only what is on its disk remains.

# Below another node. $heard is one of the first two.
just-now = heard from just now
ago = last heard from { $time } ago
as-leader = { $heard }, as the leader of term { $term }
as-candidate = { $heard }, as a candidate in term { $term }
never = not heard from since startup
never-short = no news
acknowledged = has acknowledged the log up to entry { $index }

# In a lesson, which may ask what that means.
silent = { $node } no longer hears from { $leader }.
