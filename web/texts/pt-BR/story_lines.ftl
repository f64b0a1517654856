

# change = Making a change
change = Uma alteração

# write = Writing { $value }
write = Escrita de { $value }

# election = The election
election = A eleição

# read = Reading { $key }
read = Leitura de { $key }

# recovery = { $node }'s recovery
recovery = A recuperação de { $node }

# members = The membership change
members = A mudança de membros

# others = Recent stories:
others = Histórias recentes:

# no-story = The next write or election will appear here, step by step.
no-story = A próxima escrita ou eleição será contada aqui, passo a passo.

# rule = The rule that decided
rule = A regra que decidiu

# variables = The message and the variables
variables = A mensagem e as variáveis

# only-message = The message
only-message = A mensagem

# other-checks = Other checks, and what the paper says
other-checks = Outras verificações e o artigo

# asked = A client sends it to { $nodes }
asked = Um cliente a envia a { $nodes }

# forwarded = { $node } forwards it to the leader
forwarded = { $node } a encaminha ao líder

# appended = { $nodes } appends { $entry } as entry { $index }
appended = { $nodes } anexa { $entry } como entrada { $index }

# stored = { $count ->
#     [one] { $nodes } stores it
#    *[other] { $nodes } store it
# }
stored = { $count ->
    [one] { $nodes } a grava
   *[other] { $nodes } a gravam
}

# acknowledged = { $count ->
#     [one] { $nodes } acknowledges it
#    *[other] { $nodes } acknowledge it
# }
acknowledged = { $count ->
    [one] { $nodes } a confirma
   *[other] { $nodes } a confirmam
}

# decided = { $nodes } acknowledges it: a majority, so it is committed
decided = { $nodes } completa a maioria: efetivada

# decided-by-disk = { $nodes }'s own disk completes a majority: committed
decided-by-disk = O disco de { $nodes } completa a maioria: efetivada

# committed = { $nodes } commits it
committed = { $nodes } a efetiva

# committed-with = { $nodes } commits it with an entry of term { $term }
committed-with = { $nodes } a efetiva com uma entrada do mandato { $term }

# applied = { $count ->
#     [one] { $nodes } applies it
#    *[other] { $nodes } apply it
# }
applied = { $count ->
    [one] { $nodes } a aplica
   *[other] { $nodes } a aplicam
}

# applied-and-responded = { $nodes } applies it and responds
applied-and-responded = { $nodes } a aplica e responde

# learned = { $count ->
#     [one] { $nodes } learns of the commit and applies it
#    *[other] { $nodes } learn of the commit and apply it
# }
learned = { $count ->
    [one] { $nodes } sabe do commit e a aplica
   *[other] { $nodes } sabem do commit e a aplicam
}

# executed = { $count ->
#     [one] { $nodes } executes the command
#    *[other] { $nodes } execute the command
# }
executed = { $count ->
    [one] { $nodes } executa o comando
   *[other] { $nodes } executam o comando
}

# responded = The client receives its response
responded = O cliente recebe a resposta

# failed = The client's request ends in an error
failed = A requisição do cliente termina em erro

# refused = { $count ->
#     [one] { $nodes } rejects it: conflict
#    *[other] { $nodes } reject it: conflict
# }
refused = { $count ->
    [one] { $nodes } a rejeita: conflito
   *[other] { $nodes } a rejeitam: conflito
}

# printed = kubectl prints { $text }
printed = o kubectl imprime { $text }

# crashed = { $nodes } crashes
crashed = { $nodes } cai

# lost = { $nodes } crashes and loses it
lost = { $nodes } cai e a perde

# cut-off = { $leader } is cut off from { $nodes }
cut-off = { $leader } fica isolado de { $nodes }

# reconnected = { $leader } can reach { $nodes } again
reconnected = { $leader } volta a alcançar { $nodes }

# healed = The network heals
healed = A rede é religada

# stepped-down = { $count ->
#     [one] { $nodes } steps down
#    *[other] { $nodes } step down
# }
stepped-down = { $count ->
    [one] { $nodes } renuncia
   *[other] { $nodes } renunciam
}

# succeeded-with = { $nodes } takes over, and has the entry
succeeded-with = { $nodes } assume e tem a entrada

