# name = Raft, as in the paper
name = Raft, como no artigo

# about = Figure 2, without etcd's extensions
about = A Figura 2, sem as extensões do etcd

# loaded = The nodes start with the logs of the table.
loaded = Os nós iniciam com os logs da tabela.

# handed = { $node } is handed a hand-made { $name } in { $from }'s name.
handed = { $node } recebe um { $name } feito à mão, em nome de { $from }.

# propose = { $count ->
#     [one] { $node } is asked to append an entry to its log.
#    *[other] { $node } is asked to append { $count } entries to its log.
# }
propose = { $count ->
    [1] Pede-se a { $node } que anexe uma entrada ao seu log.
   *[other] Pede-se a { $node } que anexe { $count } entradas ao seu log.
}

# replicate = { $node } is asked to send AppendEntries to { $to }.
replicate = Pede-se a { $node } que envie AppendEntries a { $to }.

# hold-next = The next message from { $node } to { $to } will be held until it is released.
hold-next = A próxima mensagem de { $node } para { $to } ficará retida até ser liberada.

# defers = From now on, { $node } puts off one of its duties.
defers = De agora em diante, { $node } adia uma de suas obrigações.

# defers-nothing = { $node } no longer puts off any of its duties.
defers-nothing = { $node } não adia mais nenhuma de suas obrigações.

# set-no-op = { $is-on ->
#     [yes] From now on, a new leader appends a no-op entry.
#    *[no] From now on, a new leader does not append a no-op entry.
# }
set-no-op = { $is-on ->
    [yes] De agora em diante, um novo líder anexa uma entrada no-op.
   *[no] De agora em diante, um novo líder não anexa uma entrada no-op.
}

# set-fast-back-up = { $is-on ->
#     [yes] From now on, a leader can back up by a whole term after a rejection.
#    *[no] From now on, a leader goes back by one entry after a rejection.
# }
set-fast-back-up = { $is-on ->
    [yes] De agora em diante, o líder pode recuar um mandato inteiro após uma rejeição.
   *[no] De agora em diante, o líder recua uma entrada após uma rejeição.
}

# set-max-entries = { $count ->
#     [0] From now on, an AppendEntries can carry any number of entries.
#     [one] From now on, an AppendEntries carries at most one entry.
#    *[other] From now on, an AppendEntries carries at most { $count } entries.
# }
set-max-entries = { $count ->
    [0] De agora em diante, um AppendEntries pode levar qualquer número de entradas.
    [1] De agora em diante, um AppendEntries leva no máximo uma entrada.
   *[other] De agora em diante, um AppendEntries leva no máximo { $count } entradas.
}

# set-timers = { $is-on ->
#     [yes] The election timers are running.
#    *[no] The election timers are stopped, so a node starts an election only when it is told to.
# }
set-timers = { $is-on ->
    [yes] Os timers de eleição estão correndo.
   *[no] Os timers de eleição estão parados, então um nó só inicia uma eleição quando recebe a ordem.
}

# set-sending = { $is-on ->
#     [yes] A leader now sends AppendEntries by itself.
#    *[no] A leader now sends AppendEntries only when it is told to.
# }
set-sending = { $is-on ->
    [yes] Agora o líder envia AppendEntries por conta própria.
   *[no] Agora o líder só envia AppendEntries quando recebe a ordem.
}

# with-rejection = a rejection
with-rejection = uma rejeição

# would-lose-committed = { $node } stops because the AppendEntries would delete entries that it has committed.
would-lose-committed = { $node } para de funcionar porque o AppendEntries apagaria entradas que ele já efetivou.

# beyond = Beyond Figure 2
beyond = Além da Figura 2

# note-conflict = With the fast back-up, the rejection also tells the leader how far to back up.
note-conflict = Com o recuo rápido, a rejeição também diz ao líder até onde recuar.

# note-past-end = { $from }'s log is too short, so the fast back-up moves nextIndex just past its end (XLen).
note-past-end = O log de { $from } é curto demais, então o recuo rápido põe nextIndex logo após o fim dele (XLen).

# note-past-term = { $node } also has entries from term { $term } (XTerm), so the fast back-up moves nextIndex just past the last of them.
note-past-term = { $node } também tem entradas do mandato { $term } (XTerm), então o recuo rápido põe nextIndex logo após a última delas.

# note-before-term = { $node } has no entry from term { $term } (XTerm), so the fast back-up moves nextIndex to where that term begins in { $from }'s log (XIndex).
note-before-term = { $node } não tem entradas do mandato { $term } (XTerm), então o recuo rápido põe nextIndex onde esse mandato começa no log de { $from } (XIndex).

# note-duplicate = A client has repeated a request. The node can tell from its serial number, and does not execute it again (§8).
note-duplicate = Um cliente repetiu uma requisição. O nó percebe isso pelo número de série e não a executa de novo (§8).

# settings = Variants of Raft
settings = Variantes do Raft

# no-op = No-op entry
no-op = Entrada no-op

# no-op-hint = whether a new leader appends a no-op entry
no-op-hint = se um novo líder anexa uma entrada no-op

# fast-back-up = Fast back-up
fast-back-up = Recuo rápido

# fast-back-up-hint = whether a leader can skip a whole term after a rejection
fast-back-up-hint = se o líder pode pular um mandato inteiro após uma rejeição

# max-entries = Entries per message
max-entries = Entradas por mensagem

# max-entries-hint = a number, such as 1, or unlimited
max-entries-hint = um número, como 1, ou unlimited

# manual = Manual mode
manual = Modo manual

# manual-hint = whether nodes start elections and send AppendEntries only when they are told to
manual-hint = se os nós só iniciam eleições e enviam AppendEntries quando recebem a ordem

# manual-mode = In manual mode, nodes start elections and send AppendEntries only when they are told to.
manual-mode = No modo manual, os nós só iniciam eleições e enviam AppendEntries quando recebem a ordem.

# leave-manual-mode = Let them run
leave-manual-mode = Deixar rodar

# hand = Make a message…
hand = Criar mensagem…

# hand-to-node = Hand it a message…
hand-to-node = Entregar mensagem…

# hand-title = Hand-made message
hand-title = Mensagem feita à mão

# message = message
message = mensagem

# from = from
from = de

# to = to
to = para

# entries = entries (terms)
entries = entries (mandatos)

# deliver = Deliver
deliver = Entregar

# time-out = Let { $node } time out
time-out = Expirar o timer de { $node }

# not-a-number = { $field } must be a whole number, such as 3.
not-a-number = { $field } deve ser um número inteiro, como 3.

# not-terms = Give the term of each entry, such as 2 2 3, or leave the field empty.
not-terms = Informe o mandato de cada entrada, como 2 2 3, ou deixe o campo vazio.
