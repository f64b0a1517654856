# request = { $leader } receives { $entry } from a reader and writes a card.
request = { $leader } reçoit { $entry } d’un lecteur et écrit une fiche.

# copies = { $leader } sends copies of { $entry } to its assistants.
copies = { $leader } envoie { $entry } en copie à ses adjoints.

# acknowledge = The assistants send a receipt for each copy.
acknowledge = Les adjoints envoient un reçu pour chaque copie.

# success = With a majority, { $entry } is final, and the reader is told OK.
success = Avec une majorité, { $entry } est définitive, et on répond OK au lecteur.

# catalogs = Each assistant that hears the news files { $entry } in its catalog.
catalogs = Chaque adjoint qui l’apprend classe { $entry } dans son catalogue.

# no-heartbeats = The head librarian has fallen silent.
no-heartbeats = Le chef ne donne plus de nouvelles.

# no-leader = The post of head librarian is vacant.
no-leader = Le poste de chef est vacant.

# random-wait = Each assistant waits for a random time before it applies for the post.
random-wait = Chaque adjoint attend une durée tirée au sort avant de briguer le poste.

# wait = Each assistant waits for a while before it applies for the post.
wait = Chaque adjoint attend un moment avant de briguer le poste.

# refuse-for-log = { $voter } refuses { $candidate }, because its own cards are more up-to-date.
refuse-for-log = { $voter } a des fiches plus à jour et dit non à { $candidate }.

# rival = { $node } also applies for tenure { $term }.
rival = { $node } brigue aussi le mandat { $term }.

# cut-off = Most assistants no longer hear from the head librarian, so their patience is running out.
cut-off = La plupart des assistants n’ont plus de nouvelles de la direction et perdent patience.

# retries = Nobody has got the post, so the assistants apply for one tenure after another.
retries = Personne n’a obtenu le poste, les candidatures se succèdent donc.

# stands-in-vain = { $node } cannot reach most of the others, so it applies for one tenure after another.
stands-in-vain = { $node } ne joint pas la plupart des autres et se porte donc candidat encore et encore.

# series = Each further book comes as soon as the last is final, and takes the same course.
series = Chaque livre suivant arrive dès que le précédent est définitif, et suit le même chemin.
