# headline = Lectures, votes and homework
headline = 讲课、投票与作业

# slides = Links for your slides
slides = 可放入幻灯片的链接

# voting = Class voting
voting = 课堂投票

# voting-note = Students answer each question on their phones before the run reveals what happens.
voting-note = 学生先用手机回答每个问题，再由运行揭晓结果。

# subject = Lecture or lesson
subject = 讲座或课程

# needs-program = This page cannot receive votes by itself. Install Glassraft on a computer in the same network as the phones, and run:
needs-program = 本页面无法独自接收投票。请在与手机处于同一网络的电脑上安装 Glassraft，然后运行：

# homework = Homework
homework = 作业

# homework-note = Give the class the link to a task or to your own assignment. Students hand in links, which this browser replays and marks.
homework-note = 把任务或自编作业的链接发给全班。学生提交链接后，由本浏览器重放并评分。

# sheets = Question sheets
sheets = 练习卷

# sheets-note = Print generated exam questions in several variants, with an answer key.
sheets-note = 打印多套自动生成的试题，并附答案。

# files = Your own files
files = 自己的文件

# files-note = Each of these is a Markdown file. Adapt an example, and then open it here or drag it into this window.
files-note = 它们都是 Markdown 文件。修改一个示例，然后在这里打开或拖进本窗口。

# open-file = Open file
open-file = 打开文件

# lessons = Lessons
lessons = 课程

# tasks = Tasks
tasks = 任务

# save-example = Save example
save-example = 保存示例

# format = File format
format = 文件格式
