# Why a card is valid or not.

committed = { $of ->
    [one] Card { $index } is committed: on its disk.
   *[other] Card { $index } is committed: on { $copies } of { $of } disks.
}
on-majority = { $of ->
    [one] Card { $index }: on its disk, a majority; a leader still has to commit it.
   *[other] Card { $index }: on { $copies } of { $of } disks, a majority; a leader still has to commit it.
}
needs = { $of ->
    [one] Card { $index }: on its disk, needs { $needed }.
   *[other] Card { $index }: on { $copies } of { $of } disks, needs { $needed }.
}
in-logs = Card { $index }: in { $copies } of { $of } logs.
overwritten = The leader { $leader } has another card { $index }, and will overwrite this one.

# While voters change, a majority of the old and of the new ones counts.
committed-by-both = Card { $index } is committed: on { $copies } of { $of } disks of the new voters, { $old-copies } of { $old-of } of the old.
on-both-majorities = Card { $index }: on { $copies } of { $of } disks of the new voters, { $old-copies } of { $old-of } of the old, a majority; a leader still has to commit it.
needs-new = Card { $index }: on { $copies } of { $of } disks of the new voters, needs { $needed }.
