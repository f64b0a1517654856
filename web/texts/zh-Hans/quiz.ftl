# again = Review
again = 复习

# number = Question { $number } of { $questions }
number = 第 { $number }/{ $questions } 题

# before = The story so far
before = 前情提要

# comes-back = This question will come back on a later day.
comes-back = 这道题改天会再次出现。

# to-question = Back to question
to-question = 返回题目

# next = Next question
next = 下一题

# to-result = Show result
to-result = 查看结果

# leave = Leave quiz
leave = 退出测验

# result = { $right } of { $answers } correct
result = { $answers } 题中答对 { $right } 题

# all-right = Nothing to review.
all-right = 没有需要复习的题。

# mistakes = { $count ->
#     [one] This question will come up for review, tomorrow at the earliest.
#    *[other] These questions will come up for review, tomorrow at the earliest.
# }
mistakes = { $count ->
    [1] 这道题最早会在明天安排复习。
   *[other] 这些题最早会在明天安排复习。
}

# close = Back to course
close = 返回课程列表
