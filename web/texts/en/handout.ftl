# A lesson or a write on paper.

name = Handout
nothing-yet = A handout shows a lesson or a write. Open a lesson, or write a value.
preview = The handout
print = Print
print-note = For A4 or Letter. Your browser also saves it as PDF.
public-address = Public address of this page
why-address = A phone cannot open the page on this computer. With the address of a published copy, the handout gets a code.
too-long = The run has too many actions for a code.

# Below the pictures
legend = Above the arrow: log. Below: catalog.
committed = committed
# In its place for Redis.
executed = executed
uncommitted = not committed
missing = missing

# The handout of a write
write-intro = { $nodes ->
    [one] One node of { $system } has the catalog. A client writes to it.
   *[other] { $nodes } nodes of { $system } keep the same catalog. A client writes to it.
}
when-ok = { $system ->
    [redis] In which picture does the primary say OK?
   *[other] In which picture does the leader first know that the write is safe?
}
picture = picture { $number }
remember = { $system ->
    [redis] The primary says OK at once, and its replicas get the write afterwards.
   *[other] A client hears OK only when the leader knows that a majority has the write on disk.
}

# Beside the code
qr-code = The address of this step as a QR code
play = *Play this*, from step { $step } on.
