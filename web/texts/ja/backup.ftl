# show = Show backup
show = バックアップを表示

# title = { $keys ->
#     [one] { $file } contains one key at revision { $revision }.
#    *[other] { $file } contains { GROUPED($keys) } keys at revision { $revision }.
# }
title = { $file }には、リビジョン{ $revision }時点のキーが{ GROUPED($keys) }個あります。

# sizes = The file takes up { $file }, and the keys and values of all versions add up to { $data }.
sizes = ファイルのサイズは{ $file }で、全バージョンのキーと値の合計は{ $data }です。

# compacted = It was compacted at revision { $revision }.
compacted = リビジョン{ $revision }でコンパクション済みです。

# never-compacted = It has never been compacted.
never-compacted = コンパクションは一度も行われていません。

# changed = Its SHA-256 checksum does not match, so the file has been modified or damaged since it was saved.
changed = SHA-256チェックサムが一致しません。保存後にファイルが変更されたか、破損しています。

# alarm = The { $alarm } alarm is active.
alarm = { $alarm }アラームが発生しています。

# whole = The simulated cluster starts with all of this data.
whole = 模擬クラスターは、このデータをすべて持って起動します。

# lost-history = The simulated cluster starts with only the latest version of each key.
lost-history = 模擬クラスターは、各キーの最新バージョンだけを持って起動します。

# emptied = { $count ->
#     [one] One value is left empty in the simulation.
#    *[other] { GROUPED($count) } values are left empty in the simulation.
# }
emptied = シミュレーションでは、{ GROUPED($count) }個の値が空になります。

# left-out = { $count ->
#     [one] The last key is left out of the simulation.
#    *[other] The last { GROUPED($count) } keys are left out of the simulation.
# }
left-out = 最後の{ GROUPED($count) }個のキーはシミュレーションに含まれません。

# lost-passwords = Authentication is turned off, because the simulation cannot check real passwords.
lost-passwords = シミュレーションでは本物のパスワードを検証できないため、認証は無効になります。

# folders = Key prefixes, largest first. Click one to list only its keys.
folders = キーの接頭辞（大きい順）です。クリックすると、その接頭辞のキーだけを表示します。

# no-folder = no prefix
no-folder = 接頭辞なし

# usage = { $keys ->
#     [one] one key
#    *[other] { GROUPED($keys) } keys
# }, { $versions ->
#     [one] one version
#    *[other] { GROUPED($versions) } versions
# }
usage = キー{ GROUPED($keys) }個、バージョン{ GROUPED($versions) }個

# search = Search keys and objects
search = キーやオブジェクトを検索

# keys = Keys, largest first
keys = キー（大きい順）

# key = key or object
key = キー／オブジェクト

# revision = revision
revision = リビジョン

# versions = versions
versions = 版数

# size = size
size = サイズ

# no-match = No matching keys.
no-match = 該当するキーはありません。

# more = { $count ->
#     [one] One smaller key is not listed.
#    *[other] { GROUPED($count) } smaller keys are not listed.
# }
more = これより小さいキー{ GROUPED($count) }個は省略しています。

# only-largest = The search covers only the { GROUPED($count) } largest keys.
only-largest = 検索の対象は、大きい順に{ GROUPED($count) }個のキーだけです。

# unreadable = The backup cannot be opened: { $reason }.
unreadable = バックアップを開けません：{ $reason }。

# too-large = This file is larger than { $mebibytes } MiB. To open a backup of that size, run “glassraft open FILE”.
too-large = このファイルは{ $mebibytes } MiBを超えています。この大きさのバックアップは「glassraft open FILE」で開いてください。

# gone = The program that was serving this file has exited. Open the file again.
gone = このファイルを提供していたプログラムが終了しました。ファイルを開き直してください。

# old-revisions = Old revisions take up { $size }, which compaction followed by “etcdctl defrag” would release.
old-revisions = 古いリビジョンが{ $size }を占めており、コンパクションの後に「etcdctl defrag」を実行すると解放されます。

# free-pages = Free pages take up { $size }, which “etcdctl defrag” would release.
free-pages = 空きページが{ $size }を占めており、「etcdctl defrag」で解放できます。

# no-hash = The file does not end with a checksum, so etcdutl will restore it only with “--skip-hash-check”.
no-hash = ファイルの末尾にチェックサムがないため、etcdutlで復元するには「--skip-hash-check」が必要です。

# damaged = Part of the file is damaged, so restoring it is likely to fail.
damaged = ファイルの一部が破損しているため、復元は失敗する可能性が高いです。

# big-endian = The file can be restored only on a big-endian machine, such as s390x.
big-endian = このファイルは、s390xなどのビッグエンディアンのマシンでしか復元できません。

# packed = The app cannot open this archive. Unpack it, and open the file that you need.
packed = このアーカイブはアプリでは開けません。展開してから、必要なファイルを開いてください。
