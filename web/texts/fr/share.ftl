# link = Link
link = Lien

# link-note = The link contains the setup, the seed and every action. To share a particular moment, pause there first.
link-note = Le lien contient la configuration, la graine et toutes les actions. Pour partager un moment précis, mettez d’abord en pause à ce moment.

# link-to-screen = The link opens this screen. If any answer is covered here, the link covers them all.
link-to-screen = Le lien ouvre cet écran. Si une réponse est masquée ici, le lien les masque toutes.

# link-in-file-note = The app was opened from a file, so this link works only on this computer. To use it elsewhere, append the part from # onwards to the address of any other copy of Glassraft.
link-in-file-note = L’application a été ouverte depuis un fichier ; ce lien ne fonctionne donc que sur cet ordinateur. Pour l’utiliser ailleurs, ajoutez la partie qui commence par # à l’adresse de toute autre copie de Glassraft.

# link-too-long = This run has too many actions to fit in a link. Save it as a file instead.
link-too-long = Cette exécution compte trop d’actions pour tenir dans un lien. Enregistrez-la plutôt dans un fichier.

# link-length = { $count } characters
link-length = { $count } caractères

# copy = Copy link
copy = Copier le lien

# copied = Copied
copied = Copié

# not-copied = Blocked by the browser
not-copied = Bloqué par le navigateur

# qr-code = QR code
qr-code = QR code

# qr-code-too-long = This run has too many actions for a QR code that phones can scan from a projector. Share the link or a file instead.
qr-code-too-long = Cette exécution compte trop d’actions pour qu’un téléphone puisse scanner son QR code projeté. Partagez plutôt le lien ou un fichier.

# copy-frame = Copy embed code
copy-frame = Copier le code HTML

# copy-frame-hint = Copy HTML that embeds this moment in another web page
copy-frame-hint = Copier le code HTML qui intègre ce moment dans une autre page web

# frame = Glassraft: a simulated cluster
frame = Glassraft : un cluster simulé

# open-whole-page = Open in Glassraft
open-whole-page = Ouvrir dans Glassraft

# pictures = Image
pictures = Image

# pictures-note = What is shown at this moment, in the current theme.
pictures-note = Ce qui est affiché à cet instant, dans le thème actuel.

# picture = A simulated cluster
picture = Un cluster simulé

# picture-moment = { $events ->
#     [one] Glassraft at { $seconds } s, after 1 event
#    *[other] Glassraft at { $seconds } s, after { GROUPED($events) } events
# }
picture-moment = { $events ->
    [one] Glassraft à { $seconds } s, après { $events } événement
   *[other] Glassraft à { $seconds } s, après { GROUPED($events) } événements
}

# files = File
files = Fichier

# files-note = The file has the run with all its branches, and opens at this moment.
files-note = Le fichier contient l’exécution avec toutes ses branches, et s’ouvre à cet instant.

# save = Save run
save = Enregistrer

# open = Open a file…
open = Ouvrir un fichier…

# console-files = Console files
console-files = Fichiers de console

# console-files-note = These files are written by “etcdctl snapshot save” and read by “etcdutl snapshot status” and “restore”. They are lost when you close this tab.
console-files-note = Ces fichiers sont écrits par « etcdctl snapshot save » et lus par « etcdutl snapshot status » et « restore ». Ils disparaissent à la fermeture de cet onglet.

# add-file = Add file…
add-file = Ajouter un fichier…

# download-hint = Download
download-hint = Télécharger

# bytes = { $count ->
#     [one] 1 byte
#    *[other] { GROUPED($count) } bytes
# }
bytes = { $count ->
    [one] { $count } octet
   *[other] { GROUPED($count) } octets
}

# more = More
more = Plus

# events = Events
events = Événements

# events-note = Export all recorded events.
events-note = Exporter tous les événements enregistrés.

# text = Plain text
text = Texte brut

# json-lines = JSON Lines
json-lines = JSON Lines

# shiviz = ShiViz
shiviz = ShiViz

# perfetto = Perfetto
perfetto = Perfetto
