# append-reply = AppendEntries reply
append-reply = Réponse AppendEntries

# vote-reply = RequestVote reply
vote-reply = Réponse RequestVote

# pre-vote-reply = PreVote reply
pre-vote-reply = Réponse PreVote

# heartbeat = Heartbeat
heartbeat = Heartbeat

# heartbeat-reply = Heartbeat reply
heartbeat-reply = Réponse au heartbeat

# read-index-reply = ReadIndex reply
read-index-reply = Réponse ReadIndex

# proposal = Proposal
proposal = Proposition

# no-entries = none
no-entries = aucune

# no-step = Step through the run to see which rule decides what a node does.
no-step = Avancez pas à pas dans l’exécution pour voir quelle règle décide de ce que fait un nœud.

# question-open = The deciding rule is hidden until the question has been answered.
question-open = La règle décisive reste masquée tant que la question est sans réponse.

# extension = extension
extension = extension

# crate-differs = Unlike the paper and etcd, in the raft crate
crate-differs = Contrairement à l’article et à etcd, dans la crate raft

# differs = { $system ->
#     [consul] Unlike the paper, in simulated Consul
#    *[other] Unlike the paper, in etcd
# }
differs = { $system ->
    [consul] À la différence de l’article, dans le Consul simulé
   *[other] À la différence de l’article, dans etcd
}

# broken = This rule is deliberately broken
broken = Cette règle est volontairement enfreinte

# still-uncommitted = Entry { $index } is on a majority but remains uncommitted, because it is from term { $term }, not from the current term { $current }.
still-uncommitted = L’entrée { $index } est sur une majorité, mais reste non validée, car elle date du mandat { $term } et non du mandat actuel { $current }.

# checked = Checked:
checked = Vérifiée :

# deciding = Deciding rule:
deciding = Règle décisive :

# not-checked = Not checked in this step:
not-checked = Non vérifiée à cette étape :

# title-receives = { $kind ->
#     [heartbeat] { $node } receives a heartbeat
#     [reply] { $node } receives a reply from { $from }
#     [proposal] { $node } receives a proposal
#    *[other] { $node } receives { $name }
# }
title-receives = { $kind ->
    [heartbeat] { $node } reçoit un heartbeat
    [reply] { $node } reçoit une réponse de { $from }
    [proposal] { $node } reçoit une proposition
   *[other] { $node } reçoit { $name }
}

# title-timeout = { $node }'s election timer expires
title-timeout = Le délai d’élection de { $node } expire

# title-quorum = { $node } checks for a majority
title-quorum = { $node } vérifie qu’il a une majorité

# title-synced = { $node } finishes a disk write
title-synced = { $node } termine une écriture sur disque

# title-proposal = { $node } has something to replicate
title-proposal = { $node } a quelque chose à répliquer

# title-down = { $node } goes down
title-down = { $node } tombe

# title-start = { $node } starts
title-start = { $node } démarre

# title-other = { $node } takes a step
title-other = { $node } effectue une étape

# title-as-sentence = { $title }.
title-as-sentence = { $title }.

# group-append = Receiving AppendEntries
group-append = Réception d’AppendEntries

# group-vote = Receiving RequestVote
group-vote = Réception de RequestVote

# group-nodes = All nodes
group-nodes = Tous les nœuds

# group-elections = Followers and candidates
group-elections = Suiveurs et candidats

# group-sending = Leaders: sending entries
group-sending = Leaders : envoi des entrées

# group-committing = Leaders: replies and commitment
group-committing = Leaders : réponses et validation

# group-snapshots = InstallSnapshot
group-snapshots = InstallSnapshot

# group-members = Joint consensus
group-members = Consensus conjoint

# source = Raft paper, Figure { $figure } and { $sections }
source = Article sur Raft, figure { $figure } et { $sections }

# append-term = Reject a request from an earlier term.
append-term = Rejeter une requête d’un mandat antérieur.

# append-term-short = Reject a request from an earlier term
append-term-short = Rejeter une requête d’un mandat antérieur

# committed-prefix = If prevLogIndex is below commitIndex, skip the request and acknowledge the committed entries.
committed-prefix = Si prevLogIndex est inférieur à commitIndex, ignorer la requête et acquitter les entrées validées.

# committed-prefix-short = Skip a request that starts too early
committed-prefix-short = Ignorer une requête qui commence trop tôt

# committed-prefix-plain = If a request starts before the last committed entry, skip it and acknowledge the committed entries.
committed-prefix-plain = Ignorer une requête qui commence parmi les entrées validées, et acquitter celles-ci.

# log-match = Reject the request unless the log has an entry at prevLogIndex whose term is prevLogTerm.
log-match = Rejeter la requête, sauf si le journal a, à prevLogIndex, une entrée dont le mandat est prevLogTerm.

# log-match-short = The logs must match at prevLogIndex
log-match-short = Les journaux doivent concorder à prevLogIndex

# log-match-plain = Accept entries only if the entry before them matches the leader's.
log-match-plain = N’accepter des entrées que si la précédente correspond à celle du leader.

# conflict = At the first entry whose term differs from the leader's, delete the rest of the log.
conflict = Supprimer la fin du journal à partir de la première entrée dont le mandat diffère de celui qu’elle a chez le leader.

# conflict-short = Delete from the first conflict on
conflict-short = Supprimer à partir du premier conflit

# append-new = Append the entries that are missing.
append-new = Ajouter les entrées manquantes.

# append-new-short = Append the entries that are missing
append-new-short = Ajouter les entrées manquantes

# follow-commit = Raise commitIndex to leaderCommit, but not beyond the last entry of this request.
follow-commit = Porter commitIndex à leaderCommit, sans dépasser la dernière entrée de cette requête.

# follow-commit-short = Follow the leader's commitIndex
follow-commit-short = Suivre le commitIndex du leader

# follow-commit-plain = Learn from the leader which entries are committed.
follow-commit-plain = Apprendre du leader lesquelles de ses entrées sont validées.

# take-heartbeat = Accept a heartbeat without a log check, and adopt its commit index if that is higher.
take-heartbeat = Accepter un heartbeat sans vérifier le journal, et adopter son index de commit s’il est plus élevé.

# take-heartbeat-short = Adopt a heartbeat's commit index
take-heartbeat-short = Adopter l’index de commit d’un heartbeat

