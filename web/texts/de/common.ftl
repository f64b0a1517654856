# dismiss = Dismiss
dismiss = Schließen

# close = Close
close = Schließen

# failed = Glassraft has stopped because of a bug
failed = Glassraft wurde durch einen Programmfehler gestoppt

# failed-advice = Reload the page to return to your run.
failed-advice = Lade die Seite neu, um zu deinem Lauf zurückzukehren.

# reload = Reload
reload = Neu laden

# list-next = { $items }, { $item }
list-next = { $items }, { $item }

# list-last = { $items } and { $item }
list-last = { $items } und { $item }

# series-next = { $before }; { $label }
series-next = { $before }; { $label }

# empty-value = an empty value
empty-value = (leerer Wert)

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
decimal-point = ,

# grouped = { GROUPED($number) }
grouped = { GROUPED($number) }

# sentence-gap = { " " }
sentence-gap = { " " }
