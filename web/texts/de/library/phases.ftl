# request = { $leader } receives { $entry } from a reader and writes a card.
request = { $leader } erhält { $entry } von einem Leser und schreibt eine Karte.

# copies = { $leader } sends copies of { $entry } to its assistants.
copies = { $leader } schickt { $entry } in Abschrift an seine Assistenten.

# acknowledge = The assistants send a receipt for each copy.
acknowledge = Die Assistenten quittieren jede Abschrift.

# success = With a majority, { $entry } is final, and the reader is told OK.
success = Mit einer Mehrheit ist { $entry } gültig, und der Leser hört ein OK.

# catalogs = Each assistant that hears the news files { $entry } in its catalog.
catalogs = Jeder Assistent, der davon erfährt, ordnet { $entry } in seinen Katalog ein.

# no-heartbeats = The head librarian has fallen silent.
no-heartbeats = Vom Leiter ist nichts mehr zu hören.

# no-leader = The post of head librarian is vacant.
no-leader = Die Stelle des Leiters ist frei.

# random-wait = Each assistant waits for a random time before it applies for the post.
random-wait = Jeder Assistent wartet eine zufällige Zeit, bevor er sich bewirbt.

# wait = Each assistant waits for a while before it applies for the post.
wait = Jeder Assistent wartet eine Weile, bevor er sich bewirbt.

# refuse-for-log = { $voter } refuses { $candidate }, because its own cards are more up-to-date.
refuse-for-log = { $voter } hat aktuellere Karten und sagt { $candidate } ab.

# rival = { $node } also applies for tenure { $term }.
rival = Auch { $node } bewirbt sich für Amtszeit { $term }.

# cut-off = Most assistants no longer hear from the head librarian, so their patience is running out.
cut-off = Die meisten hören nichts mehr von der Leitung, und ihre Geduld geht zu Ende.

# retries = Nobody has got the post, so the assistants apply for one tenure after another.
retries = Niemand hat die Stelle bekommen, also folgt eine Bewerbung auf die andere.

# stands-in-vain = { $node } cannot reach most of the others, so it applies for one tenure after another.
stands-in-vain = { $node } erreicht die meisten anderen nicht, also folgt eine Bewerbung auf die andere.

# series = Each further book comes as soon as the last is final, and takes the same course.
series = Jedes weitere Buch kommt, sobald das letzte gültig ist, und nimmt denselben Weg.
