# dismiss = Dismiss
dismiss = 閉じる

# close = Close
close = 閉じる

# failed = Glassraft has stopped because of a bug
failed = 不具合のためGlassraftが停止しました

# failed-advice = Reload the page to return to your run.
failed-advice = ページを再読み込みすると、元の実行に戻れます。

# reload = Reload
reload = 再読み込み

# list-next = { $items }, { $item }
list-next = { $items }、{ $item }

# list-last = { $items } and { $item }
list-last = { $items }、{ $item }

# series-next = { $before }; { $label }
series-next = { $before }。{ $label }

# empty-value = an empty value
empty-value = 空の値

# microseconds = { $count } µs
microseconds = { $count } µs

# milliseconds = { $count } ms
milliseconds = { $count } ms

# seconds = { $count } s
seconds = { $count }秒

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
sentence-gap = { "" }
