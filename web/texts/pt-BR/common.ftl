# dismiss = Dismiss
dismiss = Fechar

# close = Close
close = Fechar

# failed = Glassraft has stopped because of a bug
failed = O Glassraft parou por causa de um bug

# failed-advice = Reload the page to return to your run.
failed-advice = Recarregue a página para voltar à sua execução.

# reload = Reload
reload = Recarregar

# list-next = { $items }, { $item }
list-next = { $items }, { $item }

# list-last = { $items } and { $item }
list-last = { $items } e { $item }

# series-next = { $before }; { $label }
series-next = { $before }; { $label }

# empty-value = an empty value
empty-value = um valor vazio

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
