# The names of the phases in the panel, each of which is followed by what has happened in it.

request = Request
copies = Copies
majority = Majority
confirmation = Confirmation
answer = Answer
catalogs = Catalogs
members = Members
crash = Crash
timers = Timers
candidate = Candidate
votes = Votes
winner = Winner
restart = Start
repair = Repair
incident = Meanwhile
rest = At rest
detection = Detection
