# title = Key history
title = キーの履歴

# revision = revision
revision = リビジョン

# revision-hint = The mod revision, which is the store's revision after this change
revision-hint = 変更リビジョン（この変更の直後のストアのリビジョン）

# version = version
version = バージョン

# created = created
created = 作成

# lease = lease
lease = リース

# value = value
value = 値

# nodes = on nodes
nodes = ノード

# applied = applied at
applied = 適用時刻

# deleted = deleted
deleted = 削除済み

# go-there-hint = Go to this moment
go-there-hint = この時点へ移動

# newest-first = As applied by { $node }, newest first.
newest-first = { $node }が適用した内容（新しい順）。

# older-are-gone = Older versions are no longer available.
older-are-gone = これより古いバージョンは残っていません。

# entry = entry
entry = エントリ