# read-index = The raft crate, unlike etcd, commits up to the index in a ReadIndex reply if the log has that entry with the leader's term.
read-index = La crate raft, contrairement à etcd, valide jusqu’à l’index d’une réponse à ReadIndex si le journal contient cette entrée avec le mandat du leader.

# read-index-short = The raft crate commits up to a read index
read-index-short = La crate raft valide jusqu’au ReadIndex

# lease = Ignore candidates for a while after hearing from the leader.
lease = Ignorer les candidats un moment après un message du leader.

# lease-short = Ignore candidates while there is a leader
lease-short = Ignorer les candidats s’il y a un leader

# vote-term = Refuse a candidate from an earlier term.
vote-term = Refuser un candidat d’un mandat antérieur.

# vote-term-short = Refuse a candidate from an earlier term
vote-term-short = Refuser un candidat d’un mandat antérieur

# later-pre-vote = Judge a PreVote for a later term by the logs alone, and keep currentTerm and votedFor.
later-pre-vote = Juger un PreVote pour un mandat ultérieur d’après les seuls journaux, et conserver currentTerm et votedFor.

# later-pre-vote-short = A PreVote changes neither term nor vote
later-pre-vote-short = Un PreVote ne change ni mandat ni vote

# later-pre-vote-plain = Judge a PreVote for a later term by the logs alone, and change neither term nor vote.
later-pre-vote-plain = Juger un PreVote pour un mandat ultérieur sur les seuls journaux, sans changer de mandat ni de vote.

# one-vote = Vote for at most one candidate in a term.
one-vote = Voter pour au plus un candidat par mandat.

# one-vote-short = Vote only once in a term
one-vote-short = Ne voter qu’une fois par mandat

# known-leader = Refuse a candidate if this term already has a known leader.
known-leader = Refuser un candidat si ce mandat a déjà un leader connu.

# known-leader-short = Refuse if the term has a leader
known-leader-short = Refuser si le mandat a un leader

# up-to-date = Vote only if the candidate's log is at least as up to date: compare the last terms, and then the lengths.
up-to-date = Ne voter que si le journal du candidat est au moins aussi à jour : comparer les derniers mandats, puis les longueurs.

# up-to-date-short = The candidate's log must be up to date
up-to-date-short = Le journal du candidat doit être à jour

# newer-term = When any message carries a later term, adopt that term, clear votedFor and become a follower.
newer-term = Dès qu’un message porte un mandat ultérieur, adopter ce mandat, effacer votedFor et devenir suiveur.

# newer-term-short = Adopt a later term and follow
newer-term-short = Adopter un mandat ultérieur et suivre

# newer-term-plain = When a message carries a later term, adopt that term and become a follower.
newer-term-plain = Quand un message porte un mandat ultérieur, l’adopter et devenir suiveur.

# outdated = Ignore a reply or notice that later events have made obsolete.
outdated = Ignorer une réponse ou un avis que des événements ultérieurs ont rendus caducs.

# outdated-short = Ignore an obsolete message
outdated-short = Ignorer un message caduc

# apply = Apply committed entries to the state machine in order, until lastApplied reaches commitIndex.
apply = Appliquer dans l’ordre les entrées validées à la machine à états, jusqu’à ce que lastApplied atteigne commitIndex.

# apply-short = Apply committed entries in order
apply-short = Appliquer les entrées validées dans l’ordre

# apply-plain = Apply committed entries to the catalog in log order.
apply-plain = Appliquer les entrées validées au catalogue dans l’ordre du journal.

# persist = Write currentTerm, votedFor and the log to disk before replying, so that they survive a crash.
persist = Écrire currentTerm, votedFor et le journal sur disque avant de répondre, afin qu’ils survivent à une panne.

# persist-short = Term, vote and log survive a crash
persist-short = Mandat, vote et journal survivent aux pannes

# persist-plain = Write the term, the vote and the log to disk before replying, so that they survive a crash.
persist-plain = Écrire le mandat, le vote et le journal sur disque avant de répondre, pour qu’ils survivent à une panne.

# start = Start as a follower with what is on disk. Unless they were saved too, commitIndex and lastApplied begin again at 0.
start = Démarrer comme suiveur avec ce qui est sur disque. Sauf s’ils ont aussi été enregistrés, commitIndex et lastApplied repartent de 0.

# start-short = Start as a follower, from disk
start-short = Démarrer comme suiveur, depuis le disque

# start-plain = Start as a follower that knows only what is on its disk.
start-plain = Démarrer en suiveur qui ne sait que ce que contient son disque.

# timeout = A follower only answers requests. If a whole election timeout passes in which it neither hears from its leader nor grants a vote, it becomes a candidate.
timeout = Un suiveur ne fait que répondre aux requêtes. Si tout un délai d’élection s’écoule sans qu’il entende son leader ni accorde un vote, il devient candidat.

# timeout-short = Stand for election after a timeout
timeout-short = Se porter candidat après un timeout

# retry = A candidate whose election times out starts another one.
retry = Un candidat dont l’élection n’aboutit pas dans le délai en lance une autre.

# retry-short = Try again after a timeout
retry-short = Réessayer après un timeout

# transfer = When the leader hands over with TimeoutNow, start an election at once.
transfer = Quand le leader passe la main par TimeoutNow, lancer aussitôt une élection.

# transfer-short = Hand over with TimeoutNow
transfer-short = Passer la main par TimeoutNow

# ask-first = Before starting an election, ask with PreVote whether a majority would vote for this node.
ask-first = Avant de lancer une élection, demander par PreVote si une majorité voterait pour ce nœud.

# ask-first-short = Ask with PreVote before an election
ask-first-short = Sonder par PreVote avant une élection

# campaign = To start an election, increment currentTerm, vote for yourself, restart the timer and send RequestVote to all other voters.
campaign = Pour lancer une élection, incrémenter currentTerm, voter pour soi, relancer le minuteur et envoyer RequestVote à tous les autres votants.

# campaign-short = Start a new term and vote for yourself
campaign-short = Ouvrir un mandat et voter pour soi

# campaign-plain = To start an election, begin a new term, vote for yourself and ask the other voters for their votes.
campaign-plain = Pour lancer une élection, commencer un nouveau mandat, voter pour soi et solliciter les autres votants.

