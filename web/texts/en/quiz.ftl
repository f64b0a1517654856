# Questions that come back, and the test.

again = Questions again
number = Question { $number } of { $questions }
before = What happened before
comes-back = asked again later

# Its buttons
to-question = Back to the question
next = Next question
to-result = Show the result
leave = Leave the questions

# Its result
result = { $right } of { $answers } right
all-right = Nothing to look up.
mistakes = { $count ->
    [one] This question comes again, tomorrow at the earliest.
   *[other] These questions come again, tomorrow at the earliest.
}
close = Back to the path
