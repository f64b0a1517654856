# title = Key history
title = Historial de la clave

# revision = revision
revision = revisión

# revision-hint = The mod revision, which is the store's revision after this change
revision-hint = La revisión de modificación, es decir, la del almacén tras este cambio

# version = version
version = versión

# created = created
created = creada

# lease = lease
lease = lease

# value = value
value = valor

# nodes = on nodes
nodes = en nodos

# applied = applied at
applied = aplicada

# deleted = deleted
deleted = borrada

# go-there-hint = Go to this moment
go-there-hint = Ir a este momento

# newest-first = As applied by { $node }, newest first.
newest-first = En el orden en que las aplicó { $node }; la última, arriba.

# older-are-gone = Older versions are no longer available.
older-are-gone = Las versiones anteriores ya no están disponibles.

# entry = entry
entry = entrada
