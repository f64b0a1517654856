# The catalogs in the Cluster view.

about = each node's value for each key, and the entry that wrote it
tap = tap a value to read or change it
about-briefly = each node's values
some-keys = { $shown } of { $total } keys shown
out-of-sight = more keys under Enlarge
differing = { $keys }; the nodes differ on { $differing }
agreeing = { $keys }; all nodes agree
missing = missing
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
