# asked = A reader hands it to { $nodes }
asked = Um leitor a entrega a { $nodes }

# forwarded = { $node } passes it to the head librarian
forwarded = { $node } a repassa ao chefe

# appended = { $nodes } writes { $entry } on card { $index }
appended = { $nodes } anota { $entry } com o número { $index }

# acknowledged = { $count ->
#     [one] { $nodes } sends a receipt
#    *[other] { $nodes } send receipts
# }
acknowledged = { $count ->
    [1] { $nodes } envia um recibo
   *[other] { $nodes } enviam recibos
}

# decided = { $nodes }'s receipt makes a majority, so it is final
decided = O recibo de { $nodes } dá a maioria: é definitiva

# decided-by-disk = { $nodes }'s own drawer completes a majority, so it is final
decided-by-disk = A gaveta de { $nodes } completa a maioria: é definitiva

# committed = { $nodes } declares it final
committed = { $nodes } a declara definitiva

# committed-with = { $nodes } declares it final with a card of tenure { $term }
committed-with = { $nodes } a declara definitiva com uma ficha da gestão { $term }

# applied = { $count ->
#     [one] { $nodes } files it
#    *[other] { $nodes } file it
# }
applied = { $count ->
    [1] { $nodes } a arquiva
   *[other] { $nodes } a arquivam
}

# applied-and-responded = { $nodes } files it and answers the reader
applied-and-responded = { $nodes } a arquiva e responde ao leitor

# learned = { $count ->
#     [one] { $nodes } learns that it is final and files it
#    *[other] { $nodes } learn that it is final and file it
# }
learned = { $count ->
    [1] { $nodes } descobre que é definitiva e a arquiva
   *[other] { $nodes } descobrem que é definitiva e a arquivam
}

# responded = The reader receives an answer
responded = O leitor recebe uma resposta

# failed = The reader's request ends in an error
failed = O pedido do leitor termina em erro

# succeeded-with = { $nodes } takes over, and has the card
succeeded-with = { $nodes } assume e tem a ficha

# succeeded-without = { $nodes } takes over without the card
succeeded-without = { $nodes } assume sem a ficha

# retried = { $nodes } writes the reader's second attempt on card { $index }
retried = { $nodes } anota a segunda tentativa do leitor na ficha { $index }

# superseded = { $nodes } declares a conflicting card final, so this one is lost
superseded = { $nodes } torna definitiva uma ficha conflitante, e esta se perde

# stood-for = { $nodes } applies for tenure { $term }
stood-for = { $nodes } se candidata à gestão { $term }

# won = { $nodes } becomes head librarian
won = { $nodes } se torna o chefe

# split = The vote for tenure { $term } is split
split = A votação da gestão { $term } se divide

# asked-to-read = A reader asks { $nodes }
asked-to-read = Um leitor pergunta a { $nodes }

# asked-for-index = { $nodes } asks { $leader } which cards are final
asked-for-index = { $nodes } pergunta a { $leader } quais fichas são definitivas

# awaited-commit = { $nodes } first needs a final card of its own tenure
awaited-commit = { $nodes } precisa antes de uma ficha definitiva da sua gestão

# confirmed = The head librarian is confirmed by { $nodes }
confirmed = O chefe é confirmado por { $nodes }

# granted-index = { $nodes } says that card { $index } is final
granted-index = { $nodes } diz que a ficha { $index } é definitiva

# had-index = { $nodes } has filed card { $index }
had-index = { $nodes } já arquivou a ficha { $index }

# awaited-index = { $nodes } waits to file card { $index }
awaited-index = { $nodes } espera para arquivar a ficha { $index }

# found = The reader is told: { $value }
found = O leitor recebe: { $value }

# found-stale = The reader is told: { $value }, which is out of date
found-stale = O leitor recebe: { $value }, um dado desatualizado

# restarted = { $nodes } returns with its cards up to number { $index }
restarted = { $nodes } volta com suas fichas até a { $index }

# started-empty = { $nodes } starts without any cards
started-empty = { $nodes } começa sem fichas

# lagged = Its catalog lags, because it does not know what is final
lagged = Seu catálogo está atrasado, pois não sabe o que é definitivo

# rejected = { $nodes } has no matching card { $index }
rejected = { $nodes } não tem uma ficha { $index } que coincida

# backed-up = { $nodes } goes back to card { $index }
backed-up = { $nodes } recua para a ficha { $index }

# truncated = { $nodes } throws away its cards from number { $index } on
truncated = { $nodes } joga fora suas fichas a partir da { $index }

# applied-up-to = { $nodes } files its cards up to number { $index }
applied-up-to = { $nodes } arquiva suas fichas até a { $index }

# caught-up = { $nodes } has caught up with the head librarian
caught-up = { $nodes } ficou em dia com o chefe

# ahead-response = A head librarian writes a card, or the request fails
ahead-response = Um chefe escreve uma ficha, ou o pedido falha

# ahead-storing = The assistants store it
ahead-storing = Os auxiliares a guardam

# ahead-majority = A majority sends receipts
ahead-majority = A maioria envia recibos

# ahead-fate = A later head librarian declares it final or replaces it
ahead-fate = Um futuro chefe a declara definitiva ou a substitui

# ahead-applying = The head librarian files it
ahead-applying = O chefe a arquiva

# ahead-learning = The assistants learn that it is final
ahead-learning = Os auxiliares descobrem que é definitiva

# ahead-timeout = An assistant applies for the post
ahead-timeout = Um auxiliar se candidata ao cargo

# ahead-votes = An applicant wins if a majority votes for it
ahead-votes = Um candidato vence se a maioria o apoiar

# ahead-confirmation = A majority confirms the head librarian
ahead-confirmation = A maioria confirma o chefe

# ahead-result = The reader receives a value or an error
ahead-result = O leitor recebe um valor ou um erro

# ahead-contact = A head librarian makes contact
ahead-contact = Um chefe entra em contato

# ahead-catching-up = The assistant files all final cards
ahead-catching-up = O auxiliar arquiva todas as fichas definitivas

# unanswered = The reader gets no answer
unanswered = O leitor fica sem resposta
