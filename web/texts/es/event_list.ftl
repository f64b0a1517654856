# title = Events
title = Eventos

# list-hint = Events. Click one or use the arrow keys to jump to it. Press Enter to scroll back to the current event
list-hint = Eventos. Haz clic en uno o usa las flechas para ir a él. Pulsa Enter para volver al evento actual

# no-match = No recorded events match these filters.
no-match = Ningún evento grabado coincide con estos filtros.

# number = #
number = #

# time = time (s)
time = t (s)

# kind = kind
kind = tipo

# text = what happened
text = qué pasó

# broken-promise = violated { $promise }:
broken-promise = se violó { $promise }:

# node-filter = Show only events at this node, including the messages it sends and receives
node-filter = Ver solo los eventos de este nodo, incluidos los mensajes que envía y recibe

# all-nodes = all nodes
all-nodes = nodo: todos

# kind-filter = Show only events of this kind
kind-filter = Ver solo los eventos de este tipo

# all-kinds = all kinds
all-kinds = tipo: todos

# type-filter = Show only messages of this type
type-filter = Ver solo los mensajes de este tipo

# all-types = all messages
all-types = msj.: todos

# messages = messages
messages = mensajes

# roles = roles
roles = roles

# commits = commits
commits = commits

# requests = requests
requests = peticiones

# faults = faults and actions
faults = fallos y acciones

# timers = timers
timers = timeouts

# logs = logs and disks
logs = logs y discos

# details = Details of the current event
details = Detalles del evento actual

# pause-first = Pause to see an event's fields, causes and effects.
pause-first = Pausa para ver los campos, las causas y los efectos de un evento.

# no-event = No events yet.
no-event = Aún no hay eventos.

# event = Event { GROUPED($number) }: { $kind }
event = Evento { GROUPED($number) }: { $kind }

# causes = Causes
causes = Causas

# effects = Effects
effects = Efectos

# no-effects = None recorded.
no-effects = Ninguno grabado.

# more-effects = …and more.
more-effects = …y más.

# go-there = Go to this event
go-there = Ir a este evento

# heartbeats = Include heartbeats
heartbeats = Incluir latidos

# rows = rows { $rows }
rows = filas { $rows }
