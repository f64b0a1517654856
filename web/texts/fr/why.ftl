# title = Why?
title = Pourquoi ?

# key = why?
key = pourquoi ?

# help = ask why, about the shown moment
help = demander pourquoi, à propos du moment affiché

# hint = You can also click an entry, a value, a vote, the client or the timeline.
hint = Vous pouvez aussi cliquer sur une entrée, une valeur, un vote, le client ou la chronologie.

# to-cause = Show when
to-cause = Voir quand

# close = Close the answer
close = Fermer la réponse

# node-reason = { $node }: { $reason }.
node-reason = { $node } : { $reason }.
