# label = Sequence diagram
label = Diagrama de secuencia

# events = Events in order of time. The up and down arrow keys select one, and Enter goes to its moment. Shift with the left or right arrow key scrolls.
events = Eventos en orden cronológico. Las flechas arriba y abajo seleccionan uno, y Enter lleva a su momento. Mayús con la flecha izquierda o derecha desplaza la vista.

# clients = clients
clients = clientes

# numbered-client = client { $number }
numbered-client = cliente { $number }

# times-out = times out
times-out = timeout

# loses-quorum = no quorum
loses-quorum = sin quórum

# votes = { $votes } of { $of } votes
votes = { $votes } de { $of } votos

# leads = { $role } of { $term }
leads = { $role } del { $term }

# crashes = crashes
crashes = cae

# stops = stops
stops = se detiene

# restarts = restarts
restarts = se reinicia

# pauses = paused
pauses = en pausa

# resumes = resumes
resumes = se reanuda

# serializable-get = serializable get
serializable-get = get serializable

# swap = put { $value } if revision { $revision }
swap = put { $value } si revisión { $revision }

# timeout = timeout
timeout = timeout

# unknown = outcome unknown
unknown = resultado incierto

# error = error
error = error

# cut-off = { $nodes } cut off
cut-off = { $nodes } sin conexión

# partition = partition
partition = partición

# cut = link cut
cut = enlace cortado

# repaired = link restored
repaired = enlace reparado

# healed = network heals
healed = red reparada

# granted = granted
granted = concedido

# refused = refused
refused = negado

# rejected = rejected
rejected = rechazado

# lost = lost
lost = perdido

# new-term = the node's term
new-term = mandato del nodo

# left-out = { $messages ->
#     [one] 1 earlier message is not drawn
#    *[other] { $messages } earlier messages are not drawn
# }
left-out = { $messages ->
    [one] No se dibuja 1 mensaje anterior
   *[other] No se dibujan { $messages } mensajes anteriores
}

# now-left = ← now
now-left = ← ahora

# now-right = now →
now-right = ahora →

# forgotten = This part of the run is no longer recorded.
forgotten = Esta parte de la ejecución ya no está registrada.

# save = Save as SVG
save = Guardar como SVG

# majority = { $count } of { $of }
majority = { $count } de { $of }