# count-votes = A candidate becomes leader once a majority has voted for it.
count-votes = Un candidat devient leader dès qu’une majorité a voté pour lui.

# count-votes-short = A majority of votes elects a leader
count-votes-short = Une majorité de voix élit un leader

# defeat = A candidate gives up once refusals have made a majority impossible.
defeat = Un candidat renonce dès que les refus rendent une majorité impossible.

# defeat-short = Give up when a majority is impossible
defeat-short = Renoncer si la majorité est impossible

# concede = A candidate that hears from the leader of its term becomes a follower.
concede = Un candidat qui entend le leader de son mandat devient suiveur.

# concede-short = Follow the leader of this term
concede-short = Suivre le leader de ce mandat

# take-office = On election, set each nextIndex just past the log and each matchIndex to 0. Send heartbeats at once, and whenever there is nothing else to send.
take-office = Une fois élu, placer chaque nextIndex juste après la fin du journal et chaque matchIndex à 0. Envoyer des heartbeats aussitôt, puis dès qu’il n’y a rien d’autre à envoyer.

# take-office-short = A new leader resets what it knows
take-office-short = Un nouveau leader réinitialise son suivi

# take-office-plain = A new leader contacts every follower at once, and finds out how much of its log each one has.
take-office-plain = Un nouveau leader contacte aussitôt chaque suiveur pour savoir quelle part de son journal il possède.

# propose = Append a client's command to the log, and respond only after applying it.
propose = Ajouter la commande d’un client au journal, et ne répondre qu’après l’avoir appliquée.

# propose-short = Append a command to the log
propose-short = Ajouter une commande au journal

# send = If the log reaches a follower's nextIndex, send the entries from there on.
send = Si le journal atteint le nextIndex d’un suiveur, envoyer les entrées à partir de là.

# send-short = Send the entries from nextIndex on
send-short = Envoyer les entrées à partir de nextIndex

# send-plain = Send each follower the entries that it seems to lack.
send-plain = Envoyer à chaque suiveur les entrées qui semblent lui manquer.

# probe-again = If messages to a follower may have been lost, find out again where its log matches.
probe-again = Si des messages destinés à un suiveur ont pu se perdre, rechercher de nouveau où son journal concorde.

# probe-again-short = Probe again after a possible loss
probe-again-short = Sonder de nouveau après une perte possible

# check-quorum = Step down if a majority has not been in contact recently.
check-quorum = Se démettre faute de contact récent avec une majorité.

# check-quorum-short = Step down without a majority in contact
check-quorum-short = Se démettre sans contact avec une majorité

# acknowledged = When a follower accepts entries, advance its matchIndex and nextIndex accordingly.
acknowledged = Quand un suiveur accepte des entrées, avancer d’autant son matchIndex et son nextIndex.

# acknowledged-short = Record what a follower has stored
acknowledged-short = Noter ce qu’un suiveur a stocké

# acknowledged-plain = When a follower acknowledges entries, remember that it has stored them.
acknowledged-plain = Quand un suiveur acquitte des entrées, retenir qu’il les a enregistrées.

# back-up = When a follower rejects a request because the logs differ, lower its nextIndex and try again.
back-up = Quand un suiveur rejette une requête parce que les journaux diffèrent, abaisser son nextIndex et réessayer.

# back-up-short = After a rejection, lower nextIndex
back-up-short = Après un rejet, abaisser nextIndex

# back-up-plain = If a follower's log does not match, try again from an earlier entry.
back-up-plain = Si le journal d’un suiveur diffère, réessayer depuis une entrée antérieure.

# majority = Find the highest index N that matchIndex shows on a majority. Continue only if N is above commitIndex.
majority = Trouver le plus grand index N présent sur une majorité d’après matchIndex. Ne continuer que si N dépasse commitIndex.

# majority-short = A commit needs a majority
majority-short = Une validation exige une majorité

# majority-plain = A leader counts the nodes that have acknowledged an entry, and needs a majority to commit it.
majority-plain = Un leader compte les nœuds qui ont acquitté une entrée, et il lui faut une majorité pour la valider.

# own-term = Commit entry N once a majority has acknowledged it, but only if it is from the current term. Earlier entries are committed with it.
own-term = Valider l’entrée N dès qu’une majorité l’a acquittée, mais seulement si elle date du mandat actuel. Les entrées précédentes sont validées avec elle.

# own-term-short = Count replicas only for the current term
own-term-short = Ne compter que les réplicas du mandat actuel

# own-term-plain = Once a majority has acknowledged an entry of the current term, commit it with all entries before it.
own-term-plain = Dès qu’une majorité a acquitté une entrée du mandat actuel, la valider avec toutes les précédentes.

# compact = From time to time, save a snapshot of the state machine, and discard log entries that it covers.
compact = De temps à autre, enregistrer un snapshot de la machine à états et purger des entrées du journal qu’il couvre.

# compact-short = Replace old entries by a snapshot
compact-short = Un snapshot remplace les anciennes entrées

# send-snapshot = If the entries that a follower needs have been compacted, send it the snapshot, in chunks.
send-snapshot = Si les entrées dont un suiveur a besoin ont été compactées, lui envoyer le snapshot, par morceaux.

# send-snapshot-short = Send a snapshot for compacted entries
send-snapshot-short = Entrées compactées : envoyer un snapshot

# snapshot-term = Reject a snapshot from an earlier term.
snapshot-term = Rejeter un snapshot d’un mandat antérieur.

# snapshot-term-short = Reject a snapshot from an earlier term
snapshot-term-short = Rejeter un snapshot d’un mandat antérieur

# old-snapshot = Ignore a snapshot that ends before commitIndex.
old-snapshot = Ignorer un snapshot qui se termine avant commitIndex.

# old-snapshot-short = Ignore a snapshot that is too old
old-snapshot-short = Ignorer un snapshot trop ancien

# old-snapshot-plain = Ignore a snapshot that ends before the last committed entry.
old-snapshot-plain = Ignorer un snapshot qui se termine avant la dernière entrée validée.

# keep-log = If the log has the snapshot's last entry, with the same term, keep the entries after it.
keep-log = Si le journal contient la dernière entrée du snapshot, avec le même mandat, garder les entrées qui la suivent.

