

# some-keys = { $shown } of { $total } keys shown
some-keys = { $total }キー中{ $shown }件を表示

# out-of-sight = more keys under Enlarge
out-of-sight = 他のキーは「拡大」で

# differing = { $keys }; the nodes differ on { $differing }
differing = { $keys }、ノード間の相違は{ $differing }

# agreeing = { $keys }; all nodes agree
agreeing = { $keys }、全ノードで一致

# enlarge = Enlarge
enlarge = 拡大

# shrink = Shrink
shrink = 縮小

# filter = Filter by prefix
filter = 接頭辞

# only-differences = Only differences
only-differences = 相違のみ

# history-of = History of { $key }
history-of = { $key }の履歴

# by-entry = entry { $index }
by-entry = エントリ{ $index }

# help = presenting: enlarge the catalogs / scroll them
help = 発表中：カタログを拡大 / スクロール

# keys = { $keys ->
#     [one] 1 key
#    *[other] { $keys } keys
# }
keys = { $keys }キー

# not-yet = not yet
not-yet = 未反映
