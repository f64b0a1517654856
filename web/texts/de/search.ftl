# title = Search
title = Suchen

# key = Ctrl-K
key = Strg+K

# placeholder = Ask in your own words
placeholder = Frag in eigenen Worten

# scope = Search the lessons, the manual and the app's actions, or try an example.
scope = Durchsuche die Lektionen, das Handbuch und die Aktionen der App oder probiere ein Beispiel.

# loading = The search is loading…
loading = Die Suche wird geladen …

# failed = The search could not be loaded. Check your connection.
failed = Die Suche konnte nicht geladen werden. Prüfe deine Verbindung.

# only-english = Only the English texts could be loaded.
only-english = Nur die englischen Texte konnten geladen werden.

# retry = Try again
retry = Erneut versuchen

# count = { $count ->
#     [one] 1 result
#    *[other] { $count } results
# }
count = { $count ->
    [one] 1 Ergebnis
   *[other] { $count } Ergebnisse
}

# nothing = Nothing fits these words. Try fewer or different ones.
nothing = Zu diesen Wörtern passt nichts. Versuche es mit weniger oder anderen.

# partial = The closest result fits only some of your words, so it may not answer you.
partial = Der beste Treffer passt nur zu einigen deiner Wörter und ist daher vielleicht keine Antwort.

# new-cluster = This starts a new etcd cluster, and your run is kept.
new-cluster = Dafür startet ein neuer etcd-Cluster, und dein Lauf bleibt erhalten.

# offer = Search for an answer
offer = Antwort suchen

# example-term = What is split brain?
example-term = Was ist Split Brain?

# example-failure = What happens when the leader crashes?
example-failure = Was passiert, wenn der Leader abstürzt?

# example-reason = Why does Raft need a majority?
example-reason = Warum braucht Raft eine Mehrheit?

# example-action = Add a node
example-action = Knoten hinzufügen

# lesson = Lesson
lesson = Lektion

# task = Task
task = Aufgabe

# experiment = Experiment
experiment = Experiment

# what-if = Try it
what-if = Ausprobieren

# change = Rule change
change = Regeländerung

# term = Glossary
term = Glossar

# manual = Manual
manual = Handbuch

# action = Action
action = Aktion

# manual-hint = Opens the English manual in a new tab
manual-hint = Öffnet das englische Handbuch in einem neuen Tab

# no-manual = This single file does not include the manual.
no-manual = Diese einzelne Datei enthält das Handbuch nicht.

# unknown = The address names an action or a question that does not exist.
unknown = Die Adresse nennt eine Aktion oder Frage, die es nicht gibt.

# in-task = During a task, the search does not act on the cluster for you.
in-task = Während einer Aufgabe greift die Suche nicht für dich in den Cluster ein.

# not-here = This is not available on this screen.
not-here = Das ist in dieser Ansicht nicht verfügbar.

# other-system = This is not available for the system that is running.
other-system = Das ist für das laufende System nicht verfügbar.

# outside = This is not available for a cluster that runs outside the browser.
outside = Das ist für einen Cluster außerhalb des Browsers nicht verfügbar.

# unfit = This is not possible in the cluster as it is now.
unfit = Das ist im jetzigen Zustand des Clusters nicht möglich.

# no-leader = There is no leader at the moment.
no-leader = Im Moment gibt es keinen Leader.

# full = The cluster has no room for another node.
full = Der Cluster hat keinen Platz für einen weiteren Knoten.

# no-outsider = This run has a fixed number of nodes, so only a running non-member can join. Remove a node first, or start a larger cluster.
no-outsider = Dieser Lauf hat eine feste Zahl von Knoten, deshalb kann nur ein laufendes Nichtmitglied beitreten. Entferne zuerst einen Knoten, oder starte einen größeren Cluster.

# needless = This would change nothing at the moment.
needless = Das würde im Moment nichts ändern.

# mark = On the screen
mark = Im Bild
