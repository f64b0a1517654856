# title = Events
title = Eventos

# list-hint = Events. Click one or use the arrow keys to jump to it. Press Enter to scroll back to the current event
list-hint = Eventos. Clique em um deles ou use as setas para ir até ele. Tecle Enter para voltar ao evento atual

# no-match = No recorded events match these filters.
no-match = Nenhum evento registrado corresponde a estes filtros.

# number = #
number = nº

# time = time (s)
time = tempo (s)

# kind = kind
kind = tipo

# text = what happened
text = descrição

# broken-promise = violated { $promise }:
broken-promise = violou { $promise }:

# node-filter = Show only events at this node, including the messages it sends and receives
node-filter = Mostrar só os eventos deste nó, incluindo as mensagens que ele envia e recebe

# all-nodes = all nodes
all-nodes = nós: todos

# kind-filter = Show only events of this kind
kind-filter = Mostrar só os eventos deste tipo

# all-kinds = all kinds
all-kinds = tipos: todos

# type-filter = Show only messages of this type
type-filter = Mostrar só as mensagens deste tipo

# all-types = all messages
all-types = msgs: todas

# messages = messages
messages = mensagens

# roles = roles
roles = papéis

# commits = commits
commits = commits

# requests = requests
requests = requisições

# faults = faults and actions
faults = falhas e ações

# timers = timers
timers = timers

# logs = logs and disks
logs = logs e discos

# details = Details of the current event
details = Detalhes do evento atual

# pause-first = Pause to see an event's fields, causes and effects.
pause-first = Pause para ver os campos, as causas e os efeitos de um evento.

# no-event = No events yet.
no-event = Ainda não há eventos.

# event = Event { GROUPED($number) }: { $kind }
event = Evento { GROUPED($number) }: { $kind }

# causes = Causes
causes = Causas

# effects = Effects
effects = Efeitos

# no-effects = None recorded.
no-effects = Nenhum registrado.

# more-effects = …and more.
more-effects = …e outros.

# go-there = Go to this event
go-there = Ir a este evento

# heartbeats = Include heartbeats
heartbeats = Incluir heartbeats

# rows = rows { $rows }
rows = linhas { $rows }
