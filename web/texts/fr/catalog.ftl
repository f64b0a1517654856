

# some-keys = { $shown } of { $total } keys shown
some-keys = clés visibles : { $shown } sur { $total }

# out-of-sight = more keys under Enlarge
out-of-sight = autres clés dans Agrandir

# differing = { $keys }; the nodes differ on { $differing }
differing = { $keys } ; les nœuds diffèrent sur { $differing }

# agreeing = { $keys }; all nodes agree
agreeing = { $keys } ; tous les nœuds concordent

# enlarge = Enlarge
enlarge = Agrandir

# shrink = Shrink
shrink = Réduire

# filter = Filter by prefix
filter = Préfixe

# only-differences = Only differences
only-differences = Différences

# history-of = History of { $key }
history-of = Historique de { $key }

# by-entry = entry { $index }
by-entry = entrée { $index }

# help = presenting: enlarge the catalogs / scroll them
help = en présentation : agrandir les catalogues / les faire défiler

# keys = { $keys ->
#     [one] 1 key
#    *[other] { $keys } keys
# }
keys = { $keys ->
    [one] { $keys } clé
   *[other] { $keys } clés
}

# not-yet = not yet
not-yet = pas encore