# keep-log-short = Keep a log that matches the snapshot
keep-log-short = Garder un journal conforme au snapshot

# install = Otherwise, discard the whole log, and take the state machine and the configuration from the snapshot.
install = Sinon, supprimer tout le journal, et reprendre du snapshot la machine à états et la configuration.

# install-short = Replace log and state by the snapshot
install-short = Remplacer journal et état par le snapshot

# enter-joint = To change the members, the leader first replicates a joint configuration with both the old and the new voters. A node uses a configuration as soon as it is in its log.
enter-joint = Pour changer les membres, le leader réplique d’abord une configuration conjointe, qui réunit anciens et nouveaux votants. Un nœud utilise une configuration dès qu’elle est dans son journal.

# enter-joint-short = Change members through joint consensus
enter-joint-short = Changer de membres par consensus conjoint

# both-majorities = Under a joint configuration, each election and commit needs a majority of the old voters and a majority of the new ones.
both-majorities = En configuration conjointe, chaque élection et chaque validation exigent une majorité des anciens votants et une majorité des nouveaux.

# both-majorities-short = Both configurations need a majority
both-majorities-short = Une majorité dans chaque configuration

# leave-joint = Once the joint configuration is committed, the leader replicates the new configuration alone.
leave-joint = Une fois la configuration conjointe validée, le leader réplique la nouvelle configuration seule.

# leave-joint-short = Then switch to the new configuration
leave-joint-short = Passer ensuite à la nouvelle configuration

# single-change = A change of at most one voter needs no joint configuration, because the old and new majorities always overlap.
single-change = Un changement d’au plus un votant se passe de configuration conjointe, car l’ancienne et la nouvelle majorité se recoupent toujours.

# single-change-short = One voter can change in a single step
single-change-short = Pour un seul votant, une étape suffit

# removed = Once the new configuration is committed, nodes outside it can shut down, and a leader outside it steps down.
removed = Une fois la nouvelle configuration validée, les nœuds qui n’en font pas partie peuvent s’arrêter, et un leader qui n’en fait pas partie se démet.

# removed-short = A removed node withdraws
removed-short = Un nœud retiré se met à l’écart

# members-only = Ignore a reply from a node outside the configuration, and a snapshot whose configuration lacks this node.
members-only = Ignorer la réponse d’un nœud hors de la configuration, ainsi qu’un snapshot dont la configuration n’inclut pas ce nœud-ci.

# members-only-short = Only members take part
members-only-short = Seuls les membres participent

# note-no-reply = A request from an earlier term gets no reply, so its sender does not learn the later term from it.
note-no-reply = Une requête d’un mandat antérieur reste sans réponse, si bien que son expéditeur n’apprend pas ainsi le mandat ultérieur.

# note-bare-reply = The reply is not marked as a rejection. It only carries the later term, which makes the old leader step down.
note-bare-reply = La réponse n’est pas marquée comme un rejet. Elle porte seulement le mandat ultérieur, ce qui amène l’ancien leader à se démettre.

# note-committed-prefix = The paper would check the log here and append any new entries. The leader will send those again.
note-committed-prefix = Dans l’article, on vérifierait ici le journal et on ajouterait les éventuelles nouvelles entrées. Le leader les renverra.

# note-hint = The rejection carries a hint: the logs cannot match beyond index { $index }.
note-hint = Le rejet porte une indication : les journaux ne peuvent pas concorder au-delà de l’index { $index }.

# note-heartbeat = A heartbeat is not an empty AppendEntries. It has no prevLogIndex, so the leader caps the commit index in it at the follower's matchIndex.
note-heartbeat = Un heartbeat n’est pas un AppendEntries vide. Comme il n’a pas de prevLogIndex, le leader y plafonne l’index de commit au matchIndex du suiveur.

# note-lease = A node that has recently heard from its leader neither replies nor adopts the later term.
note-lease = Un nœud qui a entendu son leader récemment ne répond pas et n’adopte pas le mandat ultérieur.

# note-pre-vote = PreVote is a trial election, which keeps a node that cannot win from raising everyone's term.
note-pre-vote = PreVote est une élection à blanc, qui empêche un nœud incapable de gagner de faire monter le mandat de tous.

# note-known-leader = Figure 2 would allow this vote, because votedFor is still empty.
note-known-leader = La figure 2 autoriserait ce vote, car votedFor est encore vide.

# note-timer-reset = Adopting the later term restarts the election timer, even though the vote is refused.
note-timer-reset = Adopter le mandat ultérieur relance le minuteur d’élection, bien que le vote soit refusé.

# note-commit-by-vote = In this run, votes and vote requests also carry a commit index, which this node adopts.
note-commit-by-vote = Dans cette exécution, les votes et les demandes de vote portent aussi un index de commit, que ce nœud adopte.

# note-defeat = In the paper, a candidate ignores refusals and waits for its timer.
note-defeat = Dans l’article, un candidat ignore les refus et attend son minuteur.

# note-no-op = A new leader appends a no-op entry at once, so that it can commit the entries of earlier terms.
note-no-op = Un nouveau leader ajoute aussitôt une entrée no-op, afin de pouvoir valider les entrées des mandats antérieurs.

# note-pipelining = The leader advances nextIndex as soon as it sends entries, without waiting for the reply.
note-pipelining = Le leader avance nextIndex dès qu’il envoie des entrées, sans attendre la réponse.

# note-skip = Figure 2 lowers nextIndex by one. Here the follower's hint, index { $index } with term { $term }, lets the leader skip all entries that cannot match.
note-skip = La figure 2 abaisse nextIndex de un. Ici, l’indication du suiveur, l’index { $index } avec le mandat { $term }, permet au leader de sauter toutes les entrées qui ne peuvent pas concorder.

# note-fall-back = nextIndex had run ahead of the replies, so it falls back to matchIndex + 1 rather than by one.
note-fall-back = nextIndex avait pris de l’avance sur les réponses : il revient donc à matchIndex + 1 au lieu de reculer de un.

# note-resend = The leader does not retry on a timer. It sends again when a heartbeat reply comes from a follower that is behind.
note-resend = Le leader ne réessaie pas sur minuteur. Il renvoie les entrées quand un suiveur en retard répond à un heartbeat.

