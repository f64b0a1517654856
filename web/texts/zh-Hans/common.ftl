# dismiss = Dismiss
dismiss = 知道了

# close = Close
close = 关闭

# failed = Glassraft has stopped because of a bug
failed = Glassraft 因程序错误而停止

# failed-advice = Reload the page to return to your run.
failed-advice = 刷新页面即可回到你的运行。

# reload = Reload
reload = 刷新

# list-next = { $items }, { $item }
list-next = { $items }、{ $item }

# list-last = { $items } and { $item }
list-last = { $items } 和 { $item }

# series-next = { $before }; { $label }
series-next = { $before }；{ $label }

# empty-value = an empty value
empty-value = 空值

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
sentence-gap = { "" }
