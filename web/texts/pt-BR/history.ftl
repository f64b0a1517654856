# title = Key history
title = Histórico da chave

# revision = revision
revision = revisão

# revision-hint = The mod revision, which is the store's revision after this change
revision-hint = A revisão de modificação (mod revision), isto é, a revisão do catálogo após esta mudança

# version = version
version = versão

# created = created
created = criação

# lease = lease
lease = lease

# value = value
value = valor

# nodes = on nodes
nodes = nos nós

# applied = applied at
applied = aplicada em

# deleted = deleted
deleted = apagada

# go-there-hint = Go to this moment
go-there-hint = Ir a este momento

# newest-first = As applied by { $node }, newest first.
newest-first = Aplicadas por { $node }, das mais novas às mais antigas.

# older-are-gone = Older versions are no longer available.
older-are-gone = As versões mais antigas não estão mais disponíveis.

# entry = entry
entry = entrada
