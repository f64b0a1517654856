# Why an entry is committed or not: “Entry 5: on 1 of 5 disks, needs 3. The links to n3, n4 and n5 are cut.”

committed = { $of ->
    [one] Entry { $index } is committed: on its disk.
   *[other] Entry { $index } is committed: on { $copies } of { $of } disks.
}
on-majority = { $of ->
    [one] Entry { $index }: on its disk, a majority; a leader still has to commit it.
   *[other] Entry { $index }: on { $copies } of { $of } disks, a majority; a leader still has to commit it.
}
needs = { $of ->
    [one] Entry { $index }: on its disk, needs { $needed }.
   *[other] Entry { $index }: on { $copies } of { $of } disks, needs { $needed }.
}
in-logs = Entry { $index }: in { $copies } of { $of } logs.
overwritten = The leader { $leader } has another entry { $index }, and will overwrite this one.

# While voters change, a majority of the old and of the new ones counts.
committed-by-both = Entry { $index } is committed: on { $copies } of { $of } disks of the new voters, { $old-copies } of { $old-of } of the old.
on-both-majorities = Entry { $index }: on { $copies } of { $of } disks of the new voters, { $old-copies } of { $old-of } of the old, a majority; a leader still has to commit it.
needs-new = Entry { $index }: on { $copies } of { $of } disks of the new voters, needs { $needed }.
needs-old = It is on { $copies } of { $of } disks of the old voters, and needs { $needed }.

# Why the others lack it.
links-cut = { $count ->
    [one] The link to { $nodes } is cut.
   *[other] The links to { $nodes } are cut.
}
nodes-down = { $count ->
    [one] { $nodes } is down.
   *[other] { $nodes } are down.
}
forgotten = { $count ->
    [one] The disk of { $nodes } does not say that it is committed; the leader will say so after the restart.
   *[other] The disks of { $nodes } do not say that it is committed; the leader will say so after the restart.
}
