# label = View
label = Ansicht

# hint = Press the comma key for the next view
hint = Die Kommataste wechselt zur nächsten Ansicht

# cluster = Cluster
cluster = Cluster

# logs = Logs
logs = Logs

# sequence = Sequence
sequence = Sequenz

# switch-to = Switch to the { $view } view
switch-to = Zur Ansicht „{ $view }“ wechseln

# view-key = view
view-key = Ansicht

# next = switch between the Cluster, Logs and Sequence views
next = zwischen den Ansichten Cluster, Logs und Sequenz wechseln

# rules = Rules
rules = Regeln
