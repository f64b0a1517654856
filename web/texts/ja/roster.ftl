# links = Students' links
links = 学生のリンク

# invitation = Paste names and links here, or drop a spreadsheet, a ZIP archive or a folder.
invitation = 名前とリンクをここに貼り付けるか、表計算ファイル、ZIPファイル、フォルダーをドロップしてください。

# opened = Selected: { $files }
opened = 選択中：{ $files }

# only-task = { $file } is what you have set the class. Now open what the class has handed in.
only-task = { $file } はクラスに出した課題です。次に、クラスの提出物を開いてください。

# open-files = Open files
open-files = ファイルを開く

# open-folder = Open folder
open-folder = フォルダーを開く

# check = Check
check = 確認

# reading = Reading…
reading = 読み込み中…

# unreadable = This input cannot be checked: { $reason }
unreadable = この入力は確認できません：{ $reason }

# not-loaded = The part of the app that opens these files could not be loaded. Check your connection and reload the page, or copy the table and paste it here.
not-loaded = これらのファイルを開く機能を読み込めませんでした。接続を確認してページを再読み込みするか、表をコピーしてここに貼り付けてください。

# notes = How the input was read
notes = 入力の読み取り方

# correct = Change how tables are read
correct = 表の読み取り方を変更

# heading-row = Heading row (0 for none)
heading-row = 見出し行（なしは0）

# name-columns = Name columns
name-columns = 名前の列

# link-columns = Link columns
link-columns = リンクの列

# encoding = Text encoding
encoding = 文字コード

# automatic = automatic
automatic = 自動

# columns-hint = Enter columns by their headings or letters, separated by commas.
columns-hint = 列は見出しか列記号をカンマで区切って指定してください。
