# label = View
label = Visão

# hint = Press the comma key for the next view
hint = Pressione a tecla de vírgula para ir à próxima visão

# cluster = Cluster
cluster = Cluster

# logs = Logs
logs = Logs

# sequence = Sequence
sequence = Sequência

# switch-to = Switch to the { $view } view
switch-to = Mudar para a visão { $view }

# view-key = view
view-key = visão

# next = switch between the Cluster, Logs and Sequence views
next = alternar entre as visões Cluster, Logs e Sequência

# rules = Rules
rules = Regras
