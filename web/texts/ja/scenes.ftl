# step = Step { $step } of { $steps }
step = ステップ{ $step }/{ $steps }

# commands = { $count ->
#     [one] 1 command
#    *[other] { $count } commands
# }
commands = コマンド{ $count }件

# right = ✓
right = ✓

# guess = your answer
guess = あなたの予想

# no-answer = no response yet
no-answer = 応答待ち

# remember = Takeaway
remember = まとめ

# back = Back
back = 戻る

# next = Next
next = 次へ

# show-answer = Show what happens
show-answer = 結果を見る

# choose-answer = Choose one
choose-answer = 1つ選択

# no-guess = Not sure
no-guess = わからない

# no-guess-hint = See what happens without choosing an answer
no-guess-hint = 答えを選ばずに結果を見ます

# skip = Skip ahead
skip = 次の区切りへ

# play = Resume
play = 再生を続ける

# return-to-step = Back to step { $step }
return-to-step = ステップ{ $step }に戻る

# leave = Leave lesson
leave = レッスン終了


# space-key = Space
space-key = Space

# wrong = ✕ Not quite
wrong = ✕ 残念