# note-own-disk = The leader writes to its disk while it replicates, and counts its own replica only when that write has finished.
note-own-disk = Le leader écrit sur son disque pendant qu’il réplique, et ne compte son propre réplica qu’une fois cette écriture terminée.

# note-check-quorum = In the paper, a leader keeps its role until it sees a later term.
note-check-quorum = Dans l’article, un leader garde son rôle jusqu’à ce qu’il voie un mandat ultérieur.

# note-kept-commit = The node also keeps a commit index on disk, so it does not begin again at 0.
note-kept-commit = Le nœud garde aussi un index de commit sur disque, et ne repart donc pas de 0.

# note-whole-snapshot = The snapshot travels as a single message, not in chunks.
note-whole-snapshot = Le snapshot voyage en un seul message, et non par morceaux.

# note-kept-log = The node also keeps the entries that the snapshot covers, and only treats them as committed.
note-kept-log = Le nœud garde aussi les entrées que couvre le snapshot, et se contente de les tenir pour validées.

# note-when-applied = A configuration takes effect when the node applies it, not when it appends it.
note-when-applied = Une configuration prend effet quand le nœud l’applique, et non quand il l’ajoute.

# note-unapplied-change = A node does not stand for election while a committed configuration change is waiting to be applied.
note-unapplied-change = Un nœud ne se porte pas candidat tant qu’un changement de configuration validé attend d’être appliqué.

# broken-vote = This node forgets its vote when it restarts, so it can vote twice in one term.
broken-vote = Ce nœud oublie son vote au redémarrage, et peut donc voter deux fois dans un même mandat.

# broken-unsynced = This node acknowledges entries before they are on its disk.
broken-unsynced = Ce nœud acquitte les entrées avant qu’elles soient sur son disque.

# broken-early = This leader responds to writes before they are committed.
broken-early = Ce leader répond aux écritures avant qu’elles soient validées.

# broken-counting = This leader commits any entry that a majority has, whatever its term.
broken-counting = Ce leader valide toute entrée que détient une majorité, quel qu’en soit le mandat.

# broken-at-once = This node changes several voters at once, without a joint configuration.
broken-at-once = Ce nœud change plusieurs votants à la fois, sans configuration conjointe.

# broken-twice = This node may apply an entry a second time after a restart.
broken-twice = Ce nœud peut appliquer une entrée une seconde fois après un redémarrage.

# entries = { $count ->
#     [1] entry { $first }
#     [2] entries { $first } and { $last }
#    *[other] entries { $first } to { $last }
# }
entries = { $count ->
    [1] l’entrée { $first }
    [2] les entrées { $first } et { $last }
   *[other] les entrées { $first } à { $last }
}

# entries-with-values = { $entries } ({ $values })
entries-with-values = { $entries } ({ $values })

# the-message = { $kind ->
#     [heartbeat] the heartbeat
#     [reply] the reply
#     [proposal] the proposal
#    *[other] the { $name }
# }
the-message = { $kind ->
    [heartbeat] le heartbeat
    [reply] la réponse
    [proposal] la proposition
   *[other] le message { $name }
}

# rejects-old-term = { $node } rejects { $message } because { $from }'s *term { $term }* is earlier than its own *term { $current }*.
rejects-old-term = { $node } rejette { $message }, car le *mandat { $term }* de { $from } est antérieur à son propre *mandat { $current }*.

# ignores-old-term = { $node } ignores { $message } because { $from }'s *term { $term }* is earlier than its own *term { $current }*.
ignores-old-term = { $node } ignore { $message }, car le *mandat { $term }* de { $from } est antérieur à son propre *mandat { $current }*.

# ignores-stranger = { $node } ignores the reply because { $from } is not in its configuration.
ignores-stranger = { $node } ignore la réponse, car { $from } n’est pas dans sa configuration.

# does-not-act = { $node } receives { $message } from { $from }, but does not act on it.
does-not-act = { $node } reçoit { $message } de { $from }, mais n’y donne pas suite.

# steps-down = { $node } steps down because { $from }'s *term { $term }* is later than its own *term { $current }*.
steps-down = { $node } se démet, car le *mandat { $term }* de { $from } est postérieur à son propre *mandat { $current }*.

# adopts-term = { $node } moves from *term { $current }* to *term { $term }*, which it learns from { $from }.
adopts-term = { $node } passe du *mandat { $current }* au *mandat { $term }*, qu’il apprend de { $from }.

# skips-committed = { $node } skips the AppendEntries because prevLogIndex { $index } is below its commitIndex { $commit }.
skips-committed = { $node } ignore l’AppendEntries, car prevLogIndex { $index } est inférieur à son commitIndex { $commit }.

# rejects-missing = { $node } rejects the AppendEntries because it has no entry { $index }: its log ends at index { $last }.
rejects-missing = { $node } rejette l’AppendEntries, car il n’a pas d’entrée { $index } : son journal s’arrête à l’index { $last }.

# rejects-mismatch = { $node } rejects the AppendEntries because its entry { $index } is from *term { $own }*, not *term { $term }*.
rejects-mismatch = { $node } rejette l’AppendEntries, car son entrée { $index } date du *mandat { $own }*, et non du *mandat { $term }*.

# rejects-compacted = { $node } rejects the AppendEntries because its snapshot ends with an entry { $index } that is not from *term { $term }*.
rejects-compacted = { $node } rejette l’AppendEntries, car son snapshot finit par une entrée { $index } qui n’est pas du *mandat { $term }*.

# truncates = { $node } deletes { $entries } because its entry { $index } is from *term { $own }*, but { $from }'s is from *term { $term }*.
truncates = { $node } supprime { $entries }, car son entrée { $index } date du *mandat { $own }*, et celle de { $from } du *mandat { $term }*.

# appends = { $node } appends { $entries } because its log matches { $from }'s up to index { $index }.
appends = { $node } ajoute { $entries }, car son journal concorde avec celui de { $from } jusqu’à l’index { $index }.

# has-entries = { $node } already has { $entries }, so it accepts the AppendEntries without changing its log.
has-entries = { $node } a déjà { $entries } et accepte donc l’AppendEntries sans modifier son journal.

# accepts-empty = { $node } accepts the empty AppendEntries because its log matches { $from }'s up to index { $index }.
accepts-empty = { $node } accepte l’AppendEntries vide, car son journal concorde avec celui de { $from } jusqu’à l’index { $index }.

