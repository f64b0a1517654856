# asked = A reader hands it to { $nodes }
asked = Un lecteur la remet à { $nodes }

# forwarded = { $node } passes it to the head librarian
forwarded = { $node } la transmet au chef

# appended = { $nodes } writes { $entry } on card { $index }
appended = { $nodes } inscrit { $entry } sous le numéro { $index }

# acknowledged = { $count ->
#     [one] { $nodes } sends a receipt
#    *[other] { $nodes } send receipts
# }
acknowledged = { $count ->
    [one] { $nodes } envoie un reçu
   *[other] { $nodes } envoient des reçus
}

# decided = { $nodes }'s receipt makes a majority, so it is final
decided = Le reçu de { $nodes } complète la majorité : définitive

# decided-by-disk = { $nodes }'s own drawer completes a majority, so it is final
decided-by-disk = Le tiroir de { $nodes } complète la majorité : définitive

# committed = { $nodes } declares it final
committed = { $nodes } la déclare définitive

# committed-with = { $nodes } declares it final with a card of tenure { $term }
committed-with = { $nodes } la déclare définitive avec une fiche du mandat { $term }

# applied = { $count ->
#     [one] { $nodes } files it
#    *[other] { $nodes } file it
# }
applied = { $count ->
    [one] { $nodes } la classe
   *[other] { $nodes } la classent
}

# applied-and-responded = { $nodes } files it and answers the reader
applied-and-responded = { $nodes } la classe et répond au lecteur

# learned = { $count ->
#     [one] { $nodes } learns that it is final and files it
#    *[other] { $nodes } learn that it is final and file it
# }
learned = { $count ->
    [one] { $nodes } la sait définitive et la classe
   *[other] { $nodes } la savent définitive et la classent
}

# responded = The reader receives an answer
responded = Le lecteur reçoit sa réponse

# failed = The reader's request ends in an error
failed = La demande du lecteur finit en erreur

# succeeded-with = { $nodes } takes over, and has the card
succeeded-with = { $nodes } prend le relais et détient la fiche

# succeeded-without = { $nodes } takes over without the card
succeeded-without = { $nodes } prend le relais sans la fiche

# retried = { $nodes } writes the reader's second attempt on card { $index }
retried = { $nodes } note le nouvel essai du lecteur sur la fiche { $index }

# superseded = { $nodes } declares a conflicting card final, so this one is lost
superseded = { $nodes } déclare définitive une fiche en conflit, donc celle-ci est perdue

# stood-for = { $nodes } applies for tenure { $term }
stood-for = { $nodes } postule pour le mandat { $term }

# won = { $nodes } becomes head librarian
won = { $nodes } devient chef

# split = The vote for tenure { $term } is split
split = Les voix sont partagées au mandat { $term }

# asked-to-read = A reader asks { $nodes }
asked-to-read = Un lecteur interroge { $nodes }

# asked-for-index = { $nodes } asks { $leader } which cards are final
asked-for-index = { $nodes } demande à { $leader } ce qui est définitif

# awaited-commit = { $nodes } first needs a final card of its own tenure
awaited-commit = { $nodes } attend une fiche définitive de son mandat

# confirmed = The head librarian is confirmed by { $nodes }
confirmed = Le chef est confirmé par { $nodes }

# granted-index = { $nodes } says that card { $index } is final
granted-index = { $nodes } dit que la fiche { $index } est définitive

# had-index = { $nodes } has filed card { $index }
had-index = { $nodes } a classé la fiche { $index }

# awaited-index = { $nodes } waits to file card { $index }
awaited-index = { $nodes } attend de classer la fiche { $index }

# found = The reader is told: { $value }
found = Le lecteur obtient : { $value }

# found-stale = The reader is told: { $value }, which is out of date
found-stale = Le lecteur obtient : { $value }, un résultat périmé

# restarted = { $nodes } returns with its cards up to number { $index }
restarted = { $nodes } revient avec ses fiches jusqu’au numéro { $index }

# started-empty = { $nodes } starts without any cards
started-empty = { $nodes } commence sans aucune fiche

# lagged = Its catalog lags, because it does not know what is final
lagged = Son catalogue est en retard, car il ignore ce qui est définitif

# rejected = { $nodes } has no matching card { $index }
rejected = { $nodes } n’a pas de fiche { $index } concordante

# backed-up = { $nodes } goes back to card { $index }
backed-up = { $nodes } recule jusqu’à la fiche { $index }

# truncated = { $nodes } throws away its cards from number { $index } on
truncated = { $nodes } jette ses fiches à partir du numéro { $index }

# applied-up-to = { $nodes } files its cards up to number { $index }
applied-up-to = { $nodes } classe ses fiches jusqu’au numéro { $index }

# caught-up = { $nodes } has caught up with the head librarian
caught-up = { $nodes } a rattrapé le chef

# ahead-response = A head librarian writes a card, or the request fails
ahead-response = Un chef écrit une fiche, ou la demande échoue

# ahead-storing = The assistants store it
ahead-storing = Les adjoints la rangent

# ahead-majority = A majority sends receipts
ahead-majority = Une majorité envoie des reçus

# ahead-fate = A later head librarian declares it final or replaces it
ahead-fate = Un futur chef la déclare définitive ou la remplace

# ahead-applying = The head librarian files it
ahead-applying = Le chef la classe

# ahead-learning = The assistants learn that it is final
ahead-learning = Les adjoints apprennent qu’elle est définitive

# ahead-timeout = An assistant applies for the post
ahead-timeout = Un adjoint postule

# ahead-votes = An applicant wins if a majority votes for it
ahead-votes = Un postulant gagne si une majorité vote pour lui

# ahead-confirmation = A majority confirms the head librarian
ahead-confirmation = Une majorité confirme le chef

# ahead-result = The reader receives a value or an error
ahead-result = Le lecteur reçoit une valeur ou une erreur

# ahead-contact = A head librarian makes contact
ahead-contact = Un chef prend contact

# ahead-catching-up = The assistant files all final cards
ahead-catching-up = L’adjoint classe toutes les fiches définitives

# unanswered = The reader gets no answer
unanswered = Le lecteur ne reçoit pas de réponse
