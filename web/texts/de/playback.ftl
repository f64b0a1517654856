# label = Playback
label = Wiedergabe

# play = Play
play = Abspielen

# pause = Pause
pause = Pause

# step = Step forward
step = Schritt vor

# step-back = Step back
step-back = Schritt zurück

# go-to-start = Go to start
go-to-start = Zum Start

# go-to-newest = Go to the latest moment
go-to-newest = Zum neuesten Moment

# newest = Now
newest = Jetzt

# cancel = Stop
cancel = Stopp

# branch = Branch
branch = Zweig

# step-by = Step size
step-by = Schrittweite

# change = message by message
change = Nachricht für Nachricht

# event = by event
event = je Ereignis

# message = by sending and receipt
message = je Senden und Empfangen

# role = by role
role = je Rolle

# commit = by commit
commit = je Commit

# request = by request
request = je Anfrage

# pace = Speed: how long a message takes to cross the screen
pace = Tempo: wie lange eine Nachricht über den Bildschirm braucht

# slow = slow
slow = langsam

# fast = fast
fast = schnell

# slowest-pace = 8 seconds
slowest-pace = 8 Sekunden

# slow-pace = 4 seconds
slow-pace = 4 Sekunden

# middle-pace = 2 seconds
middle-pace = 2 Sekunden

# fast-pace = 0.8 seconds
fast-pace = 0,8 Sekunden

# fastest-pace = 0.3 seconds
fastest-pace = 0,3 Sekunden

# full-pace = full speed
full-pace = volles Tempo

# full-speed = Full speed
full-speed = Volles Tempo

# full-speed-hint = Run as fast as this computer allows
full-speed-hint = So schnell abspielen, wie dieser Rechner kann

# timeline = Timeline showing who is leader. Click or drag to jump to a moment
timeline = Zeitleiste, die zeigt, wer Leader ist. Klicke oder ziehe, um zu einem Moment zu springen

# seconds = { $seconds } s
seconds = { $seconds } s

# term-of = { $term }: { $leader }
term-of = { $term }: { $leader }

# no-leader = no leader
no-leader = kein Leader

# no-primary = no primary
no-primary = kein Primary

# committed = ✓ { $value }
committed = ✓ { $value }

# overwritten = ✕ entry { $index } on { $node }
overwritten = ✕ Eintrag { $index } bei { $node }

# crashed = ✕ { $node }
crashed = ✕ { $node }

# restarted = ↻ { $node }
restarted = ↻ { $node }

# paused = ⏸ { $node }
paused = ⏸ { $node }

# resumed = ▶ { $node }
resumed = ▶ { $node }

# disk-changed = disk { $node }
disk-changed = Platte { $node }

# clock-changed = clock { $node }
clock-changed = Uhr { $node }

# link-changed = link
link-changed = Verbindung

# clients-changed = clients
clients-changed = Clients

# partitioned = ✂ partition
partitioned = ✂ Partition

# healed = healed
healed = repariert

# you = you
you = du

# client = c{ $number }
client = c{ $number }

# open-request = { $request } …
open-request = { $request } …

# refused-request = { $request } ✕
refused-request = { $request } ✕

# uncertain-request = { $request } ?
uncertain-request = { $request } ?

# answered-request = { $request } → { $answer }
answered-request = { $request } → { $answer }

# operation = { $node }: { $request }
operation = { $node }: { $request }

# unanswered-operation = { $node }: { $request } (no response)
unanswered-operation = { $node }: { $request } (keine Antwort)

# operation-without-result = { $node }: { $request } → nothing
operation-without-result = { $node }: { $request } → nichts

# operation-with-result = { $node }: { $request } → { $result }
operation-with-result = { $node }: { $request } → { $result }

# conflict = No valid order explains these responses
conflict = Keine gültige Reihenfolge erklärt diese Antworten

# story = The nodes and their messages around the numbered moments
story = Die Knoten und ihre Nachrichten um die nummerierten Momente

# speed = Speed
speed = Tempo

# routine = Show routine messages
routine = Routinenachrichten zeigen

# no-return = point of no return
no-return = kein Zurück mehr

# no-return-of = The point of no return for entry { $index }
no-return-of = Kein Zurück mehr für Eintrag { $index }

# no-return-reason = From this step on, entry { $index } from term { $term } is certain to survive, because no node that lacks it can win a future election.
no-return-reason = Ab diesem Schritt bleibt Eintrag { $index } aus Term { $term } sicher erhalten, weil kein Knoten ohne ihn eine künftige Wahl gewinnen kann.

# no-return-early = It is not committed yet.
no-return-early = Er ist noch nicht committet.

# no-return-assumes = This holds whichever nodes crash and whichever messages are lost, as long as disks keep what they have synced.
no-return-assumes = Das gilt bei allen Abstürzen und verlorenen Nachrichten, solange die Platten behalten, was sie gespeichert haben.

# phase = by phase
phase = je Phase
