# name = Handout
name = Handout

# preview = Handout preview
preview = Vorschau des Handouts

# print = Print
print = Drucken

# print-note = Fits A4 or Letter paper. You can also save it as a PDF from the print dialog.
print-note = Passt auf A4 und Letter. Im Druckdialog kannst du es auch als PDF speichern.

# public-address = Public address of the app
public-address = Öffentliche Adresse der App

# why-address = Phones cannot reach the app on this computer. Enter the address of a published copy to add a QR code to the handout.
why-address = Handys erreichen die App auf diesem Rechner nicht. Gib die Adresse einer veröffentlichten Kopie ein, damit das Handout einen QR-Code bekommt.

# too-long = This run has too many actions to fit in a QR code.
too-long = Dieser Lauf hat zu viele Aktionen für einen QR-Code.

# legend = Each node has its log above its catalog.
legend = Jeder Knoten hat sein Log über seinem Katalog.

# committed = committed
committed = committet

# executed = executed
executed = ausgeführt

# uncommitted = uncommitted
uncommitted = nicht committet

# write-intro = { $nodes ->
#     [one] A client writes to the catalog of a single { $system } node.
#    *[other] A client writes to a catalog that is replicated across { $nodes } { $system } nodes.
# }
write-intro = { $nodes ->
    [one] Ein Client schreibt in den Katalog eines einzelnen { $system }-Knotens.
   *[other] Ein Client schreibt in einen Katalog, der auf { $nodes } { $system }-Knoten repliziert ist.
}

# remember = { $system ->
#     [redis] The primary replies OK immediately, without waiting for its replicas to receive the write.
#    *[other] A write is acknowledged only once it is committed, which requires a majority to have it on disk.
# }
remember = { $system ->
    [redis] Der Primary antwortet sofort mit OK, ohne zu warten, bis seine Replikate den Write erhalten.
   *[other] Ein Write wird erst bestätigt, wenn er committet ist, und dazu muss ihn eine Mehrheit auf der Platte haben.
}

# qr-code = QR code for this step
qr-code = QR-Code für diesen Schritt

# play = *Try it yourself*, from step { $step }.
play = *Probier es selbst*, ab Schritt { $step }.
