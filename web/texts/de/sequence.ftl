# label = Sequence diagram
label = Sequenzdiagramm

# events = Events in order of time. The up and down arrow keys select one, and Enter goes to its moment. Shift with the left or right arrow key scrolls.
events = Ereignisse in zeitlicher Reihenfolge. Die Pfeiltasten nach oben und unten wählen eines aus, und Enter springt zu seinem Zeitpunkt. Umschalt mit der Pfeiltaste nach links oder rechts scrollt.

# clients = clients
clients = Clients

# numbered-client = client { $number }
numbered-client = Client { $number }

# times-out = times out
times-out = Timeout

# loses-quorum = no quorum
loses-quorum = kein Quorum

# votes = { $votes } of { $of } votes
votes = { $votes } von { $of } Stimmen

# leads = { $role } of { $term }
leads = { $role } in { $term }

# crashes = crashes
crashes = stürzt ab

# stops = stops
stops = stoppt

# restarts = restarts
restarts = Neustart

# pauses = paused
pauses = pausiert

# resumes = resumes
resumes = läuft weiter

# serializable-get = serializable get
serializable-get = serialisierbares get

# swap = put { $value } if revision { $revision }
swap = put { $value }, falls Revision { $revision }

# timeout = timeout
timeout = Timeout

# unknown = outcome unknown
unknown = Ausgang ungewiss

# error = error
error = Fehler

# cut-off = { $nodes } cut off
cut-off = { $nodes } isoliert

# partition = partition
partition = Partition

# cut = link cut
cut = Verbindung weg

# repaired = link restored
repaired = wieder verbunden

# healed = network heals
healed = Netz repariert

# granted = granted
granted = gewährt

# refused = refused
refused = verweigert

# rejected = rejected
rejected = abgelehnt

# lost = lost
lost = verloren

# new-term = the node's term
new-term = Term des Knotens

# left-out = { $messages ->
#     [one] 1 earlier message is not drawn
#    *[other] { $messages } earlier messages are not drawn
# }
left-out = { $messages ->
    [one] 1 frühere Nachricht wird nicht gezeigt
   *[other] { $messages } frühere Nachrichten werden nicht gezeigt
}

# now-left = ← now
now-left = ← jetzt

# now-right = now →
now-right = jetzt →

# forgotten = This part of the run is no longer recorded.
forgotten = Dieser Teil des Laufs ist nicht mehr aufgezeichnet.

# save = Save as SVG
save = Als SVG speichern

# majority = { $count } of { $of }
majority = { $count } von { $of }
