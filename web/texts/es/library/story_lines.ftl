# asked = A reader hands it to { $nodes }
asked = Un lector la entrega a { $nodes }

# forwarded = { $node } passes it to the head librarian
forwarded = { $node } la pasa al jefe

# appended = { $nodes } writes { $entry } on card { $index }
appended = { $nodes } anota { $entry } con el número { $index }

# acknowledged = { $count ->
#     [one] { $nodes } sends a receipt
#    *[other] { $nodes } send receipts
# }
acknowledged = { $count ->
    [one] { $nodes } envía un recibo
   *[other] { $nodes } envían recibos
}

# decided = { $nodes }'s receipt makes a majority, so it is final
decided = El recibo de { $nodes } da la mayoría: es definitiva

# decided-by-disk = { $nodes }'s own drawer completes a majority, so it is final
decided-by-disk = El cajón de { $nodes } completa la mayoría: es definitiva

# committed = { $nodes } declares it final
committed = { $nodes } la declara definitiva

# committed-with = { $nodes } declares it final with a card of tenure { $term }
committed-with = { $nodes } la declara definitiva con una ficha del periodo { $term }

# applied = { $count ->
#     [one] { $nodes } files it
#    *[other] { $nodes } file it
# }
applied = { $count ->
    [one] { $nodes } la archiva
   *[other] { $nodes } la archivan
}

# applied-and-responded = { $nodes } files it and answers the reader
applied-and-responded = { $nodes } la archiva y responde al lector

# learned = { $count ->
#     [one] { $nodes } learns that it is final and files it
#    *[other] { $nodes } learn that it is final and file it
# }
learned = { $count ->
    [one] { $nodes } ya sabe que es definitiva y la archiva
   *[other] { $nodes } ya saben que es definitiva y la archivan
}

# responded = The reader receives an answer
responded = El lector recibe una respuesta

# failed = The reader's request ends in an error
failed = La petición del lector acaba en error

# succeeded-with = { $nodes } takes over, and has the card
succeeded-with = { $nodes } toma el relevo y tiene la ficha

# succeeded-without = { $nodes } takes over without the card
succeeded-without = { $nodes } toma el relevo sin la ficha

# retried = { $nodes } writes the reader's second attempt on card { $index }
retried = { $nodes } anota el segundo intento del lector en la ficha { $index }

# superseded = { $nodes } declares a conflicting card final, so this one is lost
superseded = { $nodes } deja en firme una ficha en conflicto, y esta se pierde

# stood-for = { $nodes } applies for tenure { $term }
stood-for = { $nodes } se presenta para el periodo { $term }

# won = { $nodes } becomes head librarian
won = { $nodes } pasa a ser el jefe

# split = The vote for tenure { $term } is split
split = La votación del periodo { $term } se divide

# asked-to-read = A reader asks { $nodes }
asked-to-read = Un lector pregunta a { $nodes }

# asked-for-index = { $nodes } asks { $leader } which cards are final
asked-for-index = { $nodes } pregunta a { $leader } qué fichas son definitivas

# awaited-commit = { $nodes } first needs a final card of its own tenure
awaited-commit = { $nodes } necesita antes una ficha definitiva de su periodo

# confirmed = The head librarian is confirmed by { $nodes }
confirmed = El jefe es ratificado por { $nodes }

# granted-index = { $nodes } says that card { $index } is final
granted-index = { $nodes } dice que la ficha { $index } es definitiva

# had-index = { $nodes } has filed card { $index }
had-index = { $nodes } ya archivó la ficha { $index }

# awaited-index = { $nodes } waits to file card { $index }
awaited-index = { $nodes } espera a archivar la ficha { $index }

# found = The reader is told: { $value }
found = Al lector le dicen: { $value }

# found-stale = The reader is told: { $value }, which is out of date
found-stale = Al lector le dicen: { $value }, un dato obsoleto

# restarted = { $nodes } returns with its cards up to number { $index }
restarted = { $nodes } vuelve con sus fichas hasta la { $index }

# started-empty = { $nodes } starts without any cards
started-empty = { $nodes } empieza sin fichas

# lagged = Its catalog lags, because it does not know what is final
lagged = Su catálogo va atrasado, porque no sabe qué es definitivo

# rejected = { $nodes } has no matching card { $index }
rejected = { $nodes } no tiene una ficha { $index } que coincida

# backed-up = { $nodes } goes back to card { $index }
backed-up = { $nodes } retrocede a la ficha { $index }

# truncated = { $nodes } throws away its cards from number { $index } on
truncated = { $nodes } tira sus fichas a partir de la { $index }

# applied-up-to = { $nodes } files its cards up to number { $index }
applied-up-to = { $nodes } archiva sus fichas hasta la { $index }

# caught-up = { $nodes } has caught up with the head librarian
caught-up = { $nodes } se ha puesto al día con el jefe

# ahead-response = A head librarian writes a card, or the request fails
ahead-response = Un jefe escribe una ficha, o la petición falla

# ahead-storing = The assistants store it
ahead-storing = Los ayudantes la guardan

# ahead-majority = A majority sends receipts
ahead-majority = Una mayoría envía recibos

# ahead-fate = A later head librarian declares it final or replaces it
ahead-fate = Un jefe posterior la declara definitiva o la sustituye

# ahead-applying = The head librarian files it
ahead-applying = El jefe la archiva

# ahead-learning = The assistants learn that it is final
ahead-learning = Los ayudantes se enteran de que es definitiva

# ahead-timeout = An assistant applies for the post
ahead-timeout = Un ayudante se presenta al puesto

# ahead-votes = An applicant wins if a majority votes for it
ahead-votes = Un aspirante gana si lo apoya una mayoría

# ahead-confirmation = A majority confirms the head librarian
ahead-confirmation = Una mayoría ratifica al jefe

# ahead-result = The reader receives a value or an error
ahead-result = El lector recibe un valor o un error

# ahead-contact = A head librarian makes contact
ahead-contact = Un jefe se pone en contacto

# ahead-catching-up = The assistant files all final cards
ahead-catching-up = El ayudante archiva todas las fichas definitivas

# unanswered = The reader gets no answer
unanswered = El lector se queda sin respuesta
