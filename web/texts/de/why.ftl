# title = Why?
title = Warum?

# key = why?
key = warum?

# help = ask why, about the shown moment
help = nach dem Warum des gezeigten Moments fragen

# hint = You can also click an entry, a value, a vote, the client or the timeline.
hint = Du kannst auch auf einen Eintrag, einen Wert, eine Stimme, den Client oder die Zeitleiste klicken.

# to-cause = Show when
to-cause = Zum Moment

# close = Close the answer
close = Antwort schließen

# node-reason = { $node }: { $reason }.
node-reason = { $node }: { $reason }.
