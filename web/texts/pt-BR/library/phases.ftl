# request = { $leader } receives { $entry } from a reader and writes a card.
request = { $leader } recebe { $entry } de um leitor e escreve uma ficha.

# copies = { $leader } sends copies of { $entry } to its assistants.
copies = { $leader } envia { $entry } em cópia aos auxiliares.

# acknowledge = The assistants send a receipt for each copy.
acknowledge = Os auxiliares enviam um recibo para cada cópia.

# success = With a majority, { $entry } is final, and the reader is told OK.
success = Com a maioria, { $entry } vale em definitivo, e o leitor recebe um OK.

# catalogs = Each assistant that hears the news files { $entry } in its catalog.
catalogs = Cada auxiliar que fica sabendo arquiva { $entry } no catálogo.

# no-heartbeats = The head librarian has fallen silent.
no-heartbeats = Não há mais notícias do bibliotecário-chefe.

# no-leader = The post of head librarian is vacant.
no-leader = O cargo de bibliotecário-chefe está vago.

# random-wait = Each assistant waits for a random time before it applies for the post.
random-wait = Cada auxiliar espera um tempo aleatório antes de se candidatar.

# wait = Each assistant waits for a while before it applies for the post.
wait = Cada auxiliar espera um pouco antes de se candidatar.

# refuse-for-log = { $voter } refuses { $candidate }, because its own cards are more up-to-date.
refuse-for-log = { $voter } tem fichas mais atualizadas e nega apoio a { $candidate }.

# rival = { $node } also applies for tenure { $term }.
rival = { $node } também se candidata para a gestão { $term }.

# cut-off = Most assistants no longer hear from the head librarian, so their patience is running out.
cut-off = A maioria já não tem notícias da chefia e vai perdendo a paciência.

# retries = Nobody has got the post, so the assistants apply for one tenure after another.
retries = Ninguém conseguiu o cargo, então as candidaturas se sucedem.

# stands-in-vain = { $node } cannot reach most of the others, so it applies for one tenure after another.
stands-in-vain = { $node } não alcança a maioria dos outros, então se candidata uma vez após a outra.

# series = Each further book comes as soon as the last is final, and takes the same course.
series = Cada novo livro chega assim que o anterior vale em definitivo, e segue o mesmo caminho.
