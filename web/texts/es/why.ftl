# title = Why?
title = ¿Por qué?

# key = why?
key = ¿por qué?

# help = ask why, about the shown moment
help = preguntar el porqué del momento mostrado

# hint = You can also click an entry, a value, a vote, the client or the timeline.
hint = También puedes hacer clic en una entrada, un valor, un voto, el cliente o la línea de tiempo.

# to-cause = Show when
to-cause = Ver cuándo

# close = Close the answer
close = Cerrar la respuesta

# node-reason = { $node }: { $reason }.
node-reason = { $node }: { $reason }.
