# request = Request
request = Requête

# copies = Copies
copies = Copies

# majority = Majority
majority = Majorité

# confirmation = Confirmation
confirmation = Confirmation

# answer = Answer
answer = Réponse

# catalogs = Catalogs
catalogs = Catalogues

# members = Members
members = Membres

# crash = Crash
crash = Panne

# timers = Timers
timers = Délais

# candidate = Candidate
candidate = Candidat

# votes = Votes
votes = Voix

# winner = Winner
winner = Vainqueur

# restart = Start
restart = Démarrage

# repair = Repair
repair = Réparation

# incident = Meanwhile
incident = Entre-temps

# rest = At rest
rest = Au repos

# detection = Detection
detection = Détection
