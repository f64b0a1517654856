# title = Glassraft: vote
title = Glassraft : vote

# connecting = Connecting…
connecting = Connexion…

# joined = You're in. Watch the screen.
joined = Vous y êtes. Regardez l’écran.

# class-ended = The class has ended.
class-ended = Le cours est terminé.

# class-full = Cannot join: the class is full ({ $phones } phones).
class-full = Connexion impossible : la classe est au complet ({ $phones } téléphones).

# refused = Not connected: { $reason }.
refused = Non connecté : { $reason }.

# reconnecting = Connection lost. Reconnecting…
reconnecting = Connexion perdue. Reconnexion…

# answer-kept = You're offline. Your answer will be sent when you reconnect.
answer-kept = Vous êtes hors ligne. Votre réponse partira dès la reconnexion.

# tap = Tap your answer
tap = Touchez votre réponse

# sending = Sending your answer…
sending = Envoi de votre réponse…

# convince = Convince your neighbour, then vote again.
convince = Convainquez votre voisin, puis revotez.

# answered = { $answered } of { $phones } answered.
answered = Réponses : { $answered } sur { $phones }.

# answered-again = { $answered } of { $phones } voted again.
answered-again = Second vote : { $answered } sur { $phones }.

# may-change = { $count } You can still change your answer.
may-change = { $count } Vous pouvez encore changer de réponse.

# too-late = Voting closed before your answer arrived.
too-late = Le vote a été clos avant l’arrivée de votre réponse.

# closed = Voting has closed. Watch the screen.
closed = Le vote est clos. Regardez l’écran.

# yours = yours
yours = la vôtre

# first = 1st vote
first = 1er vote

# then = 2nd vote
then = 2e vote

# explore = Step through it yourself
explore = Explorer pas à pas

# run = The run
run = L’exécution

# back = Back to class
back = Retour à la séance
