# Reviewing missed questions, and the self-test.

again = Review
number = Question { $number } of { $questions }
before = The story so far
comes-back = This question will come back on a later day.

# Its buttons
to-question = Back to question
next = Next question
to-result = Show result
leave = Leave quiz

# Its result
result = { $right } of { $answers } correct
all-right = Nothing to review.
mistakes = { $count ->
    [one] This question will come up for review, tomorrow at the earliest.
   *[other] These questions will come up for review, tomorrow at the earliest.
}
close = Back to course
