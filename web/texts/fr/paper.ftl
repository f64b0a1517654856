# name = Raft, as in the paper
name = Raft, selon l’article

# about = Figure 2, without etcd's extensions
about = La figure 2, sans les extensions d’etcd

# loaded = The nodes start with the logs of the table.
loaded = Les nœuds démarrent avec les journaux du tableau.

# handed = { $node } is handed a hand-made { $name } in { $from }'s name.
handed = { $node } reçoit, au nom de { $from }, un message fait main ({ $name }).

# propose = { $count ->
#     [one] { $node } is asked to append an entry to its log.
#    *[other] { $node } is asked to append { $count } entries to its log.
# }
propose = { $count ->
    [one] { $node } est invité à ajouter une entrée à son journal.
   *[other] { $node } est invité à ajouter { $count } entrées à son journal.
}

# replicate = { $node } is asked to send AppendEntries to { $to }.
replicate = { $node } est invité à envoyer un AppendEntries à { $to }.

# hold-next = The next message from { $node } to { $to } will be held until it is released.
hold-next = Le prochain message de { $node } à { $to } sera retenu jusqu’à ce qu’il soit libéré.

# defers = From now on, { $node } puts off one of its duties.
defers = Désormais, { $node } remet l'une de ses tâches à plus tard.

# defers-nothing = { $node } no longer puts off any of its duties.
defers-nothing = { $node } ne remet plus aucune de ses tâches à plus tard.

# set-no-op = { $is-on ->
#     [yes] From now on, a new leader appends a no-op entry.
#    *[no] From now on, a new leader does not append a no-op entry.
# }
set-no-op = { $is-on ->
    [yes] Désormais, un nouveau leader ajoute une entrée no-op.
   *[no] Désormais, un nouveau leader n’ajoute pas d’entrée no-op.
}

# set-fast-back-up = { $is-on ->
#     [yes] From now on, a leader can back up by a whole term after a rejection.
#    *[no] From now on, a leader goes back by one entry after a rejection.
# }
set-fast-back-up = { $is-on ->
    [yes] Désormais, un leader peut reculer d’un mandat entier après un rejet.
   *[no] Désormais, un leader recule d’une entrée après un rejet.
}

# set-max-entries = { $count ->
#     [0] From now on, an AppendEntries can carry any number of entries.
#     [one] From now on, an AppendEntries carries at most one entry.
#    *[other] From now on, an AppendEntries carries at most { $count } entries.
# }
set-max-entries = { $count ->
    [0] Désormais, un AppendEntries peut porter un nombre illimité d’entrées.
    [one] Désormais, un AppendEntries porte au plus une entrée.
   *[other] Désormais, un AppendEntries porte au plus { $count } entrées.
}

# set-timers = { $is-on ->
#     [yes] The election timers are running.
#    *[no] The election timers are stopped, so a node starts an election only when it is told to.
# }
set-timers = { $is-on ->
    [yes] Les minuteurs d’élection tournent.
   *[no] Les minuteurs d’élection sont arrêtés, si bien qu’un nœud ne lance une élection que sur demande.
}

# set-sending = { $is-on ->
#     [yes] A leader now sends AppendEntries by itself.
#    *[no] A leader now sends AppendEntries only when it is told to.
# }
set-sending = { $is-on ->
    [yes] Un leader envoie désormais les AppendEntries de lui-même.
   *[no] Un leader n’envoie plus d’AppendEntries que sur demande.
}

# with-rejection = a rejection
with-rejection = un rejet

# would-lose-committed = { $node } stops because the AppendEntries would delete entries that it has committed.
would-lose-committed = { $node } s’arrête, car l’AppendEntries supprimerait des entrées qu’il a validées.

# beyond = Beyond Figure 2
beyond = Au-delà de la figure 2

# note-conflict = With the fast back-up, the rejection also tells the leader how far to back up.
note-conflict = Avec le recul rapide, le rejet indique aussi au leader jusqu’où reculer.

# note-past-end = { $from }'s log is too short, so the fast back-up moves nextIndex just past its end (XLen).
note-past-end = Le journal de { $from } est trop court, donc le recul rapide place nextIndex juste après sa fin (XLen).

# note-past-term = { $node } also has entries from term { $term } (XTerm), so the fast back-up moves nextIndex just past the last of them.
note-past-term = { $node } a lui aussi des entrées du mandat { $term } (XTerm), donc le recul rapide place nextIndex juste après la dernière.

# note-before-term = { $node } has no entry from term { $term } (XTerm), so the fast back-up moves nextIndex to where that term begins in { $from }'s log (XIndex).
note-before-term = { $node } n’a aucune entrée du mandat { $term } (XTerm), donc le recul rapide place nextIndex au début de ce mandat dans le journal de { $from } (XIndex).

# note-duplicate = A client has repeated a request. The node can tell from its serial number, and does not execute it again (§8).
note-duplicate = Un client a répété une requête. Le nœud la reconnaît à son numéro de série et ne l’exécute pas de nouveau (§8).

# settings = Variants of Raft
settings = Variantes de Raft

# no-op = No-op entry
no-op = Entrée no-op

# no-op-hint = whether a new leader appends a no-op entry
no-op-hint = si un nouveau leader ajoute une entrée no-op

# fast-back-up = Fast back-up
fast-back-up = Recul rapide

# fast-back-up-hint = whether a leader can skip a whole term after a rejection
fast-back-up-hint = si un leader peut sauter un mandat entier après un rejet

# max-entries = Entries per message
max-entries = Entrées par message

# max-entries-hint = a number, such as 1, or unlimited
max-entries-hint = un nombre, comme 1, ou unlimited

# manual = Manual mode
manual = Mode manuel

# manual-hint = whether nodes start elections and send AppendEntries only when they are told to
manual-hint = si les nœuds ne lancent d’élection et n’envoient d’AppendEntries que sur demande

# manual-mode = In manual mode, nodes start elections and send AppendEntries only when they are told to.
manual-mode = En mode manuel, les nœuds ne lancent d’élection et n’envoient d’AppendEntries que sur demande.

# leave-manual-mode = Let them run
leave-manual-mode = Les laisser agir

# hand = Make a message…
hand = Créer un message…

# hand-to-node = Hand it a message…
hand-to-node = Lui remettre un message…

# hand-title = Hand-made message
hand-title = Message fait main

# message = message
message = message

# from = from
from = de

# to = to
to = à

# entries = entries (terms)
entries = entries (mandats)

# deliver = Deliver
deliver = Livrer

# time-out = Let { $node } time out
time-out = Faire expirer le délai de { $node }

# not-a-number = { $field } must be a whole number, such as 3.
not-a-number = { $field } doit être un nombre entier, comme 3.

# not-terms = Give the term of each entry, such as 2 2 3, or leave the field empty.
not-terms = Indiquez le mandat de chaque entrée, comme 2 2 3, ou laissez le champ vide.
