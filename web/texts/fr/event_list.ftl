# title = Events
title = Événements

# list-hint = Events. Click one or use the arrow keys to jump to it. Press Enter to scroll back to the current event
list-hint = Événements. Cliquez sur l’un d’eux ou utilisez les flèches pour y aller. Appuyez sur Entrée pour revenir à l’événement actuel

# no-match = No recorded events match these filters.
no-match = Aucun événement enregistré ne correspond à ces filtres.

# number = #
number = n°

# time = time (s)
time = temps (s)

# kind = kind
kind = type

# text = what happened
text = description

# broken-promise = violated { $promise }:
broken-promise = violation de { $promise } :

# node-filter = Show only events at this node, including the messages it sends and receives
node-filter = N’afficher que les événements de ce nœud, y compris les messages qu’il envoie et reçoit

# all-nodes = all nodes
all-nodes = tout nœud

# kind-filter = Show only events of this kind
kind-filter = N’afficher que les événements de ce type

# all-kinds = all kinds
all-kinds = tout type

# type-filter = Show only messages of this type
type-filter = N’afficher que les messages de ce type

# all-types = all messages
all-types = tout message

# messages = messages
messages = messages

# roles = roles
roles = rôles

# commits = commits
commits = commits

# requests = requests
requests = requêtes

# faults = faults and actions
faults = incidents et actions

# timers = timers
timers = minuteurs

# logs = logs and disks
logs = journaux et disques

# details = Details of the current event
details = Détails de l’événement actuel

# pause-first = Pause to see an event's fields, causes and effects.
pause-first = Mettez en pause pour voir les champs, les causes et les effets d’un événement.

# no-event = No events yet.
no-event = Aucun événement pour l’instant.

# event = Event { GROUPED($number) }: { $kind }
event = Événement { GROUPED($number) } : { $kind }

# causes = Causes
causes = Causes

# effects = Effects
effects = Effets

# no-effects = None recorded.
no-effects = Aucun effet enregistré.

# more-effects = …and more.
more-effects = …et d’autres.

# go-there = Go to this event
go-there = Aller à cet événement

# heartbeats = Include heartbeats
heartbeats = Avec les heartbeats

# rows = rows { $rows }
rows = lignes { $rows }
