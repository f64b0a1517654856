# title = Change a rule
title = Mudar uma regra

# offered = Ways to get it wrong
offered = Maneiras de errar

# clients = Clients
clients = Clientes

# duplicates = Execute a client's request only once, even if the log has it twice.
duplicates = Execute a requisição de um cliente só uma vez, mesmo que ela esteja duas vezes no log.

# reads = Put reads through the log, like writes.
reads = Faça as leituras passarem pelo log, como as escritas.

# restore = Restore the rule
restore = Restaurar a regra

# verdict = { $harm ->
#     [safety] This change *can violate* { $property }.
#     [progress] This change *can stop all progress*.
#     [time] This change *only costs time*.
#    *[none] This change *did no harm* in any run that we tried.
# }
verdict = { $harm ->
    [safety] Esta mudança *pode violar* a propriedade { $property }.
    [progress] Esta mudança *pode impedir todo o progresso*.
    [time] Esta mudança *só custa tempo*.
   *[none] Esta mudança *não causou dano* em nenhuma execução que testamos.
}

# size = The shortest run that we found has { SPELL($nodes) } { $nodes ->
#     [one] node
#    *[other] nodes
# } and { SPELL($steps) } { $steps ->
#     [one] step.
#    *[other] steps.
# }
size = A execução mais curta que encontramos tem { $nodes ->
    [1] um nó
   *[other] { SPELL($nodes) } nós
} e { $steps ->
    [1] um passo.
   *[other] { SPELL($steps) } passos.
}

# with-change = With your rule, at step { $step }
with-change = Com a sua regra, no passo { $step }

# with-rule = With Raft's rule
with-rule = Com a regra do Raft

# violated = In the end, { $property } is violated.
violated = No fim, a propriedade { $property } é violada.

# not-violated = No property is violated.
not-violated = Nenhuma propriedade é violada.

# written = The write succeeds after { $time }.
written = A escrita tem sucesso após { $time }.

# not-written = No write has succeeded after { $time }.
not-written = Após { $time }, nenhuma escrita teve sucesso.

# find = Let me find it myself
find = Descobrir por conta própria

# ask = Ask the class first
ask = Perguntar antes à turma

# play-etcd = Play it on etcd
play-etcd = Ver no etcd

# switch-on = Use it in this cluster
switch-on = Usar neste cluster

# start = Start a cluster with it
start = Iniciar um cluster com ela

# to-table = Use it with a table
to-table = Usar com uma tabela

# back = Back to the rule
back = Voltar à regra

# in-table = The cluster will run modified Raft ({ $names }), but the answers are those for correct Raft.
in-table = O cluster vai executar o Raft modificado ({ $names }), mas as respostas são as do Raft correto.

# set = { $is-on ->
#     [yes] From now on, the nodes run with the change { $name }.
#    *[no] From now on, the nodes run without the change { $name }.
# }
set = { $is-on ->
    [yes] A partir de agora, os nós funcionam com a mudança { $name }.
   *[no] A partir de agora, os nós funcionam sem a mudança { $name }.
}

# leads = { $node } leads term { $term }.
leads = { $node } lidera o mandato { $term }.

# stands = { $node } is a candidate in term { $term }.
stands = { $node } é candidato no mandato { $term }.

# loses = { $node } stands in term { $term }, but learns of term { $later }.
loses = { $node } se candidata no mandato { $term }, mas fica sabendo do mandato { $later }.

# votes = { $node } gives { $candidate } its vote in term { $term }.
votes = { $node } vota em { $candidate } no mandato { $term }.

# knows = { $node } has committed { $entries }.
knows = { $node } já efetivou { $entries }.

# sends = { $is-empty ->
#     [yes] { $node } sends a heartbeat to { $to }.
#    *[no] { $node } sends AppendEntries to { $to }.
# }
sends = { $is-empty ->
    [yes] { $node } envia um heartbeat a { $to }.
   *[no] { $node } envia AppendEntries a { $to }.
}

# answers = { $accepts ->
#     [yes] { $node } accepts { $from }'s AppendEntries.
#    *[no] { $node } rejects { $from }'s AppendEntries.
# }
answers = { $accepts ->
    [yes] { $node } aceita o AppendEntries de { $from }.
   *[no] { $node } rejeita o AppendEntries de { $from }.
}

# ignores = { $node } ignores the message from { $from }.
ignores = { $node } ignora a mensagem de { $from }.

# writes = { $node } writes { $entries }.
writes = { $node } grava { $entries }.

# deletes = { $node } loses { $entries }.
deletes = { $node } perde { $entries }.

# commits = { $node } commits { $entries }.
commits = { $node } efetiva { $entries }.

# forgets = { $node } forgets its vote.
forgets = { $node } esquece o seu voto.

# resets = { $node } restarts its election timer.
resets = { $node } reinicia o seu timer de eleição.

