# A printable handout of a lesson, a write, an election or the last seconds.

name = Handout
preview = Handout preview
print = Print
print-note = Fits A4 or Letter paper. You can also save it as a PDF from the print dialog.
public-address = Public address of the app
why-address = Phones cannot reach the app on this computer. Enter the address of a published copy to add a QR code to the handout.
too-long = This run has too many actions to fit in a QR code.

# Below the pictures
legend = Each node has its log above its catalog.
committed = committed
# Replaces “committed” for Redis.
executed = executed
uncommitted = uncommitted

# The handout of a write
write-intro = { $nodes ->
    [one] A client writes to the catalog of a single { $system } node.
   *[other] A client writes to a catalog that is replicated across { $nodes } { $system } nodes.
}
remember = { $system ->
    [redis] The primary replies OK immediately, without waiting for its replicas to receive the write.
   *[other] A write is acknowledged only once it is committed, which requires a majority to have it on disk.
}

# Beside the QR code
qr-code = QR code for this step
play = *Try it yourself*, from step { $step }.
