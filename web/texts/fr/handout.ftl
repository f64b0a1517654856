# name = Handout
name = Polycopié

# preview = Handout preview
preview = Aperçu du polycopié

# print = Print
print = Imprimer

# print-note = Fits A4 or Letter paper. You can also save it as a PDF from the print dialog.
print-note = Convient aux formats A4 et Letter. Vous pouvez aussi l’enregistrer en PDF depuis la fenêtre d’impression.

# public-address = Public address of the app
public-address = Adresse publique de l’application

# why-address = Phones cannot reach the app on this computer. Enter the address of a published copy to add a QR code to the handout.
why-address = Les téléphones n’ont pas accès à l’application sur cet ordinateur. Saisissez l’adresse d’une copie publiée pour ajouter un QR code au polycopié.

# too-long = This run has too many actions to fit in a QR code.
too-long = Cette exécution compte trop d’actions pour tenir dans un QR code.

# legend = Each node has its log above its catalog.
legend = Chaque nœud a son journal au-dessus de son catalogue.

# committed = committed
committed = validée

# executed = executed
executed = exécutée

# uncommitted = uncommitted
uncommitted = non validée

# write-intro = { $nodes ->
#     [one] A client writes to the catalog of a single { $system } node.
#    *[other] A client writes to a catalog that is replicated across { $nodes } { $system } nodes.
# }
write-intro = { $nodes ->
    [one] Un client écrit dans le catalogue d’un unique nœud { $system }.
   *[other] Un client écrit dans un catalogue répliqué sur { $nodes } nœuds { $system }.
}

# remember = { $system ->
#     [redis] The primary replies OK immediately, without waiting for its replicas to receive the write.
#    *[other] A write is acknowledged only once it is committed, which requires a majority to have it on disk.
# }
remember = { $system ->
    [redis] Le primaire répond OK aussitôt, sans attendre que ses réplicas reçoivent l’écriture.
   *[other] Une écriture n’est confirmée qu’une fois validée, ce qui exige qu’une majorité l’ait sur disque.
}

# qr-code = QR code for this step
qr-code = QR code de cette étape

# play = *Try it yourself*, from step { $step }.
play = *À vous d’essayer*, à partir de l’étape { $step }.
