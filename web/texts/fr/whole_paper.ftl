# outside = non-member
outside = non-membre

# votes-for = Votes for { $node }:
votes-for = Voix pour { $node } :

# counts-entry = { $node }, entry { $index }:
counts-entry = { $node }, entrée { $index } :

# configuration-entry = configuration
configuration-entry = configuration

# snapshot-of-term = snapshot · term { $term }
snapshot-of-term = snapshot · mandat { $term }

# saved = snapshot, log not yet shortened
saved = snapshot, journal non raccourci

# saved-hint = A snapshot up to index { $index } is saved, but the log has not been shortened yet.
saved-hint = Un snapshot jusqu’à l’index { $index } est enregistré, mais le journal n’est pas encore raccourci.

# snapshot-reply = InstallSnapshot reply
snapshot-reply = Réponse InstallSnapshot

# joint-entry = the joint configuration
joint-entry = la configuration conjointe

# new-entry = the new configuration
new-entry = la nouvelle configuration

# menu-snapshot = Take a snapshot
menu-snapshot = Prendre un snapshot

# menu-crash = Crash in next snapshot
menu-crash = Panne au prochain snapshot

# menu-add = Add as a member
menu-add = Ajouter aux membres

# menu-remove = Remove as a member
menu-remove = Retirer des membres

# menu-members = Change the members…
menu-members = Changer les membres…

# read-mode-hint = whether reads go through the log, or the leader answers them without it
read-mode-hint = si les lectures passent par le journal, ou si le leader y répond sans lui

# first-members = The initial configuration consists of { $members }.
first-members = La configuration initiale comprend { $members }.

# reconfigure = { $node } is asked to change the members to { $members }.
reconfigure = { $node } est invité à remplacer les membres par { $members }.

# add = { $node } is asked to add { $member } to the members.
add = { $node } est invité à ajouter { $member } aux membres.

# remove = { $node } is asked to remove { $member } from the members.
remove = { $node } est invité à retirer { $member } des membres.

# snapshot = { $node } is asked to take a snapshot.
snapshot = { $node } est invité à prendre un snapshot.

# will-crash = { $node } will crash between the two disk writes of its next snapshot.
will-crash = { $node } tombera en panne entre les deux écritures de son prochain snapshot.

# set-timeout = { $node } is given a new election timeout.
set-timeout = { $node } reçoit un nouveau délai d’élection.

# set-heartbeat = Leaders are given a new heartbeat interval.
set-heartbeat = Les leaders reçoivent un nouvel intervalle de heartbeat.

# set-snapshots = From now on, a node takes a snapshot whenever lastApplied has advanced by { $count }.
set-snapshots = Désormais, un nœud prend un snapshot dès que lastApplied a avancé de { $count }.

# set-no-snapshots = From now on, a node takes a snapshot only when it is told to.
set-no-snapshots = Désormais, un nœud prend un snapshot seulement sur demande.

# set-read-index = From now on, the leader answers reads without the log.
set-read-index = Désormais, le leader répond aux lectures sans le journal.

# set-read-log = From now on, reads go through the log.
set-read-log = Désormais, les lectures passent par le journal.

# uses = { $node } now uses the configuration of { $new }.
uses = { $node } utilise maintenant la configuration formée de { $new }.

# uses-joint = { $node } now needs both a majority of { $old } and a majority of { $new }.
uses-joint = { $node } a maintenant besoin d’une majorité parmi { $old }, et d’une autre parmi { $new }.

# switches = { $node } appends the configuration { $members } and uses it at once.
switches = { $node } ajoute la configuration { $members } et l’utilise aussitôt.

# completes = The joint configuration is committed, so { $node } appends the new configuration { $members }.
completes = La configuration conjointe est validée, donc { $node } ajoute la nouvelle configuration { $members }.

# resigns = { $node } steps down because the new configuration, which leaves it out, is committed.
resigns = { $node } se démet, car la nouvelle configuration, qui l’exclut, est validée.

# stores-uncounted = { $node } has stored the entries up to index { $index }, but does not count itself because it is no longer a member.
stores-uncounted = { $node } a enregistré les entrées jusqu’à l’index { $index }, mais ne se compte pas, car il n’est plus membre.

# interrupted = { $node } saves a snapshot up to index { $index }, but crashes before it can shorten its log.
interrupted = { $node } enregistre un snapshot jusqu’à l’index { $index }, mais tombe en panne avant de raccourcir son journal.

# starts = { $node } starts from its snapshot up to index { $index }.
starts = { $node } démarre à partir de son snapshot jusqu’à l’index { $index }.

# recovers = { $node } starts from its snapshot up to index { $index }, and only now shortens its log.
recovers = { $node } démarre à partir de son snapshot jusqu’à l’index { $index }, et raccourcit enfin son journal.

# ignores = { $node } ignores the snapshot because it has already committed the entries up to index { $index }.
ignores = { $node } ignore le snapshot, car il a déjà validé les entrées jusqu’à l’index { $index }.

# keeps = { $node } has the snapshot's last entry, { $index } from *term { $term }*, so it discards its log only up to there.
keeps = { $node } a la dernière entrée du snapshot, l’entrée { $index } du *mandat { $term }*, et ne supprime donc son journal que jusque-là.

# contradicts-snapshot = { $node } rejects the AppendEntries because it contradicts the snapshot's last entry.
contradicts-snapshot = { $node } rejette l’AppendEntries, car il contredit la dernière entrée du snapshot.

# title-query = { $node } receives a query
title-query = { $node } reçoit une requête

# awaits-commit = { $node } cannot answer the query until it has committed an entry from its own term.
awaits-commit = { $node } ne peut pas répondre à la requête avant d’avoir validé une entrée de son mandat.

# awaits-majority = { $node } cannot answer the query until a majority has confirmed it as the leader.
awaits-majority = { $node } ne peut pas répondre à la requête avant qu’une majorité l’ait confirmé comme leader.

# answers-query = { $node } answers the query, because it has committed in its own term and a majority has confirmed it as the leader.
answers-query = { $node } répond à la requête, car il a validé une entrée de son mandat et une majorité l’a confirmé comme leader.