# learns-commit = { $node } learns from { $from } that it can commit { $entries }.
learns-commit = { $node } apprend de { $from } qu’il peut valider { $entries }.

# follows = { $node } hears from { $from } and follows it as the leader of *term { $term }*.
follows = { $node } entend { $from } et le suit comme leader du *mandat { $term }*.

# ignores-candidate = { $node } ignores { $from }'s { $name } because it still regards { $leader } as its leader.
ignores-candidate = { $node } ignore le { $name } de { $from }, car il tient toujours { $leader } pour son leader.

# ignores-as-leader = { $node } ignores { $from }'s { $name } because it still regards itself as the leader.
ignores-as-leader = { $node } ignore le { $name } de { $from }, car il se considère toujours comme le leader.

# grants = { $pre ->
#     [yes] { $node } would vote for { $from } in *term { $term }* because { $from }'s log is at least as up to date as its own.
#    *[no] { $node } votes for { $from } in *term { $term }* because { $from }'s log is at least as up to date as its own.
# }
grants = { $pre ->
    [yes] { $node } voterait pour { $from } au *mandat { $term }*, car le journal de { $from } est au moins aussi à jour que le sien.
   *[no] { $node } vote pour { $from } au *mandat { $term }*, car le journal de { $from } est au moins aussi à jour que le sien.
}

# refuses = { $pre ->
#     [yes] { $node } refuses { $from } a pre-vote
#    *[no] { $node } refuses { $from } its vote
# }
refuses = { $pre ->
    [yes] { $node } refuse le PreVote de { $from }
   *[no] { $node } refuse sa voix à { $from }
}

# refuses-voted = { $own ->
#     [yes] { $refuses } because it has already voted for itself in *term { $term }*.
#    *[no] { $refuses } because it has already voted for { $vote } in *term { $term }*.
# }
refuses-voted = { $own ->
    [yes] { $refuses }, car il a déjà voté pour lui-même au *mandat { $term }*.
   *[no] { $refuses }, car il a déjà voté pour { $vote } au *mandat { $term }*.
}

# refuses-led = { $refuses } because { $leader } already leads *term { $term }*.
refuses-led = { $refuses }, car { $leader } est déjà leader du *mandat { $term }*.

# refuses-last-term = { $refuses } because its own log ends in *term { $own }*, and { $from }'s only in *term { $term }*.
refuses-last-term = { $refuses }, car son journal finit au *mandat { $own }*, et celui de { $from } seulement au *mandat { $term }*.

# refuses-shorter = { $refuses } because both logs end in *term { $term }*, but its own is longer: { $own } entries against { $index }.
refuses-shorter = { $refuses } : les deux journaux finissent au *mandat { $term }*, mais le sien est plus long ({ $own } entrées contre { $index }).

# refuses-snapshot = { $refuses } because its own snapshot is more up to date than { $from }'s log.
refuses-snapshot = { $refuses }, car son propre snapshot est plus à jour que le journal de { $from }.

# refuses-old-term = { $node } refuses { $from } a pre-vote for *term { $term }* because it is already in *term { $current }*.
refuses-old-term = { $node } refuse le PreVote de { $from } pour le *mandat { $term }*, car il est déjà au *mandat { $current }*.

# asks-first = { $node } asks the other voters whether they would elect it in *term { $term }*.
asks-first = { $node } demande aux autres votants s’ils l’éliraient au *mandat { $term }*.

# times-out-and-asks = { $node } times out and asks the other voters whether they would elect it in *term { $term }*.
times-out-and-asks = Son délai expiré, { $node } demande aux autres votants s’ils l’éliraient au *mandat { $term }*.

# campaigns = { $node } starts an election for *term { $term }* and votes for itself.
campaigns = { $node } lance une élection pour le *mandat { $term }* et vote pour lui-même.

# times-out = { $node } times out, so it starts an election for *term { $term }* and votes for itself.
times-out = Son délai expiré, { $node } lance une élection pour le *mandat { $term }* et vote pour lui-même.

# takes-over = { $from } hands over its leadership, so { $node } starts an election for *term { $term }* at once.
takes-over = Comme { $from } passe la main, { $node } lance aussitôt une élection pour le *mandat { $term }*.

# cannot-campaign = { $node } times out, but it must apply a configuration change before it can start an election.
cannot-campaign = Le délai de { $node } expire, mais il doit appliquer un changement de configuration avant de lancer une élection.

# gets-pre-vote = { $from } would vote for { $node }, but { $node } has not counted a majority of pre-votes yet.
gets-pre-vote = { $from } voterait pour { $node }, mais { $node } n’a pas encore compté une majorité de PreVote favorables.

# misses-pre-vote = { $from } would not vote for { $node }, which keeps waiting for a majority of pre-votes.
misses-pre-vote = { $from } ne voterait pas pour { $node }, qui attend toujours une majorité de PreVote favorables.

# wins-pre-vote = A majority would vote for { $node }, so it starts an election for *term { $term }*.
wins-pre-vote = Une majorité voterait pour { $node }, qui lance donc une élection pour le *mandat { $term }*.

# gets-vote = { $node } receives { $from }'s vote, but the votes of { $voters } are not yet a majority.
gets-vote = { $node } reçoit la voix de { $from }, mais les voix de { $voters } ne font pas encore une majorité.

# misses-vote = { $node } learns that { $from } has refused its vote, and keeps waiting for a majority.
misses-vote = { $node } apprend que { $from } lui a refusé sa voix, et continue d’attendre une majorité.

# wins = { $node } becomes the leader of *term { $term }* with the votes of { $voters }.
wins = { $node } devient leader du *mandat { $term }* avec les voix de { $voters }.

# wins-alone = { $node } becomes the leader of *term { $term }* because its own vote is a majority.
wins-alone = { $node } devient leader du *mandat { $term }*, car sa propre voix fait une majorité.

# gives-up = { $node } becomes a follower again because, after { $from }'s refusal, it can no longer win a majority.
gives-up = { $node } redevient suiveur, car, après le refus de { $from }, il ne peut plus obtenir de majorité.

# already-leads = { $node } already leads *term { $term }*, so { $from }'s reply no longer matters.
already-leads = { $node } est déjà leader du *mandat { $term }*, si bien que la réponse de { $from } ne compte plus.

