# title = Events
title = Ereignisse

# list-hint = Events. Click one or use the arrow keys to jump to it. Press Enter to scroll back to the current event
list-hint = Ereignisse. Mit einem Klick oder den Pfeiltasten springst du zu einem davon, mit Enter scrollst du zum aktuellen zurück

# no-match = No recorded events match these filters.
no-match = Kein aufgezeichnetes Ereignis passt zu diesen Filtern.

# number = #
number = #

# time = time (s)
time = Zeit (s)

# kind = kind
kind = Art

# text = what happened
text = Beschreibung

# broken-promise = violated { $promise }:
broken-promise = { $promise } verletzt:

# node-filter = Show only events at this node, including the messages it sends and receives
node-filter = Nur Ereignisse dieses Knotens zeigen, samt den Nachrichten, die er sendet und empfängt

# all-nodes = all nodes
all-nodes = alle Knoten

# kind-filter = Show only events of this kind
kind-filter = Nur Ereignisse dieser Art zeigen

# all-kinds = all kinds
all-kinds = alle Arten

# type-filter = Show only messages of this type
type-filter = Nur Nachrichten dieses Typs zeigen

# all-types = all messages
all-types = alle Typen

# messages = messages
messages = Nachrichten

# roles = roles
roles = Rollen

# commits = commits
commits = Commits

# requests = requests
requests = Anfragen

# faults = faults and actions
faults = Störungen, Aktionen

# timers = timers
timers = Timer

# logs = logs and disks
logs = Logs und Platten

# details = Details of the current event
details = Details des aktuellen Ereignisses

# pause-first = Pause to see an event's fields, causes and effects.
pause-first = Halte den Lauf an, um Felder, Ursachen und Folgen eines Ereignisses zu sehen.

# no-event = No events yet.
no-event = Noch keine Ereignisse.

# event = Event { GROUPED($number) }: { $kind }
event = Ereignis { GROUPED($number) }: { $kind }

# causes = Causes
causes = Ursachen

# effects = Effects
effects = Folgen

# no-effects = None recorded.
no-effects = Keine aufgezeichnet.

# more-effects = …and more.
more-effects = … und weitere.

# go-there = Go to this event
go-there = Zu diesem Ereignis

# heartbeats = Include heartbeats
heartbeats = Mit Heartbeats

# rows = rows { $rows }
rows = Zeilen { $rows }