# halts = { $node } halts because its log would have a gap, or is too short for its commitIndex or a nextIndex.
halts = { $node } para de funcionar porque o seu log teria uma lacuna ou é curto demais para o commitIndex ou um nextIndex.

# restarts = { $node } crashes and restarts.
restarts = { $node } cai e reinicia.

# requests = A client sends { $command }.
requests = Um cliente envia { $command }.

# responds = The client receives { $response }.
responds = O cliente recebe { $response }.

# let-run = The nodes now run by themselves, and a client tries to write.
let-run = Agora os nós funcionam sozinhos, e um cliente tenta escrever.

# question = What is the worst that this change can do?
question = Qual é a pior consequência possível desta mudança?

# choice = { $harm ->
#     [safety] It can violate a safety property
#     [progress] It can bring all progress to a halt
#     [time] It can make the cluster slower
#    *[none] It makes no real difference
# }
choice = { $harm ->
    [safety] Pode violar uma propriedade de segurança
    [progress] Pode impedir totalmente o progresso
    [time] Pode deixar o cluster mais lento
   *[none] Na prática, não faz diferença
}

# task-safety = Find a run that violates a property. The nodes act only when you tell them to, with `stand`, `propose` and `replicate`.
task-safety = Encontre uma execução que viole uma propriedade. Os nós só agem quando você manda, com `stand`, `propose` e `replicate`.

# task-progress = Get the cluster stuck, and show it with `put a 1`.
task-progress = Faça o cluster travar e demonstre isso com `put a 1`.

# goal-safety = A property is violated
goal-safety = Uma propriedade é violada

# goal-progress = A write fails despite a majority
goal-progress = Uma escrita falha mesmo havendo maioria

# hint = Try { $lines }.
hint = Tente { $lines }.

# two-leaders = Two nodes have led the same term.
two-leaders = Dois nós foram líderes do mesmo mandato.

# lacks-entry = A leader lacks a committed entry, so that write can be lost.
lacks-entry = Falta a um líder uma entrada efetivada, então essa escrita pode se perder.

# logs-differ = Two logs have an entry with the same index and term, but are not identical up to there.
logs-differ = Dois logs têm uma entrada com o mesmo índice e mandato, mas não são idênticos até ela.

# states-differ = Two nodes have applied different commands at the same index.
states-differ = Dois nós aplicaram comandos diferentes no mesmo índice.

# wrong-response = A client has received a response that a single computer would never have given.
wrong-response = Um cliente recebeu uma resposta que um único computador nunca daria.

# has-voted = { $node } has voted for { $candidate } in term { $term }.
has-voted = { $node } votou em { $candidate } no mandato { $term }.

# retries = No response comes in time, so the client sends the same request again.
retries = A resposta não chega a tempo, então o cliente repete a mesma requisição.

# delayed = The message from { $from } to { $to } is delayed.
delayed = A mensagem de { $from } para { $to } se atrasa.

# arrives = { $from }'s delayed message from term { $term } reaches { $to }.
arrives = A mensagem atrasada de { $from }, do mandato { $term }, chega a { $to }.

# overwrites = { $node } overwrites its entry { $index } from term { $term }.
overwrites = { $node } sobrescreve sua entrada { $index } do mandato { $term }.

# voted-twice = { $node } has now voted twice in term { $term }, first for { $first } and then for { $second }.
voted-twice = { $node } já votou duas vezes no mandato { $term }, primeiro em { $first } e depois em { $second }.

# cause = The cause is the changed rule: “{ $rule }”
cause = A causa é a regra alterada: “{ $rule }”

# demands = That property says: “{ $statement }”
demands = Essa propriedade diz: “{ $statement }”

# repaired = The leader thus repairs the log: { $overwrite }
repaired = Assim, o líder repara o log: { $overwrite }

# instructive = The ten most instructive mistakes
instructive = Os dez erros mais instrutivos

# only-reported = Show only mistakes that real projects have made
only-reported = Mostrar só erros de projetos reais

# reported = Reports of this mistake:
reported = Relatos deste erro:

# sends-snapshot = { $node } sends its snapshot to { $to }.
sends-snapshot = { $node } envia seu snapshot a { $to }.

# saves = { $node } saves a snapshot through index { $index }.
saves = { $node } salva um snapshot até o índice { $index }.

# interrupted = { $node } crashes between the two writes of a snapshot.
interrupted = { $node } cai entre as duas gravações de um snapshot.

# task-commands = You will also need { $commands }.
task-commands = Você também vai precisar de { $commands }.

# answers-query = { $node } answers a read-only query.
answers-query = { $node } responde a uma leitura.

# steps-down = { $node } steps down.
steps-down = { $node } renuncia.

# vote-changed = A node has voted for two candidates in one term.
vote-changed = Um nó votou em dois candidatos no mesmo mandato.

# refused = The node refuses { $command }.
refused = O nó recusa { $command }.
