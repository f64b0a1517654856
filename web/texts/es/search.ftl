# title = Search
title = Buscar

# key = Ctrl-K
key = Ctrl-K

# placeholder = Ask in your own words
placeholder = Pregunta con tus palabras

# scope = Search the lessons, the manual and the app's actions, or try an example.
scope = Busca en las lecciones, el manual y las acciones de la aplicación, o prueba un ejemplo.

# loading = The search is loading…
loading = Cargando la búsqueda…

# failed = The search could not be loaded. Check your connection.
failed = No se pudo cargar la búsqueda. Comprueba tu conexión.

# only-english = Only the English texts could be loaded.
only-english = Solo se pudieron cargar los textos en inglés.

# retry = Try again
retry = Reintentar

# count = { $count ->
#     [one] 1 result
#    *[other] { $count } results
# }
count = { $count ->
    [one] 1 resultado
   *[other] { $count } resultados
}

# nothing = Nothing fits these words. Try fewer or different ones.
nothing = Nada coincide con estas palabras. Prueba con menos o con otras.

# partial = The closest result fits only some of your words, so it may not answer you.
partial = El mejor resultado solo coincide con algunas de tus palabras, así que quizá no te responda.

# new-cluster = This starts a new etcd cluster, and your run is kept.
new-cluster = Para ello se inicia otro clúster de etcd, y tu ejecución se conserva.

# offer = Search for an answer
offer = Buscar una respuesta

# example-term = What is split brain?
example-term = ¿Qué es el split brain?

# example-failure = What happens when the leader crashes?
example-failure = ¿Qué pasa cuando cae el líder?

# example-reason = Why does Raft need a majority?
example-reason = ¿Por qué necesita Raft una mayoría?

# example-action = Add a node
example-action = Añadir un nodo

# lesson = Lesson
lesson = Lección

# task = Task
task = Tarea

# experiment = Experiment
experiment = Experimento

# what-if = Try it
what-if = Pruébalo

# change = Rule change
change = Cambio de regla

# term = Glossary
term = Glosario

# manual = Manual
manual = Manual

# action = Action
action = Acción

# manual-hint = Opens the English manual in a new tab
manual-hint = Abre el manual en inglés en otra pestaña

# no-manual = This single file does not include the manual.
no-manual = Este archivo único no incluye el manual.

# unknown = The address names an action or a question that does not exist.
unknown = La dirección nombra una acción o una pregunta que no existe.

# in-task = During a task, the search does not act on the cluster for you.
in-task = Durante una tarea, la búsqueda no actúa por ti en el clúster.

# not-here = This is not available on this screen.
not-here = Esto no está disponible en esta pantalla.

# other-system = This is not available for the system that is running.
other-system = Esto no está disponible para el sistema en marcha.

# outside = This is not available for a cluster that runs outside the browser.
outside = Esto no está disponible para un clúster que se ejecuta fuera del navegador.

# unfit = This is not possible in the cluster as it is now.
unfit = Esto no es posible en el estado actual del clúster.

# no-leader = There is no leader at the moment.
no-leader = Ahora mismo no hay líder.

# full = The cluster has no room for another node.
full = En el clúster no cabe otro nodo.

# no-outsider = This run has a fixed number of nodes, so only a running non-member can join. Remove a node first, or start a larger cluster.
no-outsider = Esta ejecución tiene un número fijo de nodos, así que solo puede unirse un nodo activo que no sea miembro. Retira antes un nodo o inicia un clúster más grande.

# needless = This would change nothing at the moment.
needless = Ahora mismo esto no cambiaría nada.

# mark = On the screen
mark = En pantalla
