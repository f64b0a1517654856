# The catalogs in the Cluster view.

some-keys = { $shown } of { $total } keys shown
out-of-sight = more keys under Enlarge
differing = { $keys }; the nodes differ on { $differing }
agreeing = { $keys }; all nodes agree
enlarge = Enlarge
shrink = Shrink
filter = Filter by prefix
only-differences = Only differences
history-of = History of { $key }
by-entry = entry { $index }
help = presenting: enlarge the catalogs / scroll them
keys = { $keys ->
    [one] 1 key
   *[other] { $keys } keys
}
not-yet = not yet
