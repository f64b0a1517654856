# request = Request
request = 请求

# copies = Copies
copies = 副本

# majority = Majority
majority = 多数

# confirmation = Confirmation
confirmation = 确认

# answer = Answer
answer = 答复

# catalogs = Catalogs
catalogs = 目录

# members = Members
members = 成员

# crash = Crash
crash = 崩溃

# timers = Timers
timers = 计时器

# candidate = Candidate
candidate = 候选人

# votes = Votes
votes = 投票

# winner = Winner
winner = 当选

# restart = Start
restart = 启动

# repair = Repair
repair = 修复

# incident = Meanwhile
incident = 与此同时

# rest = At rest
rest = 平稳

# detection = Detection
detection = 检测
