# dismiss = Dismiss
dismiss = Cerrar

# close = Close
close = Cerrar

# failed = Glassraft has stopped because of a bug
failed = Glassraft se ha detenido por un error interno

# failed-advice = Reload the page to return to your run.
failed-advice = Recarga la página para volver a tu ejecución.

# reload = Reload
reload = Recargar

# list-next = { $items }, { $item }
list-next = { $items }, { $item }

# list-last = { $items } and { $item }
list-last = { $items } y { $item }

# series-next = { $before }; { $label }
series-next = { $before }; { $label }

# empty-value = an empty value
empty-value = un valor vacío

# microseconds = { $count } µs
microseconds = { $count } µs

# milliseconds = { $count } ms
milliseconds = { $count } ms

# seconds = { $count } s
seconds = { $count } s

# bytes = { $count } B
bytes = { $count } B

# size = { $unit ->
#     [bytes] { $count } B
#     [kibibytes] { $count } KiB
#     [mebibytes] { $count } MiB
#    *[gibibytes] { $count } GiB
# }
size = { $unit ->
    [bytes] { $count } B
    [kibibytes] { $count } KiB
    [mebibytes] { $count } MiB
   *[gibibytes] { $count } GiB
}

# decimal-point = .
decimal-point = .

# grouped = { GROUPED($number) }
grouped = { GROUPED($number) }

# sentence-gap = { " " }
sentence-gap = { " " }
