# request = Request
request = Petición

# copies = Copies
copies = Copias

# majority = Majority
majority = Mayoría

# confirmation = Confirmation
confirmation = Comprobación

# answer = Answer
answer = Respuesta

# catalogs = Catalogs
catalogs = Catálogos

# members = Members
members = Miembros

# crash = Crash
crash = Caída

# timers = Timers
timers = Temporizadores

# candidate = Candidate
candidate = Candidato

# votes = Votes
votes = Votos

# winner = Winner
winner = Ganador

# restart = Start
restart = Arranque

# repair = Repair
repair = Reparación

# incident = Meanwhile
incident = Entretanto

# rest = At rest
rest = En reposo

# detection = Detection
detection = Detección
