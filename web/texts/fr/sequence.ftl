# label = Sequence diagram
label = Diagramme de séquence

# events = Events in order of time. The up and down arrow keys select one, and Enter goes to its moment. Shift with the left or right arrow key scrolls.
events = Événements dans l’ordre chronologique. Les flèches haut et bas en sélectionnent un, et Entrée mène à son instant. Maj avec la flèche gauche ou droite fait défiler.

# clients = clients
clients = clients

# numbered-client = client { $number }
numbered-client = client { $number }

# times-out = times out
times-out = timeout

# loses-quorum = no quorum
loses-quorum = sans quorum

# votes = { $votes } of { $of } votes
votes = { $votes } voix sur { $of }

# leads = { $role } of { $term }
leads = { $role }, { $term }

# crashes = crashes
crashes = tombe

# stops = stops
stops = s’arrête

# restarts = restarts
restarts = redémarre

# pauses = paused
pauses = en pause

# resumes = resumes
resumes = reprend

# serializable-get = serializable get
serializable-get = get sérialisable

# swap = put { $value } if revision { $revision }
swap = put { $value } si révision { $revision }

# timeout = timeout
timeout = timeout

# unknown = outcome unknown
unknown = issue inconnue

# error = error
error = erreur

# cut-off = { $nodes } cut off
cut-off = isolement de { $nodes }

# partition = partition
partition = partition

# cut = link cut
cut = lien coupé

# repaired = link restored
repaired = lien rétabli

# healed = network heals
healed = réseau rétabli

# granted = granted
granted = accordé

# refused = refused
refused = refusé

# rejected = rejected
rejected = rejeté

# lost = lost
lost = perdu

# new-term = the node's term
new-term = mandat du nœud

# left-out = { $messages ->
#     [one] 1 earlier message is not drawn
#    *[other] { $messages } earlier messages are not drawn
# }
left-out = { $messages ->
    [one] { $messages } message antérieur n’est pas dessiné
   *[other] { $messages } messages antérieurs ne sont pas dessinés
}

# now-left = ← now
now-left = ← présent

# now-right = now →
now-right = présent →

# forgotten = This part of the run is no longer recorded.
forgotten = Cette partie de l’exécution n’est plus enregistrée.

# save = Save as SVG
save = Enregistrer en SVG

# majority = { $count } of { $of }
majority = { $count } sur { $of }
