# The lines of a story in the library.

asked = A reader hands it to { $nodes }
forwarded = { $node } passes it to the head librarian
appended = { $nodes } writes { $entry } on card { $index }
acknowledged = { $count ->
    [one] { $nodes } sends a receipt
   *[other] { $nodes } send receipts
}
decided = { $nodes }'s receipt makes a majority, so it is final
decided-by-disk = { $nodes }'s own drawer completes a majority, so it is final
committed = { $nodes } declares it final
committed-with = { $nodes } declares it final with a card of tenure { $term }
applied = { $count ->
    [one] { $nodes } files it
   *[other] { $nodes } file it
}
applied-and-responded = { $nodes } files it and answers the reader
learned = { $count ->
    [one] { $nodes } learns that it is final and files it
   *[other] { $nodes } learn that it is final and file it
}
responded = The reader receives an answer
failed = The reader's request ends in an error
succeeded-with = { $nodes } takes over, and has the card
succeeded-without = { $nodes } takes over without the card
retried = { $nodes } writes the reader's second attempt on card { $index }
superseded = { $nodes } declares a conflicting card final, so this one is lost
stood-for = { $nodes } applies for tenure { $term }
won = { $nodes } becomes head librarian
split = The vote for tenure { $term } is split
asked-to-read = A reader asks { $nodes }
asked-for-index = { $nodes } asks { $leader } which cards are final
awaited-commit = { $nodes } first needs a final card of its own tenure
confirmed = The head librarian is confirmed by { $nodes }
granted-index = { $nodes } says that card { $index } is final
had-index = { $nodes } has filed card { $index }
awaited-index = { $nodes } waits to file card { $index }
found = The reader is told: { $value }
found-stale = The reader is told: { $value }, which is out of date
restarted = { $nodes } returns with its cards up to number { $index }
started-empty = { $nodes } starts without any cards
lagged = Its catalog lags, because it does not know what is final
rejected = { $nodes } has no matching card { $index }
backed-up = { $nodes } goes back to card { $index }
truncated = { $nodes } throws away its cards from number { $index } on
applied-up-to = { $nodes } files its cards up to number { $index }
caught-up = { $nodes } has caught up with the head librarian
ahead-response = A head librarian writes a card, or the request fails
ahead-storing = The assistants store it
ahead-majority = A majority sends receipts
ahead-fate = A later head librarian declares it final or replaces it
ahead-applying = The head librarian files it
ahead-learning = The assistants learn that it is final
ahead-timeout = An assistant applies for the post
ahead-votes = An applicant wins if a majority votes for it
ahead-confirmation = A majority confirms the head librarian
ahead-result = The reader receives a value or an error
ahead-contact = A head librarian makes contact
ahead-catching-up = The assistant files all final cards
unanswered = The reader gets no answer
