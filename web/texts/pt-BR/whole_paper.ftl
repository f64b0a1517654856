# outside = non-member
outside = não membro

# votes-for = Votes for { $node }:
votes-for = Votos em { $node }:

# counts-entry = { $node }, entry { $index }:
counts-entry = { $node }, entrada { $index }:

# configuration-entry = configuration
configuration-entry = configuração

# snapshot-of-term = snapshot · term { $term }
snapshot-of-term = snapshot · mandato { $term }

# saved = snapshot, log not yet shortened
saved = snapshot, log ainda não encurtado

# saved-hint = A snapshot up to index { $index } is saved, but the log has not been shortened yet.
saved-hint = Há um snapshot salvo até o índice { $index }, mas o log ainda não foi encurtado.

# snapshot-reply = InstallSnapshot reply
snapshot-reply = Resposta a InstallSnapshot

# joint-entry = the joint configuration
joint-entry = a configuração conjunta

# new-entry = the new configuration
new-entry = a nova configuração

# menu-snapshot = Take a snapshot
menu-snapshot = Criar um snapshot

# menu-crash = Crash in next snapshot
menu-crash = Derrubar no próximo snapshot

# menu-add = Add as a member
menu-add = Adicionar aos membros

# menu-remove = Remove as a member
menu-remove = Remover dos membros

# menu-members = Change the members…
menu-members = Mudar os membros…

# read-mode-hint = whether reads go through the log, or the leader answers them without it
read-mode-hint = se as leituras passam pelo log ou o líder as responde sem ele

# first-members = The initial configuration consists of { $members }.
first-members = A configuração inicial consiste em { $members }.

# reconfigure = { $node } is asked to change the members to { $members }.
reconfigure = Pede-se a { $node } que mude os membros para { $members }.

# add = { $node } is asked to add { $member } to the members.
add = Pede-se a { $node } que adicione { $member } aos membros.

# remove = { $node } is asked to remove { $member } from the members.
remove = Pede-se a { $node } que remova { $member } dos membros.

# snapshot = { $node } is asked to take a snapshot.
snapshot = Pede-se a { $node } que crie um snapshot.

# will-crash = { $node } will crash between the two disk writes of its next snapshot.
will-crash = { $node } vai cair entre as duas gravações do seu próximo snapshot.

# set-timeout = { $node } is given a new election timeout.
set-timeout = { $node } recebe um novo timeout de eleição.

# set-heartbeat = Leaders are given a new heartbeat interval.
set-heartbeat = Os líderes recebem um novo intervalo de heartbeat.

# set-snapshots = From now on, a node takes a snapshot whenever lastApplied has advanced by { $count }.
set-snapshots = Daqui em diante, um nó cria um snapshot sempre que lastApplied avança { $count }.

# set-no-snapshots = From now on, a node takes a snapshot only when it is told to.
set-no-snapshots = Daqui em diante, um nó cria um snapshot só quando solicitado.

# set-read-index = From now on, the leader answers reads without the log.
set-read-index = Daqui em diante, o líder responde às leituras sem o log.

# set-read-log = From now on, reads go through the log.
set-read-log = Daqui em diante, as leituras passam pelo log.

# uses = { $node } now uses the configuration of { $new }.
uses = { $node } agora usa a configuração de { $new }.

# uses-joint = { $node } now needs both a majority of { $old } and a majority of { $new }.
uses-joint = { $node } agora precisa da maioria de { $old } e da maioria de { $new }.

# switches = { $node } appends the configuration { $members } and uses it at once.
switches = { $node } anexa a configuração { $members } e a usa de imediato.

# completes = The joint configuration is committed, so { $node } appends the new configuration { $members }.
completes = A configuração conjunta está efetivada, então { $node } anexa a nova configuração { $members }.

# resigns = { $node } steps down because the new configuration, which leaves it out, is committed.
resigns = { $node } renuncia porque a nova configuração, que o exclui, está efetivada.

# stores-uncounted = { $node } has stored the entries up to index { $index }, but does not count itself because it is no longer a member.
stores-uncounted = { $node } gravou as entradas até o índice { $index }, mas não se conta porque já não é membro.

# interrupted = { $node } saves a snapshot up to index { $index }, but crashes before it can shorten its log.
interrupted = { $node } salva um snapshot até o índice { $index }, mas cai antes de encurtar seu log.

# starts = { $node } starts from its snapshot up to index { $index }.
starts = { $node } inicia a partir do seu snapshot até o índice { $index }.

# recovers = { $node } starts from its snapshot up to index { $index }, and only now shortens its log.
recovers = { $node } inicia a partir do seu snapshot até o índice { $index }, e só agora encurta seu log.

# ignores = { $node } ignores the snapshot because it has already committed the entries up to index { $index }.
ignores = { $node } ignora o snapshot porque já efetivou as entradas até o índice { $index }.

# keeps = { $node } has the snapshot's last entry, { $index } from *term { $term }*, so it discards its log only up to there.
keeps = { $node } tem a última entrada do snapshot, a { $index }, do *mandato { $term }*, então só descarta seu log até ali.

# contradicts-snapshot = { $node } rejects the AppendEntries because it contradicts the snapshot's last entry.
contradicts-snapshot = { $node } rejeita o AppendEntries porque ele contradiz a última entrada do snapshot.

# title-query = { $node } receives a query
title-query = { $node } recebe uma consulta

# awaits-commit = { $node } cannot answer the query until it has committed an entry from its own term.
awaits-commit = { $node } não pode responder à consulta até efetivar uma entrada do seu mandato.

# awaits-majority = { $node } cannot answer the query until a majority has confirmed it as the leader.
awaits-majority = { $node } não pode responder à consulta até que a maioria o confirme como líder.

# answers-query = { $node } answers the query, because it has committed in its own term and a majority has confirmed it as the leader.
answers-query = { $node } responde à consulta porque efetivou uma entrada do seu mandato e a maioria o confirmou como líder.
