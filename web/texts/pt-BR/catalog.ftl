

# some-keys = { $shown } of { $total } keys shown
some-keys = { $shown } de { $total } chaves visíveis

# out-of-sight = more keys under Enlarge
out-of-sight = mais chaves em Ampliar

# differing = { $keys }; the nodes differ on { $differing }
differing = { $keys }; os nós diferem em { $differing }

# agreeing = { $keys }; all nodes agree
agreeing = { $keys }; todos os nós concordam

# enlarge = Enlarge
enlarge = Ampliar

# shrink = Shrink
shrink = Reduzir

# filter = Filter by prefix
filter = Prefixo

# only-differences = Only differences
only-differences = Só diferenças

# history-of = History of { $key }
history-of = Histórico de { $key }

# by-entry = entry { $index }
by-entry = entrada { $index }

# help = presenting: enlarge the catalogs / scroll them
help = ao apresentar: ampliar os catálogos / rolar

# keys = { $keys ->
#     [one] 1 key
#    *[other] { $keys } keys
# }
keys = { $keys ->
    [one] { $keys } chave
   *[other] { $keys } chaves
}

# not-yet = not yet
not-yet = ainda não
