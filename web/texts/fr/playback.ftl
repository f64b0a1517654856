# label = Playback
label = Lecture

# play = Play
play = Lancer

# pause = Pause
pause = Pause

# step = Step forward
step = Avancer

# step-back = Step back
step-back = Reculer

# go-to-start = Go to start
go-to-start = Aller au début

# go-to-newest = Go to the latest moment
go-to-newest = Aller au moment le plus récent

# newest = Now
newest = Présent

# cancel = Stop
cancel = Arrêter

# branch = Branch
branch = Branche

# step-by = Step size
step-by = Taille du pas

# change = message by message
change = message par message

# event = by event
event = par événement

# message = by sending and receipt
message = par envoi et réception

# role = by role
role = par rôle

# commit = by commit
commit = par commit

# request = by request
request = par requête

# pace = Speed: how long a message takes to cross the screen
pace = Vitesse : le temps que met un message à traverser l’écran

# slow = slow
slow = lent

# fast = fast
fast = rapide

# slowest-pace = 8 seconds
slowest-pace = 8 secondes

# slow-pace = 4 seconds
slow-pace = 4 secondes

# middle-pace = 2 seconds
middle-pace = 2 secondes

# fast-pace = 0.8 seconds
fast-pace = 0,8 seconde

# fastest-pace = 0.3 seconds
fastest-pace = 0,3 seconde

# full-pace = full speed
full-pace = pleine vitesse

# full-speed = Full speed
full-speed = Pleine vitesse

# full-speed-hint = Run as fast as this computer allows
full-speed-hint = Aller aussi vite que cet ordinateur le permet

# timeline = Timeline showing who is leader. Click or drag to jump to a moment
timeline = Chronologie des leaders. Cliquez ou faites glisser pour aller à un moment

# seconds = { $seconds } s
seconds = { $seconds } s

# term-of = { $term }: { $leader }
term-of = { $term } : { $leader }

# no-leader = no leader
no-leader = sans leader

# no-primary = no primary
no-primary = sans primaire

# committed = ✓ { $value }
committed = ✓ { $value }

# overwritten = ✕ entry { $index } on { $node }
overwritten = ✕ entrée { $index } sur { $node }

# crashed = ✕ { $node }
crashed = ✕ { $node }

# restarted = ↻ { $node }
restarted = ↻ { $node }

# paused = ⏸ { $node }
paused = ⏸ { $node }

# resumed = ▶ { $node }
resumed = ▶ { $node }

# disk-changed = disk { $node }
disk-changed = disque { $node }

# clock-changed = clock { $node }
clock-changed = horloge { $node }

# link-changed = link
link-changed = lien

# clients-changed = clients
clients-changed = clients

# partitioned = ✂ partition
partitioned = ✂ partition

# healed = healed
healed = rétabli

# you = you
you = vous

# client = c{ $number }
client = c{ $number }

# open-request = { $request } …
open-request = { $request } …

# refused-request = { $request } ✕
refused-request = { $request } ✕

# uncertain-request = { $request } ?
uncertain-request = { $request } ?

# answered-request = { $request } → { $answer }
answered-request = { $request } → { $answer }

# operation = { $node }: { $request }
operation = { $node } : { $request }

# unanswered-operation = { $node }: { $request } (no response)
unanswered-operation = { $node } : { $request } (sans réponse)

# operation-without-result = { $node }: { $request } → nothing
operation-without-result = { $node } : { $request } → rien

# operation-with-result = { $node }: { $request } → { $result }
operation-with-result = { $node } : { $request } → { $result }

# conflict = No valid order explains these responses
conflict = Aucun ordre valide n’explique ces réponses

# story = The nodes and their messages around the numbered moments
story = Les nœuds et leurs messages autour des moments numérotés

# speed = Speed
speed = Vitesse

# routine = Show routine messages
routine = Afficher les messages de routine

# no-return = point of no return
no-return = point de non-retour

# no-return-of = The point of no return for entry { $index }
no-return-of = Le point de non-retour de l’entrée { $index }

# no-return-reason = From this step on, entry { $index } from term { $term } is certain to survive, because no node that lacks it can win a future election.
no-return-reason = Dès cette étape, l’entrée { $index } du mandat { $term } est sûre de survivre, car aucun nœud ne peut gagner une élection future sans elle.

# no-return-early = It is not committed yet.
no-return-early = Elle n’est pas encore validée.

# no-return-assumes = This holds whichever nodes crash and whichever messages are lost, as long as disks keep what they have synced.
no-return-assumes = Cela vaut malgré toute panne ou perte de messages, tant que les disques gardent ce qu’ils ont synchronisé.

# phase = by phase
phase = par phase
