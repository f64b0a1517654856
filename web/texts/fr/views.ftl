# label = View
label = Vue

# hint = Press the comma key for the next view
hint = Appuyez sur la virgule pour passer à la vue suivante

# cluster = Cluster
cluster = Cluster

# logs = Logs
logs = Journaux

# sequence = Sequence
sequence = Séquence

# switch-to = Switch to the { $view } view
switch-to = Passer à la vue { $view }

# view-key = view
view-key = vue

# next = switch between the Cluster, Logs and Sequence views
next = basculer entre les vues Cluster, Journaux et Séquence

# rules = Rules
rules = Règles
