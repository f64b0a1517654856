# assignments = Assignments
assignments = 作业

# back = Back to assignment
back = 返回作业

# invalid = This assignment cannot be opened: { $reason }.
invalid = 无法打开这份作业：{ $reason }。

# points = Points: { $points }
points = 分值：{ $points }

# name = Your full name
name = 你的姓名

# number = Your student number
number = 你的学号

# email = Your email address
email = 你的电子邮箱

# name-note = Type it as it appears in your course. It determines your variant of the assignment, so changing it later means starting over.
name-note = 请按课程中登记的内容填写。你的作业版本由它决定，之后再改就需要从头开始。

# for-teachers = If you are setting this assignment, give the class its link, which contains no solutions.
for-teachers = 如果你要布置这份作业，请把链接发给全班。链接中不含答案。

# only-local = This address works only on your computer. For a class, replace the part before the # with the address of a published copy of the app.
only-local = 此地址只能在你的电脑上使用。发给全班时，请把 # 之前的部分换成已发布应用的地址。

# copy-for-class = Copy link for the class
copy-for-class = 复制给全班的链接

# made-for = This is the variant for { $student }.
made-for = 这是 { $student } 的版本。

# change = Not you?
change = 不是你？

# linked = This link contains the work of { $student }.
linked = 此链接包含 { $student } 的作答。

# resume = Continue this work
resume = 继续作答

# broken = Your variant of this task cannot be prepared. Please tell your teacher.
broken = 无法生成此任务中属于你的版本，请告知老师。

# foreign = What you do here is not added to any assignment. To work on yours, open your teacher's link.
foreign = 这里的操作不会计入任何作业。要做自己的作业，请打开老师的链接。

# not-started = Not started
not-started = 未开始

# attempted = Attempted
attempted = 已尝试

# solved = Solved
solved = 已完成

# best = Goals met in your best attempt: { $held } of { $goals }
best = 最佳尝试达成的目标：{ $held }/{ $goals }

# open-task = Open task
open-task = 打开任务

# watch = Watch the attempt
watch = 查看这次尝试

# answered = Answered
answered = 已作答

# unanswered = Not fully answered yet
unanswered = 尚未答完

# hand-in-note = Give your teacher this link, whether or not you have finished. It says who you are, and contains your answers and your best attempt at each task. Copy it again after any change.
hand-in-note = 无论是否做完，都请把此链接交给老师。它包含你的身份、答案和每个任务的最佳尝试。每次修改后请重新复制。

# lacking = Still without an attempt, answer or explanation: { $parts }.
lacking = 仍缺少尝试、答案或说明的题目：{ $parts }。

# not-stored = This browser cannot store your work, so save the link before you close the page.
not-stored = 此浏览器无法保存你的作答，请在关闭页面前保存链接。

# keep-link = Before you take a break, save the link at the end of this page. Safari deletes your progress after a week without a visit, and the link brings it back.
keep-link = 中途离开前，请保存本页末尾的链接。如果一周未访问，Safari 会删除你的进度，而该链接可以将其恢复。

# summary = Rows: { $students }. Marked: { $marked }. Not handed in: { $missing }. For you to decide: { $unclear }.
summary = 共 { $students } 行：已评分 { $marked }，未提交 { $missing }，待你判定 { $unclear }。

# cannot-confirm = The input does not contain the names or numbers that the students typed, so it cannot confirm whose link is whose.
cannot-confirm = 输入中没有学生填写的姓名或学号，因此无法确认各链接属于谁。

# grade = Grade
grade = 总分

# marked = marked
marked = 已评分

# missing = missing
missing = 未提交

# unconfirmed = unconfirmed
unconfirmed = 身份未确认
