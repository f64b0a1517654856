# The list of events, and the details of the selected one.

title = Events
list-hint = Events. Click one or use the arrow keys to jump to it. Press Enter to scroll back to the current event
no-match = No recorded events match these filters.

# Columns
number = #
time = time (s)
kind = kind
text = what happened
# Precedes the description of the event that violated a property.
broken-promise = violated { $promise }:

# Filters
node-filter = Show only events at this node, including the messages it sends and receives
all-nodes = all nodes
kind-filter = Show only events of this kind
all-kinds = all kinds
type-filter = Show only messages of this type
heartbeats = Include heartbeats
rows = rows { $rows }
all-types = all messages

# Kinds
messages = messages
roles = roles
commits = commits
requests = requests
faults = faults and actions
timers = timers
logs = logs and disks

# Details
details = Details of the current event
pause-first = Pause to see an event's fields, causes and effects.
no-event = No events yet.
event = Event { GROUPED($number) }: { $kind }
causes = Causes
effects = Effects
no-effects = None recorded.
more-effects = …and more.
go-there = Go to this event
