# dismiss = Dismiss
dismiss = Masquer

# close = Close
close = Fermer

# failed = Glassraft has stopped because of a bug
failed = Glassraft s’est arrêté à cause d’un bug

# failed-advice = Reload the page to return to your run.
failed-advice = Rechargez la page pour revenir à votre exécution.

# reload = Reload
reload = Recharger

# list-next = { $items }, { $item }
list-next = { $items }, { $item }

# list-last = { $items } and { $item }
list-last = { $items } et { $item }

# series-next = { $before }; { $label }
series-next = { $before } ; { $label }

# empty-value = an empty value
empty-value = une valeur vide

# microseconds = { $count } µs
microseconds = { $count } µs

# milliseconds = { $count } ms
milliseconds = { $count } ms

# seconds = { $count } s
seconds = { $count } s

# bytes = { $count } B
bytes = { $count } o

# size = { $unit ->
#     [bytes] { $count } B
#     [kibibytes] { $count } KiB
#     [mebibytes] { $count } MiB
#    *[gibibytes] { $count } GiB
# }
size = { $unit ->
    [bytes] { $count } o
    [kibibytes] { $count } Kio
    [mebibytes] { $count } Mio
   *[gibibytes] { $count } Gio
}

# decimal-point = .
decimal-point = ,

# grouped = { GROUPED($number) }
grouped = { GROUPED($number) }

# sentence-gap = { " " }
sentence-gap = { " " }
