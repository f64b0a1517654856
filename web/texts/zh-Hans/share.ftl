# link = Link
link = 链接

# link-note = The link contains the setup, the seed and every action. To share a particular moment, pause there first.
link-note = 链接中含有初始设置、种子和所有操作。要分享某个特定时刻，请先在那里暂停。

# link-to-screen = The link opens this screen. If any answer is covered here, the link covers them all.
link-to-screen = 链接会打开此页面。只要这里有答案被遮住，链接就会遮住所有答案。

# link-in-file-note = The app was opened from a file, so this link works only on this computer. To use it elsewhere, append the part from # onwards to the address of any other copy of Glassraft.
link-in-file-note = 本应用是从文件打开的，所以此链接只在这台电脑上有效。要在别处使用，请把从 # 开始的部分接在任何其他 Glassraft 站点的网址后面。

# link-too-long = This run has too many actions to fit in a link. Save it as a file instead.
link-too-long = 本次运行的操作太多，链接装不下。请改为保存成文件。

# link-length = { $count } characters
link-length = { $count } 个字符

# copy = Copy link
copy = 复制链接

# copied = Copied
copied = 已复制

# not-copied = Blocked by the browser
not-copied = 被浏览器阻止

# qr-code = QR code
qr-code = 二维码

# qr-code-too-long = This run has too many actions for a QR code that phones can scan from a projector. Share the link or a file instead.
qr-code-too-long = 本次运行的操作太多，手机无法从投影上扫出这样的二维码。请改为分享链接或文件。

# copy-frame = Copy embed code
copy-frame = 复制嵌入代码

# copy-frame-hint = Copy HTML that embeds this moment in another web page
copy-frame-hint = 复制一段 HTML，把此刻的画面嵌入其他网页

# frame = Glassraft: a simulated cluster
frame = Glassraft：模拟集群

# open-whole-page = Open in Glassraft
open-whole-page = 在 Glassraft 中打开

# pictures = Image
pictures = 图片

# pictures-note = What is shown at this moment, in the current theme.
pictures-note = 此刻显示的内容，使用当前主题。

# picture = A simulated cluster
picture = 模拟集群

# picture-moment = { $events ->
#     [one] Glassraft at { $seconds } s, after 1 event
#    *[other] Glassraft at { $seconds } s, after { GROUPED($events) } events
# }
picture-moment = Glassraft，{ $seconds } 秒时，{ GROUPED($events) } 个事件之后

# files = File
files = 文件

# files-note = The file has the run with all its branches, and opens at this moment.
files-note = 文件包含此次运行及其所有分支，并在此时刻打开。

# save = Save run
save = 保存运行

# open = Open a file…
open = 打开文件…

# console-files = Console files
console-files = 控制台文件

# console-files-note = These files are written by “etcdctl snapshot save” and read by “etcdutl snapshot status” and “restore”. They are lost when you close this tab.
console-files-note = 这些文件由“etcdctl snapshot save”写入，供“etcdutl snapshot status”和“restore”读取。关闭本页面后它们就会丢失。

# add-file = Add file…
add-file = 添加文件…

# download-hint = Download
download-hint = 下载

# bytes = { $count ->
#     [one] 1 byte
#    *[other] { GROUPED($count) } bytes
# }
bytes = { GROUPED($count) } 字节

# more = More
more = 更多

# events = Events
events = 事件

# events-note = Export all recorded events.
events-note = 导出所有已记录的事件。

# text = Plain text
text = 纯文本

# json-lines = JSON Lines
json-lines = JSON Lines

# shiviz = ShiViz
shiviz = ShiViz

# perfetto = Perfetto
perfetto = Perfetto
