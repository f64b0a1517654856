

# some-keys = { $shown } of { $total } keys shown
some-keys = { $shown } von { $total } Schlüsseln sichtbar

# out-of-sight = more keys under Enlarge
out-of-sight = mehr unter „Vergrößern“

# differing = { $keys }; the nodes differ on { $differing }
differing = { $keys }; die Unterschiede betreffen { $differing }

# agreeing = { $keys }; all nodes agree
agreeing = { $keys }; alle Knoten stimmen überein

# enlarge = Enlarge
enlarge = Vergrößern

# shrink = Shrink
shrink = Verkleinern

# filter = Filter by prefix
filter = Präfix

# only-differences = Only differences
only-differences = Nur Unterschiede

# history-of = History of { $key }
history-of = Verlauf von { $key }

# by-entry = entry { $index }
by-entry = Eintrag { $index }

# help = presenting: enlarge the catalogs / scroll them
help = Präsentation: Kataloge vergrößern / blättern

# keys = { $keys ->
#     [one] 1 key
#    *[other] { $keys } keys
# }
keys = { $keys } Schlüssel

# not-yet = not yet
not-yet = noch nicht
