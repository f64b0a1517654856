# no-node = No node is running, so none can take the request.
no-node = No hay ningún nodo activo que pueda recibir la petición.

# character = To use { $character } here, type the command in the console.
character = Para usar { $character } aquí, escribe el comando en la consola.

# no-key = Type a key.
no-key = Escribe una clave.

# needs-slash = A ZooKeeper path must begin with `/`.
needs-slash = Una ruta de ZooKeeper debe empezar por `/`.

# has-slash = A Consul key must not begin with `/`.
has-slash = Una clave de Consul no puede empezar por `/`.

# write-it = Write
write-it = Escribir

# in-new-run = in a new run
in-new-run = en ejecución nueva

# other-field = switch field
other-field = otro campo

# earlier = history
earlier = historial

# close = close
close = cerrar

# type-key = type
type-key = teclear

# what-if-key = what if …
what-if-key = ¿y si…?

# anew-key = new run
anew-key = desde cero

# speaker-key = notes
speaker-key = notas

# wake-key = resume { $node }
wake-key = reanudar { $node }

# run-before = brings back the previous run, with all its branches
run-before = recupera la ejecución anterior, con todas sus ramas

# step-write-key = write in steps
step-write-key = paso a paso

# time-moves = Playing
time-moves = En marcha

# time-waits = Waiting for you
time-waits = Esperándote

# time-is-paused = Paused
time-is-paused = En pausa
