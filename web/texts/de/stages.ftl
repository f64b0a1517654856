# request = Request
request = Anfrage

# copies = Copies
copies = Kopien

# majority = Majority
majority = Mehrheit

# confirmation = Confirmation
confirmation = Bestätigung

# answer = Answer
answer = Antwort

# catalogs = Catalogs
catalogs = Kataloge

# members = Members
members = Mitglieder

# crash = Crash
crash = Absturz

# timers = Timers
timers = Timer

# candidate = Candidate
candidate = Kandidat

# votes = Votes
votes = Stimmen

# winner = Winner
winner = Sieger

# restart = Start
restart = Start

# repair = Repair
repair = Abgleich

# incident = Meanwhile
incident = Inzwischen

# rest = At rest
rest = In Ruhe

# detection = Detection
detection = Erkennung
