# executed = { $node } executes { $entry } and acknowledges it at once, without waiting for its replicas.
executed = { $node } führt { $entry } aus und bestätigt sofort, ohne auf die Replikate zu warten.

# written = { $node } writes { $entry } and answers OK at once, without waiting for its replicas.
written = { $node } schreibt { $entry } und antwortet sofort mit OK, ohne auf die Replikate zu warten.

# copies = The copies of { $entry } are still on their way from { $leader } to its replicas.
copies = Die Kopien von { $entry } sind noch von { $leader } zu den Replikaten unterwegs.

# catalogs = Each replica applies { $entry } as soon as its copy arrives.
catalogs = Jedes Replikat wendet { $entry } an, sobald seine Kopie ankommt.

# patience = Each node has a sentinel, which watches the primary. The sentinels wait { $time } for it to answer.
patience = Auf jedem Knoten überwacht ein Sentinel den Primary. Die Sentinels warten { $time } auf seine Antwort.

# suspected = { $node }'s sentinel now regards { $primary } as down, but it needs the others to agree.
suspected = Der Sentinel von { $node } hält { $primary } jetzt für ausgefallen, braucht aber die Zustimmung der anderen.

# confirmed = { $node }'s sentinel learns that a quorum regards { $primary } as down.
confirmed = Der Sentinel von { $node } erfährt, dass ein Quorum { $primary } für ausgefallen hält.

# authorised = A majority elects { $node }'s sentinel to carry out the failover.
authorised = Eine Mehrheit wählt den Sentinel von { $node } dazu, das Failover durchzuführen.

# unauthorised = { $node }'s sentinel has not won enough votes to carry out a failover. It may try only once every { $time }.
unauthorised = Der Sentinel von { $node } hat nicht genug Stimmen für ein Failover erhalten. Er darf es nur alle { $time } versuchen.

# no-replica = { $node }'s sentinel finds no replica that is fit to be promoted, and gives up for now.
no-replica = Der Sentinel von { $node } findet kein geeignetes Replikat und gibt vorerst auf.

# selected = { $node }'s sentinel picks { $replica }, the best replica that it can reach.
selected = Der Sentinel von { $node } wählt { $replica }, das beste Replikat, das er erreicht.

# tilted = { $node }'s sentinel notices a gap in its time, so it takes no decisions for a while (TILT).
tilted = Der Sentinel von { $node } bemerkt einen Zeitsprung und entscheidet eine Weile nichts (TILT).

# started-empty = { $node } still acts as a primary, although its disk had no keys.
started-empty = { $node } tritt weiter als Primary auf, obwohl seine Festplatte keine Schlüssel enthielt.

# started-saved = { $node } still acts as a primary, with the keys that it last saved.
started-saved = { $node } tritt weiter als Primary auf, mit den zuletzt gespeicherten Schlüsseln.

# promoted = { $node } is promoted to primary, with whatever data it has received.
promoted = { $node } wird zum Primary befördert, mit den Daten, die es gerade hat.

# demoted = { $node } is told to stop being a primary, and becomes a replica of { $primary }.
demoted = { $node } soll kein Primary mehr sein und wird ein Replikat von { $primary }.

# continues = { $node } now replicates { $primary }, and needs only the writes that it has missed.
continues = { $node } repliziert jetzt { $primary } und braucht nur die verpassten Writes.

# needs-all = { $node } cannot continue from where { $replica } left off, so it prepares a copy of all its data.
needs-all = { $node } kann nicht dort fortfahren, wo { $replica } steht, und bereitet eine Kopie aller Daten vor.

# replaced = { $node } discards all of its own data, and loads the copy from { $primary }.
replaced = { $node } verwirft alle eigenen Daten und lädt die Kopie von { $primary }.

# is-primary = { $node } is now the primary.
is-primary = { $node } ist jetzt Primary.

# gap = It took { $time } until the sentinels had a working primary again.
gap = Es dauerte { $time }, bis die Sentinels wieder einen arbeitenden Primary hatten.

# still-primary = { $node } is still the primary, and reaches { $count } of the { $of } other servers.
still-primary = { $node } ist weiter Primary und erreicht { $count } der { $of } anderen Server.

# alone = { $node } carries on as a primary without any replica, because Redis needs no majority for a write.
alone = { $node } bleibt auch ohne Replikat Primary, denn Redis braucht zum Schreiben keine Mehrheit.

# no-primary = No primary is running, and the sentinels lack the majority that they need to promote one.
no-primary = Es läuft kein Primary, und den Sentinels fehlt die Mehrheit, um einen zu ernennen.

# rival = { $node } still regards itself as a primary, too.
rival = Auch { $node } hält sich noch für einen Primary.

# copied = { CAPITAL($entry) } is on { $count } of { $of } servers, but Redis acknowledged it without waiting for a replica.
copied = { CAPITAL($entry) } liegt auf { $count } von { $of } Servern, wurde aber bestätigt, ohne auf ein Replikat zu warten.

# survived = { CAPITAL($entry) } survived, because its copy had reached { $node } in time.
survived = { CAPITAL($entry) } hat überlebt, weil die Kopie { $node } rechtzeitig erreicht hatte.

# endangered = { CAPITAL($entry) } was acknowledged, but is undecided: it is only on { $nodes }, and will be lost if a primary without it prevails.
endangered = { CAPITAL($entry) } wurde bestätigt, ist aber offen: Es liegt nur auf { $nodes } und geht verloren, wenn sich ein Primary ohne es durchsetzt.

# in-transit = { CAPITAL($entry) } was acknowledged, but is undecided: no server has it, although a copy may still arrive.
in-transit = { CAPITAL($entry) } wurde bestätigt, ist aber offen: Kein Server hat es, doch eine Kopie kann noch ankommen.

# lost = { CAPITAL($entry) } is lost, although Redis had told its client that the write succeeded.
lost = { CAPITAL($entry) } ist verloren, obwohl Redis dem Client den Erfolg gemeldet hatte.

# side = { $count } of { $of } sentinels
side = { $count } von { $of } Sentinels

# caught-up = { $nodes } has caught up with the primary
caught-up = { $nodes } hat zum Primary aufgeschlossen

# why-lost = By default, Redis waits neither for its replicas nor for its disk before it answers.
why-lost = Standardmäßig wartet Redis vor der Antwort weder auf Replikate noch auf die Festplatte.
