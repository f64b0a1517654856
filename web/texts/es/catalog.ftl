

# some-keys = { $shown } of { $total } keys shown
some-keys = se ven { $shown } de { $total } claves

# out-of-sight = more keys under Enlarge
out-of-sight = más claves en Ampliar

# differing = { $keys }; the nodes differ on { $differing }
differing = { $keys }; los nodos difieren en { $differing }

# agreeing = { $keys }; all nodes agree
agreeing = { $keys }; todos los nodos coinciden

# enlarge = Enlarge
enlarge = Ampliar

# shrink = Shrink
shrink = Reducir

# filter = Filter by prefix
filter = Prefijo

# only-differences = Only differences
only-differences = Solo diferencias

# history-of = History of { $key }
history-of = Historial de { $key }

# by-entry = entry { $index }
by-entry = entrada { $index }

# help = presenting: enlarge the catalogs / scroll them
help = al presentar: ampliar los catálogos / desplazarlos

# keys = { $keys ->
#     [one] 1 key
#    *[other] { $keys } keys
# }
keys = { $keys ->
    [one] 1 clave
   *[other] { $keys } claves
}

# not-yet = not yet
not-yet = aún no
