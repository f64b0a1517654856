# show = Show backup
show = 查看备份

# title = { $keys ->
#     [one] { $file } contains one key at revision { $revision }.
#    *[other] { $file } contains { GROUPED($keys) } keys at revision { $revision }.
# }
title = { $file } 含有 { GROUPED($keys) } 个键，修订号为 { $revision }。

# sizes = The file takes up { $file }, and the keys and values of all versions add up to { $data }.
sizes = 文件大小为 { $file }，所有版本的键和值合计 { $data }。

# compacted = It was compacted at revision { $revision }.
compacted = 已压缩至修订号 { $revision }。

# never-compacted = It has never been compacted.
never-compacted = 它从未被压缩过。

# changed = Its SHA-256 checksum does not match, so the file has been modified or damaged since it was saved.
changed = SHA-256 校验和不匹配，说明文件在保存之后被修改或损坏了。

# alarm = The { $alarm } alarm is active.
alarm = { $alarm } 告警已触发。

# whole = The simulated cluster starts with all of this data.
whole = 模拟集群启动时会载入全部数据。

# lost-history = The simulated cluster starts with only the latest version of each key.
lost-history = 模拟集群启动时只载入每个键的最新版本。

# emptied = { $count ->
#     [one] One value is left empty in the simulation.
#    *[other] { GROUPED($count) } values are left empty in the simulation.
# }
emptied = 模拟中有 { GROUPED($count) } 个值被置空。

# left-out = { $count ->
#     [one] The last key is left out of the simulation.
#    *[other] The last { GROUPED($count) } keys are left out of the simulation.
# }
left-out = 最后 { GROUPED($count) } 个键没有载入模拟。

# lost-passwords = Authentication is turned off, because the simulation cannot check real passwords.
lost-passwords = 模拟无法校验真实密码，因此已关闭身份认证。

# folders = Key prefixes, largest first. Click one to list only its keys.
folders = 键前缀按大小降序排列。点击某个前缀，可以只列出它下面的键。

# no-folder = no prefix
no-folder = 无前缀

# usage = { $keys ->
#     [one] one key
#    *[other] { GROUPED($keys) } keys
# }, { $versions ->
#     [one] one version
#    *[other] { GROUPED($versions) } versions
# }
usage = { GROUPED($keys) } 个键，{ GROUPED($versions) } 个版本

# search = Search keys and objects
search = 搜索键和对象

# keys = Keys, largest first
keys = 键（按大小降序）

# key = key or object
key = 键或对象

# revision = revision
revision = 修订号

# versions = versions
versions = 版本数

# size = size
size = 大小

# no-match = No matching keys.
no-match = 没有匹配的键。

# more = { $count ->
#     [one] One smaller key is not listed.
#    *[other] { GROUPED($count) } smaller keys are not listed.
# }
more = 另有 { GROUPED($count) } 个较小的键未列出。

# only-largest = The search covers only the { GROUPED($count) } largest keys.
only-largest = 搜索范围仅限最大的 { GROUPED($count) } 个键。

# unreadable = The backup cannot be opened: { $reason }.
unreadable = 无法打开备份：{ $reason }。

# too-large = This file is larger than { $mebibytes } MiB. To open a backup of that size, run “glassraft open FILE”.
too-large = 此文件超过 { $mebibytes } MiB。要打开这么大的备份，请运行“glassraft open FILE”。

# gone = The program that was serving this file has exited. Open the file again.
gone = 提供此文件的程序已退出，请重新打开文件。

# old-revisions = Old revisions take up { $size }, which compaction followed by “etcdctl defrag” would release.
old-revisions = 旧的修订版本占用 { $size }，压缩后再运行“etcdctl defrag”即可释放。

# free-pages = Free pages take up { $size }, which “etcdctl defrag” would release.
free-pages = 空闲页占用 { $size }，运行“etcdctl defrag”即可释放。

# no-hash = The file does not end with a checksum, so etcdutl will restore it only with “--skip-hash-check”.
no-hash = 文件末尾没有校验和，因此 etcdutl 只有加上“--skip-hash-check”才能恢复它。

# damaged = Part of the file is damaged, so restoring it is likely to fail.
damaged = 文件有一部分已损坏，恢复很可能会失败。

# big-endian = The file can be restored only on a big-endian machine, such as s390x.
big-endian = 此文件只能在 s390x 等大端序机器上恢复。

# packed = The app cannot open this archive. Unpack it, and open the file that you need.
packed = 应用无法打开这个压缩包。请先解压，再打开所需的文件。
