# add-node = Add a node
add-node = Añadir un nodo

# add-node-about = Let a new member join the cluster.
add-node-about = Un nuevo miembro se une al clúster.

# remove-node = Remove a node
remove-node = Quitar un nodo

# remove-node-about = Take a member other than the leader out of the cluster.
remove-node-about = Un miembro que no es el líder sale del clúster.

# crash-leader = Crash the leader
crash-leader = Tumbar al líder

# crash-leader-about = Kill the node that leads now.
crash-leader-about = Detiene de golpe el nodo que lidera ahora.

# crash-follower = Crash a follower
crash-follower = Tumbar a un seguidor

# crash-follower-about = Kill one of the nodes that follow.
crash-follower-about = Detiene de golpe a uno de los seguidores.

# restart-nodes = Restart the crashed nodes
restart-nodes = Reiniciar los nodos caídos

# restart-nodes-about = Bring them back with what their disks hold.
restart-nodes-about = Vuelven con lo que guardan sus discos.

# pause-leader = Pause the leader
pause-leader = Pausar al líder

# pause-leader-about = Freeze its process until you resume it.
pause-leader-about = Congela su proceso hasta que lo reanudes.

# resume-nodes = Resume the paused nodes
resume-nodes = Reanudar los nodos en pausa

# resume-nodes-about = Let them continue where they stopped.
resume-nodes-about = Continúan donde se detuvieron.

# partition = Partition the network
partition = Particionar la red

# partition-about = Split the cluster into two sides that cannot reach each other.
partition-about = Divide el clúster en dos lados incomunicados.

# heal = Heal the network
heal = Reparar la red

# heal-about = Reconnect all links that are cut.
heal-about = Repara todos los enlaces cortados.

# write = Write a value
write = Escribir un valor

# write-about = Let a client put a new value under a key.
write-about = Un cliente escribe un valor nuevo en una clave.

# step-through = Step through a write
step-through = Escribir paso a paso

# step-through-about = Follow one write with the arrow keys, step by step.
step-through-about = Sigue una escritura con las flechas, paso a paso.

# play = Play or pause
play = Reproducir o pausar

# play-about = Start or stop the simulation.
play-about = Pone en marcha o detiene la simulación.

# faster = Speed up
faster = Acelerar

# faster-about = Make the animation faster.
faster-about = La animación va más rápido.

# slower = Slow down
slower = Ralentizar

# slower-about = Make the animation slower.
slower-about = La animación va más despacio.

# undo = Undo
undo = Deshacer

# undo-about = Take back your last action.
undo-about = Deshace tu última acción.

# redo = Redo
redo = Rehacer

# redo-about = Bring back the action that you have undone.
redo-about = Recupera la acción que deshiciste.

# new-run = Reset the cluster
new-run = Restablecer el clúster

# new-run-about = Start over with a new run and keep the previous one.
new-run-about = Empieza una ejecución nueva y conserva la anterior.

# view-cluster = Show the cluster view
view-cluster = Mostrar la vista del clúster

# view-cluster-about = See the nodes and the messages between them.
view-cluster-about = Muestra los nodos y los mensajes entre ellos.

# view-logs = Show the Logs view
view-logs = Mostrar la vista de logs

# view-logs-about = See a row for each node and a column for each index.
view-logs-about = Muestra una fila por nodo y una columna por índice.

# view-sequence = Show the sequence diagram
view-sequence = Mostrar el diagrama de secuencia

# view-sequence-about = See the messages as arrows over time.
view-sequence-about = Muestra los mensajes como flechas en el tiempo.

# console = Open the console
console = Abrir la consola

# console-about = Type commands as in a terminal.
console-about = Escribe comandos como en una terminal.

# faults = Faults
faults = Fallos

# faults-about = Set latency, message loss, timeouts and other settings.
faults-about = Ajusta la latencia, la pérdida de mensajes, los timeouts y más.

# details = Details
details = Detalles

# details-about = See the data of every node and the checked properties.
details-about = Muestra los datos de cada nodo y las propiedades comprobadas.

# events = Events
events = Eventos

# events-about = List the events of the run, each with its causes.
events-about = Enumera los eventos de la ejecución con sus causas.

# watches = Watches
watches = Watches

# watches-about = List the watches and leases of this run.
watches-about = Enumera los watches y leases de esta ejecución.

# time-travel = Time travel
time-travel = Tiempo y ramas

# time-travel-about = Rewind or jump to any moment, and compare branches.
time-travel-about = Salta a cualquier momento y compara ramas.

# questions = List the class's questions
questions = Ver las preguntas de la clase

# questions-about = Choose a situation to arrange in the cluster.
questions-about = Elige una situación para provocarla en el clúster.

# present = Present
present = Presentar

# present-about = Show the picture with large text, for a projector.
present-about = Muestra la imagen con letra grande, para un proyector.

# share = Share or export
share = Compartir o exportar

# share-about = Share this run as a link, image, video, handout or file.
share-about = Compartir esta ejecución como enlace, imagen, video, apuntes o archivo.

# sessions = Sessions
sessions = Sesiones

# sessions-about = Save this run in the browser, or load a saved one.
sessions-about = Guarda esta ejecución en el navegador o carga una guardada.

# help = Shortcuts and legend
help = Atajos y leyenda

# help-about = Get help with the keyboard, and see what the shapes and colours mean.
help-about = Ayuda sobre el teclado y el significado de las formas y los colores.

# language = Change the language
language = Cambiar el idioma

