# language = en-GB
language = zh-CN

# open-dialog = Sessions
open-dialog = 会话

# open-dialog-hint = Save this session or open a saved one
open-dialog-hint = 保存本次会话，或打开已保存的会话

# title = Sessions
title = 会话

# note = You can save up to { $named } sessions in this browser, each up to { $mebibytes } MiB in size. The current run is saved automatically every second and restored after a reload or a crash. The last { $unnamed } unsaved runs in which you took an action are also kept.
note = 本浏览器中最多可以保存 { $named } 个会话，每个不超过 { $mebibytes } MiB。当前的运行每秒自动保存一次，刷新或崩溃后会自动恢复。最近 { $unnamed } 次你操作过但未保存的运行也会保留。

# name = Save this session as
name = 将本次会话保存为

# name-example = Lecture 4: elections
name-example = 第 4 讲：选举

# name-hint = The session is saved with all its branches and your current position
name-hint = 会话的所有分支和你当前的位置都会一并保存

# save = Save
save = 保存

# save-hint = Save this session in this browser
save-hint = 在本浏览器中保存本次会话

# named = Saved
named = 已保存

# unnamed = Recent unsaved runs
unnamed = 最近未保存的运行

# empty = No saved sessions.
empty = 没有已保存的会话。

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
facts = { $nodes } 个节点 · { $events ->
    [0] 未开始
   *[other] { GROUPED($events) } 个事件
} · { GROUPED($actions) } 次操作 · { $branches } 个分支

# damaged = { $count ->
#     [one] One other session is damaged and cannot be listed. It has not been deleted.
#    *[other] { $count } other sessions are damaged and cannot be listed. They have not been deleted.
# }
damaged = 另有 { $count } 个会话已损坏，无法列出，但并未被删除。

# open = Open
open = 打开

# rename = Rename
rename = 重命名

# new-name = New name. Press Enter to save or Esc to cancel
new-name = 新名称。按 Enter 保存，按 Esc 取消

# export = Export
export = 导出

# delete = Delete
delete = 删除

# button-hint = { $button }: { $session }
button-hint = { $button }：{ $session }

# was-saved = Saved as “{ $name }”.
was-saved = 已保存为“{ $name }”。

# exists = A session named “{ $name }” already exists.
exists = 已存在名为“{ $name }”的会话。

# replace = Replace
replace = 替换

# was-deleted = Deleted “{ $name }”.
was-deleted = 已删除“{ $name }”。

# undo = Undo
undo = 撤销

# start-new-run = Start a new run
start-new-run = 开始新的运行

# no-storage = Sessions cannot be saved because this is a private window or storage is blocked. To keep a run, copy its link or save it as a file.
no-storage = 当前是无痕窗口，或存储已被禁用，因此无法保存会话。要保留一次运行，请复制它的链接或保存为文件。

# storage-full = The browser's storage is full. Delete a session or export this one to a file.
storage-full = 浏览器的存储空间已满。请删除一个会话，或把本次会话导出为文件。

# too-large = This session takes up { GROUPED($bytes) } bytes, but the limit is { GROUPED($limit) }.
too-large = 本次会话有 { GROUPED($bytes) } 字节，而上限是 { GROUPED($limit) }。

# too-many = You have reached the limit of { $limit } sessions. Delete one first.
too-many = 会话数已达到 { $limit } 个的上限，请先删除一个。

# exceeds-limits = This session is too large to save: { $error }. The last saved version has been kept.
exceeds-limits = 本次会话太大，无法保存：{ $error }。上次保存的版本仍然保留。

# name-taken = Another session is already named “{ $name }”.
name-taken = 已有另一个会话叫“{ $name }”。

# not-found = This session has been deleted.
not-found = 此会话已被删除。

# invalid = This session is damaged and cannot be opened: { $error }. You can still export it.
invalid = 此会话已损坏，无法打开：{ $error }。你仍可以导出它。

# not-a-text = This session is damaged and cannot be opened, because its contents are not text.
not-a-text = 此会话已损坏，内容不是文本，无法打开。

# database-error = The browser's database reported an error. { $error }
database-error = 浏览器的数据库报错。{ $error }
