# title = Check homework
title = 宿題の確認

# note = Paste one link per line, or open a table exported from your learning platform. Each link is replayed in this browser, and nothing is uploaded.
note = リンクを1行に1つずつ貼り付けるか、学習管理システムから書き出した表を開いてください。各リンクはこのブラウザー内で再現され、何もアップロードされません。

# not-stored = The browser stores no names or marks, so save the result before you reload or close this tab.
not-stored = ブラウザーは氏名も点数も保存しません。このタブを再読み込みしたり閉じたりする前に、結果を保存してください。

# task = Task
task = 課題

# any-task = detect from links
any-task = リンクから判別

# open-task = Open assignment or task
open-task = 宿題・課題を開く

# cancel = Cancel
cancel = 中止

# progress = { $done } of { $links } checked
progress = { $links }件中{ $done }件を確認

# judged-by = Checked against the task { $task } ({ $origin }).
judged-by = 課題{ $task }（{ $origin }）で判定しました。

# summary = { $links ->
#     [one] 1 line
#    *[other] { $links } lines
# }: { $solved } solved, { $open } open, { $copies ->
#     [one] 1 copy
#    *[other] { $copies } copies
# }, { $errors ->
#     [one] 1 error
#    *[other] { $errors } errors
# }
summary = { $links }行：達成{ $solved }、未達成{ $open }、重複{ $copies }、エラー{ $errors }

# save = Save as CSV
save = CSVで保存

# fill-gradebook = Fill a gradebook
fill-gradebook = 成績表に記入

# scale-to = Scale the marks to
scale-to = 換算後の満点

# zero-missing = Enter 0 for missing work
zero-missing = 未提出は0点にする

# out-of = The grades are out of { $points }.
out-of = 成績は{ $points }点満点です。

# credit-note = In the CSV file, a solved task earns a credit of 1.
credit-note = CSVファイルでは、解けた課題を1とします。

# gradebook-note = Open the CSV file that you exported from Moodle, Canvas, Brightspace or Blackboard.
gradebook-note = Moodle、Canvas、Brightspace、BlackboardからエクスポートしたCSVファイルを開いてください。

# column = Column
column = 列

# choose-column = choose one
choose-column = 選択してください

# save-gradebook = Save the gradebook
save-gradebook = 成績表を保存

# results = Results
results = 結果

# line = Line
line = 行

# name = Name
name = 名前

# verdict = Verdict
verdict = 判定

# actions = Actions
actions = 操作数

# remark = Note
remark = 備考

# run = Run
run = 実行

# open-run = Open
open-run = 開く

# solved = solved
solved = 達成

# open = open
open = 未達成

# copy = copy
copy = 重複

# error = error
error = エラー
