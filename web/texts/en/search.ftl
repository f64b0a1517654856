# The search, and the links to the manual.

title = Search
key = Ctrl-K
placeholder = Ask in your own words
scope = Search the lessons, the manual and the app's actions, or try an example.
loading = The search is loading…
failed = The search could not be loaded. Check your connection.
only-english = Only the English texts could be loaded.
retry = Try again
count = { $count ->
    [one] 1 result
   *[other] { $count } results
}
nothing = Nothing fits these words. Try fewer or different ones.
partial = The closest result fits only some of your words, so it may not answer you.
new-cluster = This starts a new etcd cluster, and your run is kept.

# The button in the console after a line that reads like a question
offer = Search for an answer

# Examples, each of which has to find something
example-term = What is split brain?
example-failure = What happens when the leader crashes?
example-reason = Why does Raft need a majority?
example-action = Add a node

# The kinds of results
lesson = Lesson
task = Task
experiment = Experiment
what-if = Try it
change = Rule change
mark = On the screen
term = Glossary
manual = Manual
action = Action

# The tooltip of a link to the manual
manual-hint = Opens the English manual in a new tab

# Why a result cannot be opened
no-manual = This single file does not include the manual.
unknown = The address names an action or a question that does not exist.
in-task = During a task, the search does not act on the cluster for you.
not-here = This is not available on this screen.
other-system = This is not available for the system that is running.
outside = This is not available for a cluster that runs outside the browser.
unfit = This is not possible in the cluster as it is now.
no-leader = There is no leader at the moment.
full = The cluster has no room for another node.
no-outsider = This run has a fixed number of nodes, so only a running non-member can join. Remove a node first, or start a larger cluster.
needless = This would change nothing at the moment.
