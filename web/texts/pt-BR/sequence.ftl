# label = Sequence diagram
label = Diagrama de sequência

# events = Events in order of time. The up and down arrow keys select one, and Enter goes to its moment. Shift with the left or right arrow key scrolls.
events = Eventos em ordem cronológica. As setas para cima e para baixo selecionam um, e Enter leva ao momento dele. Shift com a seta para a esquerda ou a direita rola a tela.

# clients = clients
clients = clientes

# numbered-client = client { $number }
numbered-client = cliente { $number }

# times-out = times out
times-out = timeout

# loses-quorum = no quorum
loses-quorum = sem quórum

# votes = { $votes } of { $of } votes
votes = { $votes } de { $of } votos

# leads = { $role } of { $term }
leads = { $role } do { $term }

# crashes = crashes
crashes = cai

# stops = stops
stops = para

# restarts = restarts
restarts = reinicia

# pauses = paused
pauses = pausado

# resumes = resumes
resumes = retoma

# serializable-get = serializable get
serializable-get = get serializável

# swap = put { $value } if revision { $revision }
swap = put { $value } se revisão { $revision }

# timeout = timeout
timeout = timeout

# unknown = outcome unknown
unknown = resultado incerto

# error = error
error = erro

# cut-off = { $nodes } cut off
cut-off = { $nodes } sem contato

# partition = partition
partition = partição

# cut = link cut
cut = enlace cortado

# repaired = link restored
repaired = enlace religado

# healed = network heals
healed = rede religada

# granted = granted
granted = concedido

# refused = refused
refused = negado

# rejected = rejected
rejected = rejeitado

# lost = lost
lost = perdido

# new-term = the node's term
new-term = mandato do nó

# left-out = { $messages ->
#     [one] 1 earlier message is not drawn
#    *[other] { $messages } earlier messages are not drawn
# }
left-out = { $messages ->
    [1] 1 mensagem anterior não aparece
   *[other] { $messages } mensagens anteriores não aparecem
}

# now-left = ← now
now-left = ← agora

# now-right = now →
now-right = agora →

# forgotten = This part of the run is no longer recorded.
forgotten = Esta parte da execução não está mais registrada.

# save = Save as SVG
save = Salvar como SVG

# majority = { $count } of { $of }
majority = { $count } de { $of }
