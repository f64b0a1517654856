# request = { $leader } receives { $entry } from a reader and writes a card.
request = { $leader } recibe { $entry } de un lector y escribe una ficha.

# copies = { $leader } sends copies of { $entry } to its assistants.
copies = { $leader } envía { $entry } en copia a sus ayudantes.

# acknowledge = The assistants send a receipt for each copy.
acknowledge = Los ayudantes envían un recibo por cada copia.

# success = With a majority, { $entry } is final, and the reader is told OK.
success = Con una mayoría, { $entry } queda en firme, y al lector le dicen OK.

# catalogs = Each assistant that hears the news files { $entry } in its catalog.
catalogs = Cada ayudante que se entera archiva { $entry } en su catálogo.

# no-heartbeats = The head librarian has fallen silent.
no-heartbeats = Ya no hay noticias del jefe.

# no-leader = The post of head librarian is vacant.
no-leader = El puesto de jefe está vacante.

# random-wait = Each assistant waits for a random time before it applies for the post.
random-wait = Cada ayudante espera un tiempo al azar antes de presentarse.

# wait = Each assistant waits for a while before it applies for the post.
wait = Cada ayudante espera un rato antes de presentarse.

# refuse-for-log = { $voter } refuses { $candidate }, because its own cards are more up-to-date.
refuse-for-log = { $voter } tiene fichas más al día y dice que no a { $candidate }.

# rival = { $node } also applies for tenure { $term }.
rival = { $node } también se presenta para el periodo { $term }.

# cut-off = Most assistants no longer hear from the head librarian, so their patience is running out.
cut-off = La mayoría ya no sabe nada de la dirección y se le acaba la paciencia.

# retries = Nobody has got the post, so the assistants apply for one tenure after another.
retries = Nadie ha obtenido el puesto, así que las candidaturas se suceden.

# stands-in-vain = { $node } cannot reach most of the others, so it applies for one tenure after another.
stands-in-vain = { $node } no llega a la mayoría de los demás, así que se presenta una y otra vez.

# series = Each further book comes as soon as the last is final, and takes the same course.
series = Cada libro siguiente llega en cuanto el anterior queda en firme, y sigue el mismo curso.