# language-about = Choose English, German, Spanish, French, Portuguese, Japanese or Chinese.
language-about = Elige inglés, alemán, español, francés, portugués, japonés o chino.

# dark-theme = Dark theme
dark-theme = Tema oscuro

# dark-theme-about = Switch to dark mode.
dark-theme-about = Cambia al modo oscuro.

# light-theme = Light theme
light-theme = Tema claro

# light-theme-about = Switch to light mode.
light-theme-about = Cambia al modo claro.

# learn = Learn
learn = Aprender

# learn-about = See the whole course and your progress.
learn-about = Muestra todo el curso y tu progreso.

# exam = Exam practice
exam = Preparar examen

# exam-about = Work out the answer, and then play it on simulated nodes.
exam-about = Deduce la respuesta y luego reprodúcela en nodos simulados.

# teach = Teach
teach = Enseñar

# teach-about = Give a lecture, let the class vote, and set homework.
teach-about = Da una clase, organiza votaciones y manda trabajos.

# table = Work out a table of logs
table = Analizar una tabla de logs

# table-about = Can Raft reach it? Who can win? Which entries survive? Type or paste a table, with one digit for each entry's term.
table-about = ¿Puede Raft llegar a ella? ¿Quién puede ganar? ¿Qué entradas sobreviven? Escribe o pega una tabla, con un dígito para el mandato de cada entrada.

# changes = Change a rule
changes = Cambiar una regla

# changes-about = Get a rule wrong, and watch a short run in which that does harm.
changes-about = Aplica mal una regla y mira una ejecución corta en la que eso causa daño.

# timing = Work out the timing
timing = Calcular los tiempos

# timing-about = Give each node's timeout and each link's delay in milliseconds.
timing-about = Indica en milisegundos el timeout de cada nodo y el retardo de cada enlace.

# explore = Search all states
explore = Buscar en todos los estados

# explore-about = Are two changes safe together? Can this entry still be lost? Let a small cluster try everything.
explore-about = ¿Son seguros dos cambios juntos? ¿Aún puede perderse esta entrada? Deja que un clúster pequeño lo pruebe todo.

# practice = Test yourself
practice = Ponte a prueba

# practice-about = You get new questions every time, with an explanation of each mistake.
practice-about = Cada vez recibes preguntas nuevas, con una explicación de cada error.

# trace = Trace of a lab
trace = Traza de una práctica

# trace-about = Open the trace of your own implementation to find its bug.
trace-about = Abre la traza de tu propia implementación para encontrar su error.

# system-etcd = Switch to etcd
system-etcd = Cambiar a etcd

# system-etcd-about = Start over with a new run and keep the previous one.
system-etcd-about = Empieza una ejecución nueva y conserva la anterior.

# system-redis = Switch to Redis
system-redis = Cambiar a Redis

# system-redis-about = Start over with a new run and keep the previous one.
system-redis-about = Empieza una ejecución nueva y conserva la anterior.

# system-zookeeper = Switch to ZooKeeper
system-zookeeper = Cambiar a ZooKeeper

# system-zookeeper-about = Start over with a new run and keep the previous one.
system-zookeeper-about = Empieza una ejecución nueva y conserva la anterior.

# system-consul = Switch to Consul
system-consul = Cambiar a Consul

# system-consul-about = Start over with a new run and keep the previous one.
system-consul-about = Empieza una ejecución nueva y conserva la anterior.

# system-raft = Switch to the paper's Raft
system-raft = Cambiar al Raft del artículo

# system-raft-about = Start over with a new run and keep the previous one.
system-raft-about = Empieza una ejecución nueva y conserva la anterior.

# what-if-about = Arrange this situation in the cluster, and watch the answer.
what-if-about = Provoca esta situación en el clúster para que veas la respuesta.

# outcome = Skip to the outcome
outcome = Saltar al resultado

# outcome-about = Show what has come of your last action.
outcome-about = Muestra en qué acabó tu última acción.

# view-roles = Show the roles
view-roles = Mostrar los roles

# view-roles-about = See the state diagram of the paper's Figure 4.
view-roles-about = Muestra el diagrama de estados de la figura 4 del artículo.

# view-node = See what one node knows
view-node = Ver lo que sabe un nodo

# view-node-about = Take its perspective, and hide everything else.
view-node-about = Adopta su perspectiva y oculta todo lo demás.

# explain-marks = Explain the picture
explain-marks = Explicar la imagen

# explain-marks-about = Go through everything on the screen, and read what it means.
explain-marks-about = Recorre todo lo que hay en pantalla y lee qué significa.

# start-course = Start the course
start-course = Empezar el curso

# start-course-about = Open the first lesson, or the one at which you left off.
start-course-about = Abre la primera lección, o aquella en la que te quedaste.

# step = Next step
step = Avanzar un paso

# step-about = Pause, and go forward by one step.
step-about = Pausa y ve al paso siguiente.

# step-back = Step back
step-back = Retroceder un paso

# step-back-about = Pause, and go back by one step to see it again.
step-back-about = Pausa y vuelve un paso atrás para verlo de nuevo.

# enlarge = Enlarge the catalogs
enlarge = Ampliar los catálogos

# enlarge-about = See all keys and values of every node.
enlarge-about = Mira todas las claves y los valores de cada nodo.

# library-story = Use the words of the library
library-story = Usar las palabras de la biblioteca

# library-story-about = Tell the story with a head librarian, assistants and cards.
library-story-about = Cuenta la historia con un bibliotecario jefe, ayudantes y fichas.
