# language = en-GB
language = ja-JP

# open-dialog = Sessions
open-dialog = セッション

# open-dialog-hint = Save this session or open a saved one
open-dialog-hint = このセッションを保存、または保存済みのセッションを開く

# title = Sessions
title = セッション

# note = You can save up to { $named } sessions in this browser, each up to { $mebibytes } MiB in size. The current run is saved automatically every second and restored after a reload or a crash. The last { $unnamed } unsaved runs in which you took an action are also kept.
note = このブラウザーには、1件{ $mebibytes } MiBまでのセッションを{ $named }件まで保存できます。現在の実行は毎秒自動で保存され、再読み込みやクラッシュの後に復元されます。操作を加えた未保存の実行も、直近の{ $unnamed }件が残ります。

# name = Save this session as
name = 名前を付けて保存

# name-example = Lecture 4: elections
name-example = 第4回：リーダー選出

# name-hint = The session is saved with all its branches and your current position
name-hint = すべての分岐と現在の位置を含めてセッションを保存します

# save = Save
save = 保存

# save-hint = Save this session in this browser
save-hint = セッションをこのブラウザーに保存

# named = Saved
named = 保存済み

# unnamed = Recent unsaved runs
unnamed = 最近の未保存の実行

# empty = No saved sessions.
empty = まだありません。

# facts = { $nodes ->
#     [one] 1 node
#    *[other] { $nodes } nodes
# } · { $events ->
#     [0] not started
#     [one] 1 event
#    *[other] { GROUPED($events) } events
# } · { $actions ->
#     [one] 1 action
#    *[other] { GROUPED($actions) } actions
# } · { $branches ->
#     [one] 1 branch
#    *[other] { $branches } branches
# }
facts = ノード{ $nodes }台 · { $events ->
    [0] 未開始
   *[other] イベント{ GROUPED($events) }件
} · 操作{ GROUPED($actions) }回 · 分岐{ $branches }本

# damaged = { $count ->
#     [one] One other session is damaged and cannot be listed. It has not been deleted.
#    *[other] { $count } other sessions are damaged and cannot be listed. They have not been deleted.
# }
damaged = ほかに{ $count }件のセッションが破損していて、一覧に表示できません。削除はされていません。

# open = Open
open = 開く

# rename = Rename
rename = 名前変更

# new-name = New name. Press Enter to save or Esc to cancel
new-name = 新しい名前。Enterで保存、Escで取り消します

# export = Export
export = エクスポート

# delete = Delete
delete = 削除

# button-hint = { $button }: { $session }
button-hint = { $button }：{ $session }

# was-saved = Saved as “{ $name }”.
was-saved = 「{ $name }」を保存しました。

# exists = A session named “{ $name }” already exists.
exists = 「{ $name }」というセッションはすでにあります。

# replace = Replace
replace = 置き換える

# was-deleted = Deleted “{ $name }”.
was-deleted = 「{ $name }」を削除しました。

# undo = Undo
undo = 元に戻す

# start-new-run = Start a new run
start-new-run = 新規実行を開始

# no-storage = Sessions cannot be saved because this is a private window or storage is blocked. To keep a run, copy its link or save it as a file.
no-storage = プライベートウィンドウであるか、ストレージがブロックされているため、セッションを保存できません。実行を残すには、リンクをコピーするかファイルに保存してください。

# storage-full = The browser's storage is full. Delete a session or export this one to a file.
storage-full = ブラウザーのストレージが満杯です。セッションを削除するか、このセッションをファイルにエクスポートしてください。

# too-large = This session takes up { GROUPED($bytes) } bytes, but the limit is { GROUPED($limit) }.
too-large = このセッションは{ GROUPED($bytes) }バイトありますが、上限は{ GROUPED($limit) }バイトです。

# too-many = You have reached the limit of { $limit } sessions. Delete one first.
too-many = セッションが上限の{ $limit }件に達しました。先にどれかを削除してください。

# exceeds-limits = This session is too large to save: { $error }. The last saved version has been kept.
exceeds-limits = このセッションは大きすぎて保存できません：{ $error }。最後に保存した内容は残っています。

# name-taken = Another session is already named “{ $name }”.
name-taken = 「{ $name }」という名前は別のセッションで使われています。

# not-found = This session has been deleted.
not-found = このセッションは削除されています。

# invalid = This session is damaged and cannot be opened: { $error }. You can still export it.
invalid = このセッションは破損していて開けません：{ $error }。エクスポートはできます。

# not-a-text = This session is damaged and cannot be opened, because its contents are not text.
not-a-text = このセッションは内容がテキストではなく、破損しているため開けません。

# database-error = The browser's database reported an error. { $error }
database-error = ブラウザーのデータベースでエラーが発生しました。{ $error }
