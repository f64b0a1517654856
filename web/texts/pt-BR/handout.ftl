# name = Handout
name = Apostila

# preview = Handout preview
preview = Prévia da apostila

# print = Print
print = Imprimir

# print-note = Fits A4 or Letter paper. You can also save it as a PDF from the print dialog.
print-note = Cabe em papel A4 ou Carta. Na janela de impressão, você também pode salvar em PDF.

# public-address = Public address of the app
public-address = Endereço público do aplicativo

# why-address = Phones cannot reach the app on this computer. Enter the address of a published copy to add a QR code to the handout.
why-address = Os celulares não conseguem acessar o aplicativo neste computador. Informe o endereço de uma cópia publicada para incluir um QR code na apostila.

# too-long = This run has too many actions to fit in a QR code.
too-long = Esta execução tem ações demais para caber em um QR code.

# legend = Each node has its log above its catalog.
legend = Cada nó tem seu log acima do catálogo.

# committed = committed
committed = efetivada

# executed = executed
executed = executada

# uncommitted = uncommitted
uncommitted = não efetivada

# write-intro = { $nodes ->
#     [one] A client writes to the catalog of a single { $system } node.
#    *[other] A client writes to a catalog that is replicated across { $nodes } { $system } nodes.
# }
write-intro = { $nodes ->
    [1] Um cliente escreve no catálogo de um único nó { $system }.
   *[other] Um cliente escreve em um catálogo replicado em { $nodes } nós { $system }.
}

# remember = { $system ->
#     [redis] The primary replies OK immediately, without waiting for its replicas to receive the write.
#    *[other] A write is acknowledged only once it is committed, which requires a majority to have it on disk.
# }
remember = { $system ->
    [redis] O primário responde OK na hora, sem esperar que as réplicas recebam a escrita.
   *[other] Uma escrita só é confirmada depois de efetivada, o que exige que a maioria a tenha em disco.
}

# qr-code = QR code for this step
qr-code = QR code deste passo

# play = *Try it yourself*, from step { $step }.
play = *Experimente você mesmo*, a partir do passo { $step }.