# succeeded-without = { $nodes } takes over without the entry
succeeded-without = { $nodes } assume sem a entrada

# retried = { $nodes } appends the client's retry as entry { $index }
retried = { $nodes } anexa a nova tentativa do cliente como entrada { $index }

# overwritten = { $count ->
#     [one] { $nodes } overwrites it
#    *[other] { $nodes } overwrite it
# }
overwritten = { $count ->
    [one] { $nodes } a sobrescreve
   *[other] { $nodes } a sobrescrevem
}

# superseded = { $nodes } commits a conflicting entry, so this one is lost
superseded = { $nodes } efetiva uma entrada conflitante, então esta se perde

# replaced = { $count ->
#     [one] { $nodes } replaces its data with a snapshot
#    *[other] { $nodes } replace their data with a snapshot
# }
replaced = { $count ->
    [one] { $nodes } troca os dados por um snapshot
   *[other] { $nodes } trocam os dados por um snapshot
}

# polled = { $count ->
#     [one] { $nodes } starts a PreVote round
#    *[other] { $nodes } start a PreVote round
# }
polled = { $count ->
    [one] { $nodes } inicia uma rodada de PreVote
   *[other] { $nodes } iniciam uma rodada de PreVote
}

# stood = { $count ->
#     [one] { $nodes } starts an election
#    *[other] { $nodes } start an election
# }
stood = { $count ->
    [one] { $nodes } inicia uma eleição
   *[other] { $nodes } iniciam uma eleição
}

# stood-for = { $nodes } starts an election for term { $term }
stood-for = { $nodes } inicia a eleição do mandato { $term }

# voted = { $count ->
#     [one] { $nodes } votes for { $candidate }
#    *[other] { $nodes } vote for { $candidate }
# }
voted = { $count ->
    [one] { $nodes } vota em { $candidate }
   *[other] { $nodes } votam em { $candidate }
}

# denied = { $count ->
#     [one] { $nodes } refuses to vote for { $candidate }
#    *[other] { $nodes } refuse to vote for { $candidate }
# }
denied = { $count ->
    [one] { $nodes } nega o voto a { $candidate }
   *[other] { $nodes } negam o voto a { $candidate }
}

# counted = { $count ->
#     [one] { $candidate } receives the vote of { $nodes }
#    *[other] { $candidate } receives the votes of { $nodes }
# }
counted = { $count ->
    [one] { $candidate } recebe o voto de { $nodes }
   *[other] { $candidate } recebe os votos de { $nodes }
}

# elected = { $nodes }'s vote completes a majority: { $candidate } wins
elected = { $nodes } completa a maioria: { $candidate } vence

# won = { $nodes } becomes the leader
won = { $nodes } se torna o líder

# promoted = { $nodes } becomes the primary
promoted = { $nodes } se torna o primário

# followed = { $count ->
#     [one] { $nodes } follows { $leader }
#    *[other] { $nodes } follow { $leader }
# }
followed = { $count ->
    [one] { $nodes } segue { $leader }
   *[other] { $nodes } seguem { $leader }
}

# ignored = { $candidate }'s request is ignored by { $nodes }
ignored = O pedido de { $candidate } é ignorado por { $nodes }

# split = The vote in term { $term } is split
split = A votação do mandato { $term } fica dividida

# asked-to-read = A client asks { $nodes }
asked-to-read = Um cliente consulta { $nodes }

# redirected = The client is redirected to { $leader }
redirected = O cliente é redirecionado para { $leader }

# moved = The client moves to { $node }
moved = O cliente passa para { $node }

# read-locally = { $nodes } answers from its own copy
read-locally = { $nodes } responde com a própria cópia

# read-appended = { $nodes } appends the read as entry { $index }
read-appended = { $nodes } anexa a leitura como entrada { $index }

# asked-for-index = { $nodes } asks { $leader } how much is committed
asked-for-index = { $nodes } pergunta a { $leader } quanto está efetivado

# awaited-commit = { $nodes } must first commit in its own term
awaited-commit = { $nodes } precisa antes de um commit no seu mandato

# checked = { $nodes } checks that it still leads
checked = { $nodes } verifica se ainda lidera

# confirmed = The leader is confirmed by { $nodes }
confirmed = O líder é confirmado por { $nodes }