# no-longer-asks = { $node } ignores { $from }'s reply because it is no longer waiting for it.
no-longer-asks = { $node } ignore la réponse de { $from }, car il ne l’attend plus.

# backs-up = { $from } has rejected prevLogIndex { $index }, so { $node } lowers { $from }'s nextIndex to { $next }.
backs-up = { $from } a rejeté prevLogIndex { $index } : { $node } abaisse donc le nextIndex de { $from } à { $next }.

# backs-up-plain = { $from } reports that its log does not match at index { $index }, so { $node } goes back to entry { $next }.
backs-up-plain = { $from } signale que son journal ne concorde pas à l’index { $index }, donc { $node } recule jusqu’à l’entrée { $next }.

# retries = { $from } has rejected prevLogIndex { $index }, so { $node } lowers { $from }'s nextIndex to { $next } and tries again from there.
retries = { $from } a rejeté prevLogIndex { $index } : { $node } abaisse donc le nextIndex de { $from } à { $next } et réessaie à partir de là.

# backs-up-to-snapshot = { $from } has rejected prevLogIndex { $index } and needs entries that { $node } has compacted, so { $node } sends its snapshot.
backs-up-to-snapshot = { $from } a rejeté prevLogIndex { $index } et a besoin d’entrées que { $node } a compactées : { $node } envoie donc son snapshot.

# backs-up-to-snapshot-plain = { $from } needs entries that { $node } has compacted, so { $node } falls back on its snapshot.
backs-up-to-snapshot-plain = { $from } a besoin d’entrées que { $node } a compactées, donc { $node } recourt à son snapshot.

# old-rejection = { $node } ignores { $from }'s rejection at index { $index } because it has moved on from that request.
old-rejection = { $node } ignore le rejet de { $from } à l’index { $index }, car cette requête est désormais dépassée.

# old-acknowledgement = { $node } already knows that { $from }'s log matches its own up to index { $index }.
old-acknowledgement = { $node } sait déjà que le journal de { $from } concorde avec le sien jusqu’à l’index { $index }.

# records = { $from } acknowledges the entries up to index { $index }, so { $node } raises { $from }'s matchIndex to { $index }.
records = { $from } acquitte les entrées jusqu’à l’index { $index } : { $node } porte donc le matchIndex de { $from } à { $index }.

# stores = { $node } now has the entries up to index { $index } on its own disk, which counts as one replica.
stores = { $node } a maintenant les entrées jusqu’à l’index { $index } sur son propre disque, ce qui compte pour un réplica.

# commits = { $node } commits { $entries } because it counts a majority for entry { $index }, from the current *term { $term }*.
commits = { $node } valide { $entries }, car il compte une majorité pour l’entrée { $index }, du *mandat { $term }* en cours.

# commits-one = { $node } counts a majority for { $entries }, and commits it because it is from the current *term { $term }*.
commits-one = { $node } compte une majorité pour { $entries } et la valide, car elle date du *mandat { $term }* en cours.

# does-not-commit = { $node } counts a majority for entry { $index }, but does not commit it because it is from *term { $term }*, not *term { $current }*.
does-not-commit = { $node } compte une majorité pour l’entrée { $index }, mais ne la valide pas, car elle date du *mandat { $term }*, non du *mandat { $current }*.

# commits-by-counting = { $node } counts a majority for entry { $index } and commits it, although it is from *term { $term }*, not *term { $current }*.
commits-by-counting = { $node } compte une majorité pour l’entrée { $index } et la valide, bien qu’elle date du *mandat { $term }*, non du *mandat { $current }*.

# proposes = { $node } appends { $entries } to its log in *term { $term }*.
proposes = { $node } ajoute { $entries } à son journal au *mandat { $term }*.

# sends = { $node } sends { $entries } to { $to }, with prevLogIndex { $index } and prevLogTerm { $term }.
sends = { $node } envoie { $entries } à { $to }, avec prevLogIndex { $index } et prevLogTerm { $term }.

# probes = { $node } probes { $to }'s log with an empty AppendEntries, with prevLogIndex { $index } and prevLogTerm { $term }.
probes = { $node } sonde le journal de { $to } par un AppendEntries vide, avec prevLogIndex { $index } et prevLogTerm { $term }.

# sends-snapshot = { $node } sends { $to } its snapshot up to index { $index } because it has compacted entries that { $to } needs.
sends-snapshot = { $node } envoie à { $to } son snapshot jusqu’à l’index { $index }, car il a compacté des entrées dont { $to } a besoin.

# probes-again = Messages to { $to } may have been lost, so { $node } will probe { $to }'s log again from nextIndex { $next }.
probes-again = Des messages pour { $to } ont pu se perdre : { $node } sondera donc de nouveau son journal à partir de nextIndex { $next }.

# hands-over = { $node } hands over its leadership by telling { $to } to start an election at once.
hands-over = { $node } passe la main en demandant à { $to } de lancer aussitôt une élection.

# loses-quorum = { $node } steps down because it has not heard from a majority recently.
loses-quorum = { $node } se démet, car il n’a pas eu de nouvelles récentes d’une majorité.

# compacts = { $node } has saved a snapshot up to index { $index }, and keeps its log from index { $first } on.
compacts = { $node } a enregistré un snapshot jusqu’à l’index { $index }, et garde son journal à partir de l’index { $first }.

# ignores-old-snapshot = { $node } ignores the snapshot because it ends at index { $index }, below its commitIndex { $commit }.
ignores-old-snapshot = { $node } ignore le snapshot, car celui-ci s’arrête à l’index { $index }, avant son commitIndex { $commit }.

# ignores-foreign-snapshot = { $node } ignores the snapshot because the configuration in it does not include { $node }.
ignores-foreign-snapshot = { $node } ignore le snapshot, car la configuration qu’il contient n’inclut pas { $node }.

# keeps-log = { $node } keeps its log because it already has the snapshot's last entry, { $index } from *term { $term }*.
keeps-log = { $node } garde son journal, car il a déjà la dernière entrée du snapshot, l’entrée { $index } du *mandat { $term }*.

# installs = { $node } replaces its log and state with { $from }'s snapshot because it lacks entry { $index } from *term { $term }*.
installs = { $node } remplace son journal et son état par le snapshot de { $from }, car il n’a pas l’entrée { $index } du *mandat { $term }*.

