# title = Why?
title = Por quê?

# key = why?
key = por quê?

# help = ask why, about the shown moment
help = perguntar o porquê do momento exibido

# hint = You can also click an entry, a value, a vote, the client or the timeline.
hint = Você também pode clicar em uma entrada, um valor, um voto, no cliente ou na linha do tempo.

# to-cause = Show when
to-cause = Ver quando

# close = Close the answer
close = Fechar a resposta

# node-reason = { $node }: { $reason }.
node-reason = { $node }: { $reason }.
