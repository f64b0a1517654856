# title = Key history
title = Historique de la clé

# revision = revision
revision = révision

# revision-hint = The mod revision, which is the store's revision after this change
revision-hint = La révision de modification, c’est-à-dire celle de la base après ce changement

# version = version
version = version

# created = created
created = création

# lease = lease
lease = bail

# value = value
value = valeur

# nodes = on nodes
nodes = nœuds

# applied = applied at
applied = appliquée à

# deleted = deleted
deleted = supprimée

# go-there-hint = Go to this moment
go-there-hint = Aller à ce moment

# newest-first = As applied by { $node }, newest first.
newest-first = Selon { $node }, la plus récente en premier.

# older-are-gone = Older versions are no longer available.
older-are-gone = Les versions plus anciennes ne sont plus disponibles.

# entry = entry
entry = entrée
