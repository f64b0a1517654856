# The phases of a write and an election in the library.

request = { $leader } receives { $entry } from a reader and writes a card.
copies = { $leader } sends copies of { $entry } to its assistants.
acknowledge = The assistants send a receipt for each copy.
success = With a majority, { $entry } is final, and the reader is told OK.
catalogs = Each assistant that hears the news files { $entry } in its catalog.
no-heartbeats = The head librarian has fallen silent.
no-leader = The post of head librarian is vacant.
random-wait = Each assistant waits for a random time before it applies for the post.
wait = Each assistant waits for a while before it applies for the post.
refuse-for-log = { $voter } refuses { $candidate }, because its own cards are more up-to-date.
rival = { $node } also applies for tenure { $term }.
cut-off = Most assistants no longer hear from the head librarian, so their patience is running out.
retries = Nobody has got the post, so the assistants apply for one tenure after another.
stands-in-vain = { $node } cannot reach most of the others, so it applies for one tenure after another.
series = Each further book comes as soon as the last is final, and takes the same course.
