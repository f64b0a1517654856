# again = Review
again = 復習

# number = Question { $number } of { $questions }
number = 問題{ $number }/{ $questions }

# before = The story so far
before = ここまでの経緯

# comes-back = This question will come back on a later day.
comes-back = この問題は後日もう一度出題されます。

# to-question = Back to question
to-question = 問題に戻る

# next = Next question
next = 次の問題

# to-result = Show result
to-result = 結果を見る

# leave = Leave quiz
leave = テストを終了

# result = { $right } of { $answers } correct
result = { $answers }問中{ $right }問正解

# all-right = Nothing to review.
all-right = 復習する問題はありません。

# mistakes = { $count ->
#     [one] This question will come up for review, tomorrow at the earliest.
#    *[other] These questions will come up for review, tomorrow at the earliest.
# }
mistakes = { $count ->
    [1] この問題は、明日以降の復習で再び出題されます。
   *[other] これらの問題は、明日以降の復習で再び出題されます。
}

# close = Back to course
close = コースに戻る
