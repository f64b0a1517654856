# see = See what { $node } knows
see = Ver lo que sabe { $node }

# reveal = Seen by { $node }. Show everything
reveal = Visto por { $node }. Mostrar todo

# key = while presenting, show what one node knows, or everything again
key = al presentar, mostrar lo que sabe un nodo, o todo de nuevo

# noticed = What { $node } has noticed
noticed = Lo que ha notado { $node }

# hint = Click another node to see what that one knows.
hint = Haz clic en otro nodo para ver lo que sabe.

# follows = { $node } keeps hearing from { $leader }, so it believes that { $leader } leads term { $term }.
follows = { $node } sigue oyendo a { $leader }, así que cree que { $leader } lidera el mandato { $term }.

# silence = { $node } no longer hears from { $leader }. It cannot tell whether { $leader } has crashed, is cut off or is merely slow.
silence = { $node } ya no oye a { $leader }. No puede saber si { $leader } ha caído, está aislado o solo va lento.

# leaderless = { $node } knows no leader, and waits to hear from one.
leaderless = { $node } no conoce a ningún líder y espera oír a alguno.

# stands = { $node } waits for more votes. It cannot tell whether they are late or will never come.
stands = { $node } espera más votos. No puede saber si se retrasan o si nunca llegarán.

# leads = { $node } has recently heard from a quorum, and believes that it still leads term { $term }.
leads = { $node } ha oído hace poco a un quórum y cree que aún lidera el mandato { $term }.

# unheard = { $node } has not heard from a quorum lately. It cannot tell whether the others have elected a new leader.
unheard = { $node } no ha oído a un quórum últimamente. No puede saber si los demás han elegido a otro líder.

# paused = { $node } is paused, and notices nothing.
paused = { $node } está en pausa y no nota nada.

# down = { $node } is down. Of all that it knew, only what is on its disk remains.
down = { $node } está caído. De lo que sabía solo queda lo que hay en su disco.

# just-now = heard from just now
just-now = oído ahora mismo

# ago = last heard from { $time } ago
ago = oído hace { $time }

# as-leader = { $heard }, as the leader of term { $term }
as-leader = { $heard }, como líder del mandato { $term }

# as-candidate = { $heard }, as a candidate in term { $term }
as-candidate = { $heard }, como candidato en el mandato { $term }

# never = not heard from since startup
never = sin noticias desde el arranque

# never-short = no news
never-short = nada

# acknowledged = has acknowledged the log up to entry { $index }
acknowledged = ha acusado recibo hasta la entrada { $index }

# silent = { $node } no longer hears from { $leader }.
silent = { $node } ya no oye a { $leader }.
