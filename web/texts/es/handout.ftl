# name = Handout
name = Apuntes

# preview = Handout preview
preview = Vista previa de los apuntes

# print = Print
print = Imprimir

# print-note = Fits A4 or Letter paper. You can also save it as a PDF from the print dialog.
print-note = Cabe en papel A4 o carta. Desde el diálogo de impresión también puedes guardarlo como PDF.

# public-address = Public address of the app
public-address = Dirección pública de la aplicación

# why-address = Phones cannot reach the app on this computer. Enter the address of a published copy to add a QR code to the handout.
why-address = Los teléfonos no pueden acceder a la aplicación en este equipo. Indica la dirección de una copia publicada para añadir un código QR a los apuntes.

# too-long = This run has too many actions to fit in a QR code.
too-long = Esta ejecución tiene demasiadas acciones para caber en un código QR.

# legend = Each node has its log above its catalog.
legend = Cada nodo tiene su log encima de su catálogo.

# committed = committed
committed = confirmada

# executed = executed
executed = ejecutada

# uncommitted = uncommitted
uncommitted = sin confirmar

# write-intro = { $nodes ->
#     [one] A client writes to the catalog of a single { $system } node.
#    *[other] A client writes to a catalog that is replicated across { $nodes } { $system } nodes.
# }
write-intro = { $nodes ->
    [one] Un cliente escribe en el catálogo de un único nodo de { $system }.
   *[other] Un cliente escribe en un catálogo replicado en { $nodes } nodos de { $system }.
}

# remember = { $system ->
#     [redis] The primary replies OK immediately, without waiting for its replicas to receive the write.
#    *[other] A write is acknowledged only once it is committed, which requires a majority to have it on disk.
# }
remember = { $system ->
    [redis] El primario responde OK de inmediato, sin esperar a que sus réplicas reciban la escritura.
   *[other] Una escritura solo recibe el OK cuando está confirmada, lo que exige que una mayoría la tenga en disco.
}

# qr-code = QR code for this step
qr-code = Código QR de este paso

# play = *Try it yourself*, from step { $step }.
play = *Pruébalo tú*, desde el paso { $step }.
