# see = See what { $node } knows
see = Ver o que { $node } sabe

# reveal = Seen by { $node }. Show everything
reveal = Visto por { $node }. Mostrar tudo

# key = while presenting, show what one node knows, or everything again
key = ao apresentar, mostrar o que um nó sabe, ou tudo de novo

# noticed = What { $node } has noticed
noticed = O que { $node } percebeu

# hint = Click another node to see what that one knows.
hint = Clique em outro nó para ver o que ele sabe.

# follows = { $node } keeps hearing from { $leader }, so it believes that { $leader } leads term { $term }.
follows = { $node } continua ouvindo { $leader }, então acredita que { $leader } lidera o mandato { $term }.

# silence = { $node } no longer hears from { $leader }. It cannot tell whether { $leader } has crashed, is cut off or is merely slow.
silence = { $node } já não ouve { $leader }. Não tem como saber se { $leader } caiu, está isolado ou apenas lento.

# leaderless = { $node } knows no leader, and waits to hear from one.
leaderless = { $node } não conhece nenhum líder e espera ouvir algum.

# stands = { $node } waits for more votes. It cannot tell whether they are late or will never come.
stands = { $node } espera mais votos. Não tem como saber se estão atrasados ou se nunca virão.

# leads = { $node } has recently heard from a quorum, and believes that it still leads term { $term }.
leads = { $node } ouviu um quórum há pouco e acredita que ainda lidera o mandato { $term }.

# unheard = { $node } has not heard from a quorum lately. It cannot tell whether the others have elected a new leader.
unheard = { $node } não tem ouvido um quórum. Não tem como saber se os outros elegeram um novo líder.

# paused = { $node } is paused, and notices nothing.
paused = { $node } está pausado e não percebe nada.

# down = { $node } is down. Of all that it knew, only what is on its disk remains.
down = { $node } está parado. Do que sabia, resta só o que está no disco.

# just-now = heard from just now
just-now = ouvido agora há pouco

# ago = last heard from { $time } ago
ago = ouvido há { $time }

# as-leader = { $heard }, as the leader of term { $term }
as-leader = { $heard }, como líder do mandato { $term }

# as-candidate = { $heard }, as a candidate in term { $term }
as-candidate = { $heard }, como candidato no mandato { $term }

# never = not heard from since startup
never = sem notícias desde que iniciou

# never-short = no news
never-short = nada

# acknowledged = has acknowledged the log up to entry { $index }
acknowledged = confirmou o log até a entrada { $index }

# silent = { $node } no longer hears from { $leader }.
silent = { $node } já não ouve { $leader }.
