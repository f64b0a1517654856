# step = Step { $step } of { $steps }
step = 第 { $step }/{ $steps } 步

# commands = { $count ->
#     [one] 1 command
#    *[other] { $count } commands
# }
commands = { $count } 条命令

# right = ✓
right = ✓

# guess = your answer
guess = 你的选择

# no-answer = no response yet
no-answer = 暂无响应

# remember = Takeaway
remember = 要点

# back = Back
back = 上一步

# next = Next
next = 下一步

# show-answer = Show what happens
show-answer = 揭晓结果

# choose-answer = Choose one
choose-answer = 请选一项

# no-guess = Not sure
no-guess = 不确定

# no-guess-hint = See what happens without choosing an answer
no-guess-hint = 不作答，直接看结果

# skip = Skip ahead
skip = 快进

# play = Resume
play = 继续播放

# return-to-step = Back to step { $step }
return-to-step = 回到第 { $step } 步

# leave = Leave lesson
leave = 退出本课


# space-key = Space
space-key = 空格

# wrong = ✕ Not quite
wrong = ✕ 不太对
