# title = Check homework
title = 批改作业

# note = Paste one link per line, or open a table exported from your learning platform. Each link is replayed in this browser, and nothing is uploaded.
note = 每行粘贴一个链接，或打开从教学平台导出的表格。所有链接都在本浏览器中重放，不会上传任何内容。

# not-stored = The browser stores no names or marks, so save the result before you reload or close this tab.
not-stored = 浏览器不会存储姓名和分数，因此请在重新加载或关闭此标签页之前保存结果。

# task = Task
task = 任务

# any-task = detect from links
any-task = 根据链接识别

# open-task = Open assignment or task
open-task = 打开作业或任务

# cancel = Cancel
cancel = 取消

# progress = { $done } of { $links } checked
progress = 已批改 { $done }/{ $links }

# judged-by = Checked against the task { $task } ({ $origin }).
judged-by = 已按任务 { $task }（{ $origin }）批改。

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
summary = 共 { $links } 行：完成 { $solved }，未完成 { $open }，雷同 { $copies }，出错 { $errors }

# save = Save as CSV
save = 保存为 CSV

# fill-gradebook = Fill a gradebook
fill-gradebook = 填写成绩册

# scale-to = Scale the marks to
scale-to = 将满分换算为

# zero-missing = Enter 0 for missing work
zero-missing = 未交作业记 0 分

# out-of = The grades are out of { $points }.
out-of = 满分为 { $points }。

# credit-note = In the CSV file, a solved task earns a credit of 1.
credit-note = 在 CSV 文件中，完成任务记为 1。

# gradebook-note = Open the CSV file that you exported from Moodle, Canvas, Brightspace or Blackboard.
gradebook-note = 请打开从 Moodle、Canvas、Brightspace 或 Blackboard 导出的 CSV 文件。

# column = Column
column = 列

# choose-column = choose one
choose-column = 请选择

# save-gradebook = Save the gradebook
save-gradebook = 保存成绩册

# results = Results
results = 结果

# line = Line
line = 行

# name = Name
name = 姓名

# verdict = Verdict
verdict = 判定

# actions = Actions
actions = 操作数

# remark = Note
remark = 备注

# run = Run
run = 运行

# open-run = Open
open-run = 打开

# solved = solved
solved = 完成

# open = open
open = 未完成

# copy = copy
copy = 雷同

# error = error
error = 出错
