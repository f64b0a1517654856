# name = Glassraft
name = Glassraft

# to-panel = Skip to the panel
to-panel = Saltar al panel

# step = step { $step } of { $steps }
step = paso { $step } de { $steps }

# real-cluster = A real etcd cluster, polled once a second
real-cluster = Un clúster etcd real, consultado cada segundo

# saved-run = Saved run: your changes stay in this tab
saved-run = Ejecución guardada: tus cambios quedan en esta pestaña

# catching-up = Replaying the run so far…
catching-up = Repitiendo lo ya ocurrido…

# live-cluster = Live cluster: your actions affect it directly
live-cluster = Clúster en vivo: tus acciones le afectan

# kubernetes-cluster = Kubernetes is using this cluster, and your actions affect it directly
kubernetes-cluster = Kubernetes usa este clúster y tus acciones le afectan

# watched-cluster = Live cluster, view only: your changes stay in this tab
watched-cluster = Clúster en vivo, solo lectura: tus cambios quedan en esta pestaña

# program = { $nodes ->
#     [one] { $program }, running as a local process
#    *[other] { $program }, running as { $nodes } local processes
# }
program = { $nodes ->
    [one] { $program }, como proceso local
   *[other] { $program }, como { $nodes } procesos locales
}

# back-to-saved-run = Back to saved run
back-to-saved-run = Volver a lo guardado

# back-to-live-cluster = Back to live cluster
back-to-live-cluster = Volver al clúster en vivo

# present = Present
present = Presentar

# present-hint = Show only the cluster view, with large text
present-hint = Mostrar solo la vista del clúster, con letra grande

# stop-presenting = Stop presenting (X)
stop-presenting = Dejar de presentar (X)

# share = Share
share = Compartir

# share-hint = Share this run as a link, image, video, handout or file
share-hint = Compartir esta ejecución como enlace, imagen, video, apuntes o archivo

# help = Shortcuts and legend
help = Atajos y leyenda

# run = { $nodes ->
#     [one] { $system }, 1 node
#    *[other] { $system }, { $nodes } nodes
# }
run = { $nodes ->
    [one] { $system }, 1 nodo
   *[other] { $system }, { $nodes } nodos
}

# nodes = Nodes
nodes = Nodos

# seed = Seed
seed = Semilla

# seed-hint = The same seed, settings and actions always produce the same run. Type a seed and press Enter.
seed-hint = Con la misma semilla, los mismos ajustes y las mismas acciones, la ejecución es siempre igual. Escribe una semilla y pulsa Enter.

# new-run = New run
new-run = Desde cero

# new-run-hint = Start over with the default settings and a new seed
new-run-hint = Empezar de nuevo con los ajustes por defecto y otra semilla

# restart = Restart run
restart = Repetir

# restart-hint = Restart this run with the same settings, but without your actions
restart-hint = Reiniciar esta ejecución con los mismos ajustes, pero sin tus acciones

# run-before = Previous run
run-before = La anterior

# example = Example run
example = Ejecución de ejemplo

# run-before-hint = Bring back the run that was open before you started a new one, with all its branches
run-before-hint = Recuperar, con todas sus ramas, la ejecución que estaba abierta antes de empezar otra

# voice = Wording
voice = Lenguaje

# technical-voice = Raft's terms
technical-voice = Términos de Raft

# library-voice = Library story
library-voice = Biblioteca

# theme = Theme
theme = Tema

# auto-theme = Auto
auto-theme = Auto

# light-theme = Light
light-theme = Claro

# dark-theme = Dark
dark-theme = Oscuro

# language = Language
language = Idioma

# page-title = Glassraft: watch Raft at work
page-title = Glassraft: mira cómo funciona Raft

# cluster = Cluster
cluster = Clúster

# learn = Learn
learn = Aprender

# exam = Exam practice
exam = Preparar examen

# teach = Teach
teach = Enseñar

# menu = Menu
menu = Menú

# add-node = Add a node to this cluster
add-node = Añadir un nodo a este clúster