# enters-joint = { $node } enters joint consensus, in which it needs a majority of both the old and the new voters.
enters-joint = { $node } entre en consensus conjoint, où il lui faut la majorité des anciens votants et celle des nouveaux.

# leaves-joint = { $node } leaves joint consensus, so only the votes of { $voters } count from now on.
leaves-joint = { $node } sort du consensus conjoint : seules les voix de { $voters } comptent désormais.

# reconfigures = { $node } applies a configuration change, after which only the votes of { $voters } count.
reconfigures = { $node } applique un changement de configuration, après lequel seules les voix de { $voters } comptent.

# is-removed = { $node } shuts down because it has been removed from the cluster.
is-removed = { $node } s’arrête, car il a été retiré du cluster.

# applies = { $node } applies { $entries } to its state machine.
applies = { $node } applique { $entries } à sa machine à états.

# releases = { $node } finishes a disk write and sends the messages that waited for it.
releases = { $node } termine une écriture sur disque et envoie les messages qui l’attendaient.

# goes-down = { $node } goes down and keeps only what is on its disk: *term { $term }*, its vote, and its log up to index { $last }.
goes-down = { $node } tombe et ne garde que ce qui est sur son disque : le *mandat { $term }*, son vote et son journal jusqu’à l’index { $last }.

# starts = { $node } starts as a follower in *term { $term }*, and its log ends at index { $last }.
starts = { $node } démarre comme suiveur au *mandat { $term }*, et son journal s’arrête à l’index { $last }.

# resumes = { $node } works through the messages that arrived while it could not run.
resumes = { $node } traite les messages arrivés pendant qu’il ne pouvait pas s’exécuter.

# holds-back = { $node } prepares a message for { $to }, but holds it back until its own disk write has finished.
holds-back = { $node } prépare un message pour { $to }, mais le retient jusqu’à la fin de sa propre écriture sur disque.

# group-queries = Read-only queries
group-queries = Requêtes en lecture seule

# source-section = Raft paper, { $section }
source-section = Article sur Raft, { $section }

# covered = Skip the entries that the snapshot covers, because they are committed.
covered = Sauter les entrées que couvre le snapshot, car elles sont validées.

# covered-short = Skip what the snapshot covers
covered-short = Sauter ce que couvre le snapshot

# known-snapshot = Ignore a snapshot that is no newer than the node's own, or that contradicts a committed entry.
known-snapshot = Ignorer un snapshot qui n’est pas plus récent que celui du nœud, ou qui contredit une entrée validée.

# save-snapshot = Once a snapshot is complete, save it in place of the previous one, and only then shorten the log.
save-snapshot = Une fois le snapshot complet, l’enregistrer à la place du précédent, et ensuite seulement raccourcir le journal.

# save-snapshot-short = Save the snapshot, then shorten the log
save-snapshot-short = Enregistrer, puis raccourcir le journal

# recover = After a restart, load the snapshot and set commitIndex and lastApplied to its last index. Keep only entries that continue it.
recover = Au redémarrage, charger le snapshot et fixer commitIndex et lastApplied à son dernier index. Ne garder que les entrées qui le prolongent.

# recover-short = Start from the snapshot
recover-short = Démarrer à partir du snapshot

# recover-plain = After a restart, load the snapshot and keep only the entries that continue it.
recover-plain = Après un redémarrage, charger le snapshot et ne garder que les entrées qui le prolongent.

# latest = Use the newest configuration in the log or the snapshot, even before it is committed. If its entry is deleted, return to the previous one.
latest = Utiliser la dernière configuration du journal ou du snapshot, même non validée. Si son entrée est supprimée, revenir à la précédente.

# latest-short = Use the newest configuration
latest-short = Utiliser la dernière configuration

# one-change = Begin a change only once the previous one is committed. A single-server change also needs a committed entry from the current term.
one-change = Ne commencer un changement qu’une fois le précédent validé. Le changement d’un seul serveur exige aussi une entrée validée du mandat actuel.

# one-change-short = Make one change at a time
one-change-short = Un seul changement à la fois

# disregard = When the members change, ignore candidates while the leader is in contact, so that removed nodes cannot depose it.
disregard = Quand les membres changent, ignorer les candidats tant que le leader est en contact, pour que les nœuds retirés ne le destituent pas.

# know-commit = Answer a query only after committing an entry from the current term, because until then commitIndex may be too low.
know-commit = Ne répondre à une requête qu’après avoir validé une entrée du mandat actuel, car d’ici là commitIndex peut être trop bas.

# know-commit-short = First commit an entry of this term
know-commit-short = Valider d’abord une entrée du mandat

# know-commit-plain = Answer a query only after committing an entry from the current term.
know-commit-plain = Ne répondre à une requête qu’après avoir validé une entrée du mandat actuel.

# confirm = Answer a query only once a majority has replied to messages sent after it arrived, because there may be a newer leader.
confirm = Ne répondre à une requête que lorsqu’une majorité a répondu à des messages envoyés après son arrivée, car un leader plus récent peut exister.

# confirm-short = A majority must confirm the leader
confirm-short = Une majorité doit confirmer le leader

# await-index = Ask the leader for its commit index, and answer a linearizable read only after applying the log up to this read index.
await-index = Demander au leader son index de commit, et ne répondre à une lecture linéarisable qu’après avoir appliqué le journal jusqu’à cet index de lecture.

# await-index-short = Apply up to the read index, then answer
await-index-short = Appliquer jusqu’à l’index, puis répondre

# records-plain = { $node } learns that { $from }'s log now matches its own up to entry { $index }.
records-plain = { $node } apprend que le journal de { $from } correspond désormais au sien jusqu’à l’entrée { $index }.

# sends-plain = { $node } sends { $entries } to { $to }.
sends-plain = { $node } envoie { $entries } à { $to }.

# probes-plain = { $node } sets out to check how far { $to }'s log matches its own.
probes-plain = { $node } va vérifier jusqu’où le journal de { $to } correspond au sien.

# skips-plain = { $node } skips { $from }'s outdated message, because its own log is already committed up to entry { $commit }.
skips-plain = { $node } ignore le message périmé de { $from }, car son journal est déjà validé jusqu’à l’entrée { $commit }.
