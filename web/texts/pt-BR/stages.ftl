# request = Request
request = Requisição

# copies = Copies
copies = Cópias

# majority = Majority
majority = Maioria

# confirmation = Confirmation
confirmation = Verificação

# answer = Answer
answer = Resposta

# catalogs = Catalogs
catalogs = Catálogos

# members = Members
members = Membros

# crash = Crash
crash = Queda

# timers = Timers
timers = Temporizadores

# candidate = Candidate
candidate = Candidato

# votes = Votes
votes = Votos

# winner = Winner
winner = Vencedor

# restart = Start
restart = Início

# repair = Repair
repair = Reparo

# incident = Meanwhile
incident = Enquanto isso

# rest = At rest
rest = Em repouso

# detection = Detection
detection = Detecção
