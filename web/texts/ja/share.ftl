# link = Link
link = リンク

# link-note = The link contains the setup, the seed and every action. To share a particular moment, pause there first.
link-note = リンクには設定、シード、すべての操作が含まれます。特定の時点を共有するには、先にそこで一時停止してください。

# link-to-screen = The link opens this screen. If any answer is covered here, the link covers them all.
link-to-screen = リンクはこの画面を開きます。隠した答えがひとつでもあれば、リンク先ではすべて隠れます。

# link-in-file-note = The app was opened from a file, so this link works only on this computer. To use it elsewhere, append the part from # onwards to the address of any other copy of Glassraft.
link-in-file-note = アプリをファイルから開いているため、このリンクはこのコンピューターでしか使えません。他の場所で使うには、#以降の部分を別のGlassraftのアドレスの末尾に付けてください。

# link-too-long = This run has too many actions to fit in a link. Save it as a file instead.
link-too-long = この実行は操作が多すぎて、リンクに収まりません。ファイルに保存してください。

# link-length = { $count } characters
link-length = { $count }文字

# copy = Copy link
copy = リンクをコピー

# copied = Copied
copied = コピー済み

# not-copied = Blocked by the browser
not-copied = ブラウザーがブロック

# qr-code = QR code
qr-code = QRコード

# qr-code-too-long = This run has too many actions for a QR code that phones can scan from a projector. Share the link or a file instead.
qr-code-too-long = この実行は操作が多すぎて、投影してスマホで読み取れるQRコードにできません。リンクかファイルで共有してください。

# copy-frame = Copy embed code
copy-frame = 埋め込みコードをコピー

# copy-frame-hint = Copy HTML that embeds this moment in another web page
copy-frame-hint = この時点を別のWebページに埋め込むHTMLをコピーします

# frame = Glassraft: a simulated cluster
frame = Glassraft：模擬クラスター

# open-whole-page = Open in Glassraft
open-whole-page = Glassraftで開く

# pictures = Image
pictures = 画像

# pictures-note = What is shown at this moment, in the current theme.
pictures-note = この時点で表示されている内容を、現在のテーマで保存します。

# picture = A simulated cluster
picture = 模擬クラスター

# picture-moment = { $events ->
#     [one] Glassraft at { $seconds } s, after 1 event
#    *[other] Glassraft at { $seconds } s, after { GROUPED($events) } events
# }
picture-moment = Glassraft：{ $seconds }秒、イベント{ GROUPED($events) }件の後

# files = File
files = ファイル

# files-note = The file has the run with all its branches, and opens at this moment.
files-note = ファイルには実行とそのすべてのブランチが含まれ、この時点で開きます。

# save = Save run
save = 実行を保存

# open = Open a file…
open = ファイルを開く…

# console-files = Console files
console-files = コンソールのファイル

# console-files-note = These files are written by “etcdctl snapshot save” and read by “etcdutl snapshot status” and “restore”. They are lost when you close this tab.
console-files-note = これらのファイルは「etcdctl snapshot save」が書き出し、「etcdutl snapshot status」と「restore」が読み込みます。このタブを閉じると失われます。

# add-file = Add file…
add-file = ファイルを追加…

# download-hint = Download
download-hint = ダウンロード

# bytes = { $count ->
#     [one] 1 byte
#    *[other] { GROUPED($count) } bytes
# }
bytes = { GROUPED($count) }バイト

# more = More
more = その他

# events = Events
events = イベント

# events-note = Export all recorded events.
events-note = 記録されたイベントをすべてエクスポートします。

# text = Plain text
text = テキスト形式

# json-lines = JSON Lines
json-lines = JSON Lines

# shiviz = ShiViz
shiviz = ShiViz

# perfetto = Perfetto
perfetto = Perfetto
