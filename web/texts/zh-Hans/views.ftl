# label = View
label = 视图

# hint = Press the comma key for the next view
hint = 按逗号键切换到下一个视图

# cluster = Cluster
cluster = 集群

# logs = Logs
logs = 日志

# sequence = Sequence
sequence = 时序

# switch-to = Switch to the { $view } view
switch-to = 切换到{ $view }视图

# view-key = view
view-key = 视图

# next = switch between the Cluster, Logs and Sequence views
next = 在集群、日志和时序视图之间切换

# rules = Rules
rules = 规则
