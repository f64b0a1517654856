# label = View
label = Vista

# hint = Press the comma key for the next view
hint = Pulsa la tecla de la coma para ir a la vista siguiente

# cluster = Cluster
cluster = Clúster

# logs = Logs
logs = Logs

# sequence = Sequence
sequence = Secuencia

# switch-to = Switch to the { $view } view
switch-to = Cambiar a la vista { $view }

# view-key = view
view-key = vista

# next = switch between the Cluster, Logs and Sequence views
next = alternar entre las vistas Clúster, Logs y Secuencia

# rules = Rules
rules = Reglas
