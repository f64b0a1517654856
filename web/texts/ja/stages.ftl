# request = Request
request = リクエスト

# copies = Copies
copies = コピー

# majority = Majority
majority = 過半数

# confirmation = Confirmation
confirmation = 確認

# answer = Answer
answer = 応答

# catalogs = Catalogs
catalogs = カタログ

# members = Members
members = メンバー

# crash = Crash
crash = クラッシュ

# timers = Timers
timers = タイマー

# candidate = Candidate
candidate = 候補者

# votes = Votes
votes = 投票

# winner = Winner
winner = 当選

# restart = Start
restart = 起動

# repair = Repair
repair = 修復

# incident = Meanwhile
incident = その間に

# rest = At rest
rest = 平常

# detection = Detection
detection = 検知
