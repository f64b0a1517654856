# asked = A reader hands it to { $nodes }
asked = Ein Leser gibt es bei { $nodes } ab

# forwarded = { $node } passes it to the head librarian
forwarded = { $node } reicht es an den Leiter weiter

# appended = { $nodes } writes { $entry } on card { $index }
appended = { $nodes } notiert { $entry } als Nummer { $index }

# acknowledged = { $count ->
#     [one] { $nodes } sends a receipt
#    *[other] { $nodes } send receipts
# }
acknowledged = { $count ->
    [one] { $nodes } schickt eine Quittung
   *[other] { $nodes } schicken Quittungen
}

# decided = { $nodes }'s receipt makes a majority, so it is final
decided = { $nodes } quittiert: eine Mehrheit, also ist die Karte gültig

# decided-by-disk = { $nodes }'s own drawer completes a majority, so it is final
decided-by-disk = Die Schublade von { $nodes } bringt die Mehrheit: gültig

# committed = { $nodes } declares it final
committed = { $nodes } erklärt die Karte für gültig

# committed-with = { $nodes } declares it final with a card of tenure { $term }
committed-with = { $nodes } erklärt sie mit einer Karte aus Amtszeit { $term } für gültig

# applied = { $count ->
#     [one] { $nodes } files it
#    *[other] { $nodes } file it
# }
applied = { $count ->
    [one] { $nodes } ordnet sie ein
   *[other] { $nodes } ordnen sie ein
}

# applied-and-responded = { $nodes } files it and answers the reader
applied-and-responded = { $nodes } ordnet sie ein und antwortet dem Leser

# learned = { $count ->
#     [one] { $nodes } learns that it is final and files it
#    *[other] { $nodes } learn that it is final and file it
# }
learned = { $count ->
    [one] { $nodes } erfährt, dass sie gilt, und ordnet sie ein
   *[other] { $nodes } erfahren, dass sie gilt, und ordnen sie ein
}

# responded = The reader receives an answer
responded = Der Leser erhält seine Antwort

# failed = The reader's request ends in an error
failed = Die Anfrage des Lesers endet mit einem Fehler

# succeeded-with = { $nodes } takes over, and has the card
succeeded-with = { $nodes } übernimmt und hat die Karte

# succeeded-without = { $nodes } takes over without the card
succeeded-without = { $nodes } übernimmt ohne die Karte

# retried = { $nodes } writes the reader's second attempt on card { $index }
retried = { $nodes } notiert den zweiten Versuch des Lesers auf Karte { $index }

# superseded = { $nodes } declares a conflicting card final, so this one is lost
superseded = { $nodes } erklärt eine widersprechende Karte für gültig, also ist diese verloren

# stood-for = { $nodes } applies for tenure { $term }
stood-for = { $nodes } bewirbt sich für Amtszeit { $term }

# won = { $nodes } becomes head librarian
won = { $nodes } wird Leiter

# split = The vote for tenure { $term } is split
split = Die Wahl für Amtszeit { $term } endet im Patt

# asked-to-read = A reader asks { $nodes }
asked-to-read = Ein Leser fragt { $nodes }

# asked-for-index = { $nodes } asks { $leader } which cards are final
asked-for-index = { $nodes } fragt { $leader }, welche Karten gültig sind

# awaited-commit = { $nodes } first needs a final card of its own tenure
awaited-commit = { $nodes } braucht erst eine gültige Karte seiner Amtszeit

# confirmed = The head librarian is confirmed by { $nodes }
confirmed = Der Leiter wird von { $nodes } bestätigt

# granted-index = { $nodes } says that card { $index } is final
granted-index = { $nodes } sagt, dass Karte { $index } gültig ist

# had-index = { $nodes } has filed card { $index }
had-index = { $nodes } hat Karte { $index } eingeordnet

# awaited-index = { $nodes } waits to file card { $index }
awaited-index = { $nodes } wartet, bis Karte { $index } eingeordnet ist

# found = The reader is told: { $value }
found = Der Leser erfährt: { $value }

# found-stale = The reader is told: { $value }, which is out of date
found-stale = Der Leser erfährt: { $value }, doch das ist veraltet

# restarted = { $nodes } returns with its cards up to number { $index }
restarted = { $nodes } kehrt mit seinen Karten bis Nummer { $index } zurück

# started-empty = { $nodes } starts without any cards
started-empty = { $nodes } beginnt ohne Karten

# lagged = Its catalog lags, because it does not know what is final
lagged = Sein Katalog hinkt hinterher, denn er weiß nicht, was gültig ist

# rejected = { $nodes } has no matching card { $index }
rejected = { $nodes } hat keine passende Karte { $index }

# backed-up = { $nodes } goes back to card { $index }
backed-up = { $nodes } geht auf Karte { $index } zurück

# truncated = { $nodes } throws away its cards from number { $index } on
truncated = { $nodes } wirft seine Karten ab Nummer { $index } weg

# applied-up-to = { $nodes } files its cards up to number { $index }
applied-up-to = { $nodes } ordnet seine Karten bis Nummer { $index } ein

# caught-up = { $nodes } has caught up with the head librarian
caught-up = { $nodes } hat den Leiter eingeholt

# ahead-response = A head librarian writes a card, or the request fails
ahead-response = Ein Leiter schreibt eine Karte, oder die Anfrage scheitert

# ahead-storing = The assistants store it
ahead-storing = Die Assistenten legen die Karte ab

# ahead-majority = A majority sends receipts
ahead-majority = Eine Mehrheit schickt Quittungen

# ahead-fate = A later head librarian declares it final or replaces it
ahead-fate = Ein späterer Leiter erklärt sie für gültig oder ersetzt sie

# ahead-applying = The head librarian files it
ahead-applying = Der Leiter ordnet die Karte ein

# ahead-learning = The assistants learn that it is final
ahead-learning = Die Assistenten erfahren, dass sie gilt

# ahead-timeout = An assistant applies for the post
ahead-timeout = Ein Assistent bewirbt sich

# ahead-votes = An applicant wins if a majority votes for it
ahead-votes = Ein Bewerber gewinnt, wenn eine Mehrheit für ihn stimmt

# ahead-confirmation = A majority confirms the head librarian
ahead-confirmation = Eine Mehrheit bestätigt den Leiter

# ahead-result = The reader receives a value or an error
ahead-result = Der Leser erhält einen Wert oder einen Fehler

# ahead-contact = A head librarian makes contact
ahead-contact = Ein Leiter meldet sich

# ahead-catching-up = The assistant files all final cards
ahead-catching-up = Der Assistent ordnet alle gültigen Karten ein

# unanswered = The reader gets no answer
unanswered = Der Leser erhält keine Antwort
