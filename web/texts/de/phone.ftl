# title = Glassraft: vote
title = Glassraft: Abstimmung

# connecting = Connecting…
connecting = Verbindung wird aufgebaut …

# joined = You're in. Watch the screen.
joined = Du bist dabei. Schau nach vorn.

# class-ended = The class has ended.
class-ended = Die Veranstaltung ist zu Ende.

# class-full = Cannot join: the class is full ({ $phones } phones).
class-full = Kein Beitritt möglich: Alle Plätze sind belegt ({ $phones } Handys).

# refused = Not connected: { $reason }.
refused = Nicht verbunden: { $reason }.

# reconnecting = Connection lost. Reconnecting…
reconnecting = Verbindung verloren. Neuer Versuch …

# answer-kept = You're offline. Your answer will be sent when you reconnect.
answer-kept = Du bist offline. Deine Antwort wird gesendet, sobald die Verbindung wieder steht.

# tap = Tap your answer
tap = Tippe deine Antwort an

# sending = Sending your answer…
sending = Antwort wird gesendet …

# convince = Convince your neighbour, then vote again.
convince = Überzeuge deinen Nachbarn und stimme dann neu ab.

# answered = { $answered } of { $phones } answered.
answered = { $answered } von { $phones } Antworten.

# answered-again = { $answered } of { $phones } voted again.
answered-again = { $answered } von { $phones } neuen Stimmen.

# may-change = { $count } You can still change your answer.
may-change = { $count } Du kannst deine Antwort noch ändern.

# too-late = Voting closed before your answer arrived.
too-late = Die Abstimmung endete, bevor deine Antwort ankam.

# closed = Voting has closed. Watch the screen.
closed = Die Abstimmung ist beendet. Schau nach vorn.

# yours = yours
yours = deine

# first = 1st vote
first = 1. Runde

# then = 2nd vote
then = 2. Runde

# explore = Step through it yourself
explore = Selbst durchspielen

# run = The run
run = Der Lauf

# back = Back to class
back = Zur Abstimmung
