# Asking why something in the picture is as it is. The questions and their answers are texts of the core, in core.po.

title = Why?
# Beside the key Y, in presenter mode.
key = why?
help = ask why, about the shown moment
hint = You can also click an entry, a value, a vote, the client or the timeline.
# Leads to the moment of the cause.
to-cause = Show when
close = Close the answer
# For screen readers: “n3: is down.”
node-reason = { $node }: { $reason }.
