# name = Video
name = 视频

# preparing = Replaying the run…
preparing = 正在重放本次运行…

# nothing-yet = Nothing has happened yet. Let the run play for a while, then come back.
nothing-yet = 还什么都没发生。先播放一会儿，再回来看看。

# show = Show
show = 内容

# this-write = this write
this-write = 本次写入

# this-election = this election
this-election = 本次选举

# last-seconds = last few seconds
last-seconds = 最后几秒

# the-lesson = this lesson
the-lesson = 本课

# none-open = none open
none-open = 未打开

# none-found = none found
none-found = 未找到

# length = { $seconds } s
length = { $seconds } 秒

# way-of = How { $entry } is replicated
way-of = { $entry } 的复制过程

# an-election = An election
an-election = 一次选举

# the-last-seconds = The last few seconds
the-last-seconds = 最后几秒

# time = at { $seconds } s
time = { $seconds } 秒时

# step = step { $step }
step = 第 { $step } 步

# question = question
question = 问题

# right-answer = ✓ { $answer }
right-answer = ✓ { $answer }

# position = { $passed } of { $all } s
position = { $passed }/{ $all } 秒

# size = Width
size = 宽度

# colours = Colours
colours = 配色

# save-as = Save as
save-as = 保存为

# pictures = { $count } PNG
pictures = { $count } 张 PNG

# gif-note = Plays in most presentation tools.
gif-note = 可在大多数演示软件中播放。

# mp4-note = A video that you can pause, for slides and course websites.
mp4-note = 可以暂停的视频，适合幻灯片和课程网站。

# webm-note = A video for web pages.
webm-note = 适合网页的视频。

# pictures-note = A ZIP file with one captioned image for each step.
pictures-note = 一个 ZIP 文件，每一步对应一张带说明的图片。

# save = Save video
save = 保存视频

# megabytes = { $number } MB
megabytes = { $number } MB

# drawing = Rendering…
drawing = 正在渲染…

# saves-when-drawn = The file will be saved when rendering finishes.
saves-when-drawn = 渲染完成后会保存文件。

# progress = { $drawn } of { $total } frames.
progress = 已完成 { $drawn }/{ $total } 帧。

# remaining = About { $seconds } s left.
remaining = 还需约 { $seconds } 秒。

# ready = Ready.
ready = 已就绪。

# cancelled = Stopped. Click “Save video” to restart.
cancelled = 已停止。点击“保存视频”可重新开始。

# failure = Rendering failed in this browser: { $error }
failure = 在此浏览器中渲染失败：{ $error }