# convinced = { $nodes }'s confirmation completes a majority
convinced = A confirmação de { $nodes } completa a maioria

# granted-index = { $nodes } replies that entry { $index } is committed
granted-index = { $nodes } responde que a entrada { $index } está efetivada

# had-index = { $nodes } has applied entry { $index }
had-index = { $nodes } já aplicou a entrada { $index }

# awaited-index = { $nodes } waits to apply entry { $index }
awaited-index = { $nodes } espera até aplicar a entrada { $index }

# found = The client reads: { $value }
found = O cliente lê: { $value }

# found-stale = The client reads: { $value }, which is stale
found-stale = O cliente lê: { $value }, um resultado obsoleto

# restarted = { $nodes } starts with its log up to entry { $index }
restarted = { $nodes } inicia com o log até a entrada { $index }

# started-empty = { $nodes } starts with an empty log
started-empty = { $nodes } inicia com o log vazio

# lagged = Its catalog lags, because it does not know what is committed
lagged = Seu catálogo está atrasado, pois ele não sabe o que foi efetivado

# rejected = { $nodes } has no matching entry at index { $index }
rejected = { $nodes } não tem uma entrada { $index } que coincida

# backed-up = { $nodes } goes back to entry { $index }
backed-up = { $nodes } recua para a entrada { $index }

# truncated = { $nodes } deletes its log from entry { $index } on
truncated = { $nodes } apaga o log a partir da entrada { $index }

# received = { $nodes } appends { $entries }
received = { $nodes } anexa { $entries }

# applied-up-to = { $nodes } applies its log up to entry { $index }
applied-up-to = { $nodes } aplica o log até a entrada { $index }

# caught-up = { $nodes } has caught up with the leader
caught-up = { $nodes } está em dia com o líder

# configured = For { $nodes }, a majority is now { $needed } of { $of }
configured = Para { $nodes }, a maioria agora é { $needed } de { $of }

# joint = For { $nodes }, decisions now need two majorities
joint = Para { $nodes }, as decisões agora exigem duas maiorias

# removed = { $nodes } shuts down
removed = { $nodes } se desliga

# ahead = Still to come:
ahead = Ainda por vir:

# ahead-response = A leader appends it, or the request fails
ahead-response = Um líder a anexa, ou a requisição falha

# ahead-storing = The followers store it
ahead-storing = Os seguidores a gravam

# ahead-majority = A majority acknowledges it
ahead-majority = A maioria a confirma

# ahead-fate = A later leader commits or replaces it
ahead-fate = Um líder posterior a efetiva ou substitui

# ahead-applying = The leader applies it
ahead-applying = O líder a aplica

# ahead-learning = The followers learn of the commit
ahead-learning = Os seguidores sabem do commit

# ahead-timeout = A node starts an election
ahead-timeout = Um nó inicia uma eleição

# ahead-votes = A candidate wins if a majority votes for it
ahead-votes = Um candidato vence se a maioria votar nele

# ahead-overwriting = The nodes that still have it overwrite it
ahead-overwriting = Os nós que ainda a têm a sobrescrevem

# ahead-confirmation = A majority confirms the leader
ahead-confirmation = A maioria confirma o líder

# ahead-result = The client receives a value or an error
ahead-result = O cliente recebe um valor ou um erro

# ahead-contact = A leader makes contact
ahead-contact = Um líder entra em contato

# ahead-catching-up = The node applies all that is committed
ahead-catching-up = O nó aplica tudo o que foi efetivado

# no-rule = No rule of Raft decides anything in this step.
no-rule = Nenhuma regra do Raft decide nada neste passo.

# meter-confirmed = { $count } of { $of } confirmed
meter-confirmed = confirmado: { $count } de { $of }

# meter-read = read
meter-read = leitura

# newer = { $value }, not { $newer }
newer = { $value }, não { $newer }

# timed-out = { $nodes }'s timer runs out first
timed-out = O temporizador de { $nodes } expira primeiro

# deletion = Deleting { $key }
deletion = Exclusão de { $key }

# unanswered = The client gets no answer
unanswered = O cliente fica sem resposta

# end = This is the end of the story.
end = Aqui termina a história.

# rafts-rule = Raft's rule
rafts-rule = A regra do Raft

# details = Details
details = Detalhes
