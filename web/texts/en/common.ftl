# Texts that several parts of the app use.

dismiss = Dismiss

# The button that closes a dialog.
close = Close

# The notice that replaces the app after a panic: its title, its text and its button.
failed = Glassraft has stopped because of a bug
failed-advice = Reload the page to return to your run.
reload = Reload

# The items of a list are added one after the other: “n1, n2 and n3”.
list-next = { $items }, { $item }
list-last = { $items } and { $item }

# Labels that a screen reader says one after the other.
series-next = { $before }; { $label }

# In place of a value without a letter.
empty-value = an empty value

# Amounts with their units.
microseconds = { $count } µs
milliseconds = { $count } ms
seconds = { $count } s
bytes = { $count } B
size = { $unit ->
    [bytes] { $count } B
    [kibibytes] { $count } KiB
    [mebibytes] { $count } MiB
   *[gibibytes] { $count } GiB
}

# Between the whole and the fraction of a number.
decimal-point = .
grouped = { GROUPED($number) }

# Between two sentences.
sentence-gap = { " " }
