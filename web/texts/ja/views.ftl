# label = View
label = ビュー

# hint = Press the comma key for the next view
hint = カンマキーで次のビューに切り替えます

# cluster = Cluster
cluster = クラスター

# logs = Logs
logs = ログ

# sequence = Sequence
sequence = シーケンス

# switch-to = Switch to the { $view } view
switch-to = { $view }ビューに切り替える

# view-key = view
view-key = ビュー

# next = switch between the Cluster, Logs and Sequence views
next = クラスター、ログ、シーケンスの各ビューを切り替える

# rules = Rules
rules = ルール
