# What a librarian or a reader is.

leader = head
follower = assistant
candidate = applicant
pre-candidate = asks around
outdated = old head

term = tenure { $term }
of-term = (tenure { $term })
in-term = { $voters } of { $of } in tenure { $term }

client = reader
client-holds = reader has
client-queues = reader wants
client-watches = reader watches
client-renews = reader renews
