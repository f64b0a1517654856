# The header of the app.

name = Glassraft

# The first stop of the Tab key.
to-panel = Skip to the panel

# The step follows the title of a lesson in a short window.
step = step { $step } of { $steps }

# What the app is connected to, if the cluster runs outside the browser.
real-cluster = A real etcd cluster, polled once a second
saved-run = Saved run: your changes stay in this tab
catching-up = Replaying the run so far…
live-cluster = Live cluster: your actions affect it directly
kubernetes-cluster = Kubernetes is using this cluster, and your actions affect it directly
watched-cluster = Live cluster, view only: your changes stay in this tab
program = { $nodes ->
    [one] { $program }, running as a local process
   *[other] { $program }, running as { $nodes } local processes
}
back-to-saved-run = Back to saved run
back-to-live-cluster = Back to live cluster

# Buttons
present = Present
present-hint = Show only the cluster view, with large text
stop-presenting = Stop presenting (X)
share = Share
share-hint = Share this run as a link, image, video, handout or file
help = Shortcuts and legend

# The menu of the run
run = { $nodes ->
    [one] { $system }, 1 node
   *[other] { $system }, { $nodes } nodes
}
nodes = Nodes
seed = Seed
seed-hint = The same seed, settings and actions always produce the same run. Type a seed and press Enter.
new-run = New run
new-run-hint = Start over with the default settings and a new seed
restart = Restart run
restart-hint = Restart this run with the same settings, but without your actions
run-before = Previous run
example = Example run
run-before-hint = Bring back the run that was open before you started a new one, with all its branches
voice = Wording
technical-voice = Raft's terms
library-voice = Library story
theme = Theme
auto-theme = Auto
light-theme = Light
dark-theme = Dark
language = Language

# The title of the browser's tab.
page-title = Glassraft: watch Raft at work

# The four destinations, which share the width of a phone, and the name of ☰.
cluster = Cluster
learn = Learn
exam = Exam practice
teach = Teach
menu = Menu
add-node = Add a node to this cluster
