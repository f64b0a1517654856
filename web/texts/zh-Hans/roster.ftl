# links = Students' links
links = 学生的链接

# invitation = Paste names and links here, or drop a spreadsheet, a ZIP archive or a folder.
invitation = 在此粘贴姓名和链接，或拖入电子表格、ZIP 压缩包或文件夹。

# opened = Selected: { $files }
opened = 已选择：{ $files }

# only-task = { $file } is what you have set the class. Now open what the class has handed in.
only-task = { $file } 是你布置的作业。现在请打开全班提交的内容。

# open-files = Open files
open-files = 打开文件

# open-folder = Open folder
open-folder = 打开文件夹

# check = Check
check = 批改

# reading = Reading…
reading = 正在读取…

# unreadable = This input cannot be checked: { $reason }
unreadable = 无法批改这些内容：{ $reason }

# not-loaded = The part of the app that opens these files could not be loaded. Check your connection and reload the page, or copy the table and paste it here.
not-loaded = 无法加载用于打开这些文件的组件。请检查网络连接并刷新页面，或复制表格后粘贴到此处。

# notes = How the input was read
notes = 输入内容的读取方式

# correct = Change how tables are read
correct = 更改表格的读取方式

# heading-row = Heading row (0 for none)
heading-row = 表头行（没有则填 0）

# name-columns = Name columns
name-columns = 姓名列

# link-columns = Link columns
link-columns = 链接列

# encoding = Text encoding
encoding = 文本编码

# automatic = automatic
automatic = 自动

# columns-hint = Enter columns by their headings or letters, separated by commas.
columns-hint = 请用表头或列字母指定列，并以逗号分隔。
