# language = en-GB
language = fr-FR

# open-dialog = Sessions
open-dialog = Sessions

# open-dialog-hint = Save this session or open a saved one
open-dialog-hint = Enregistrer cette session ou en ouvrir une autre

# title = Sessions
title = Sessions

# note = You can save up to { $named } sessions in this browser, each up to { $mebibytes } MiB in size. The current run is saved automatically every second and restored after a reload or a crash. The last { $unnamed } unsaved runs in which you took an action are also kept.
note = Vous pouvez enregistrer dans ce navigateur jusqu’à { $named } sessions de { $mebibytes } Mio chacune au plus. L’exécution en cours est enregistrée automatiquement chaque seconde, puis restaurée après un rechargement ou un plantage. Les { $unnamed } dernières exécutions non enregistrées dans lesquelles vous avez agi sont aussi conservées.

# name = Save this session as
name = Nom de la session

# name-example = Lecture 4: elections
name-example = Cours 4 : élections

# name-hint = The session is saved with all its branches and your current position
name-hint = La session est enregistrée avec toutes ses branches et votre position actuelle

# save = Save
save = Enregistrer

# save-hint = Save this session in this browser
save-hint = Enregistrer la session dans ce navigateur

# named = Saved
named = Enregistrées

# unnamed = Recent unsaved runs
unnamed = Récentes, non enregistrées

# empty = No saved sessions.
empty = Aucune session.

# facts = { $nodes ->
#     [one] 1 node
#    *[other] { $nodes } nodes
# } · { $events ->
#     [0] not started
#     [one] 1 event
#    *[other] { GROUPED($events) } events
# } · { $actions ->
#     [one] 1 action
#    *[other] { GROUPED($actions) } actions
# } · { $branches ->
#     [one] 1 branch
#    *[other] { $branches } branches
# }
facts = { $nodes ->
    [one] { $nodes } nœud
   *[other] { $nodes } nœuds
} · { $events ->
    [0] non démarrée
    [1] 1 événement
   *[other] { GROUPED($events) } événements
} · { $actions ->
    [one] { $actions } action
   *[other] { GROUPED($actions) } actions
} · { $branches ->
    [one] { $branches } branche
   *[other] { $branches } branches
}

# damaged = { $count ->
#     [one] One other session is damaged and cannot be listed. It has not been deleted.
#    *[other] { $count } other sessions are damaged and cannot be listed. They have not been deleted.
# }
damaged = { $count ->
    [one] Une autre session est endommagée et ne peut pas être listée. Elle n’a pas été supprimée.
   *[other] { $count } autres sessions sont endommagées et ne peuvent pas être listées. Elles n’ont pas été supprimées.
}

# open = Open
open = Ouvrir

# rename = Rename
rename = Renommer

# new-name = New name. Press Enter to save or Esc to cancel
new-name = Nouveau nom. Appuyez sur Entrée pour enregistrer ou sur Échap pour annuler

# export = Export
export = Exporter

# delete = Delete
delete = Supprimer

# button-hint = { $button }: { $session }
button-hint = { $button } : { $session }

# was-saved = Saved as “{ $name }”.
was-saved = « { $name } » enregistrée.

# exists = A session named “{ $name }” already exists.
exists = Une session nommée « { $name } » existe déjà.

# replace = Replace
replace = Remplacer

# was-deleted = Deleted “{ $name }”.
was-deleted = « { $name } » supprimée.

# undo = Undo
undo = Annuler

# start-new-run = Start a new run
start-new-run = Nouvelle exécution

# no-storage = Sessions cannot be saved because this is a private window or storage is blocked. To keep a run, copy its link or save it as a file.
no-storage = Impossible d’enregistrer des sessions, car cette fenêtre est privée ou le stockage est bloqué. Pour garder une exécution, copiez son lien ou enregistrez-la dans un fichier.

# storage-full = The browser's storage is full. Delete a session or export this one to a file.
storage-full = Le stockage du navigateur est plein. Supprimez une session ou exportez celle-ci dans un fichier.

# too-large = This session takes up { GROUPED($bytes) } bytes, but the limit is { GROUPED($limit) }.
too-large = Cette session occupe { GROUPED($bytes) } octets, alors que la limite est de { GROUPED($limit) }.

# too-many = You have reached the limit of { $limit } sessions. Delete one first.
too-many = Vous avez atteint la limite de { $limit } sessions. Supprimez-en d’abord une.

# exceeds-limits = This session is too large to save: { $error }. The last saved version has been kept.
exceeds-limits = Cette session est trop volumineuse pour être enregistrée : { $error }. La dernière version enregistrée a été conservée.

# name-taken = Another session is already named “{ $name }”.
name-taken = Une autre session s’appelle déjà « { $name } ».

# not-found = This session has been deleted.
not-found = Cette session a été supprimée.

# invalid = This session is damaged and cannot be opened: { $error }. You can still export it.
invalid = Cette session est endommagée et ne peut pas être ouverte : { $error }. Vous pouvez toujours l’exporter.

# not-a-text = This session is damaged and cannot be opened, because its contents are not text.
not-a-text = Cette session est endommagée et ne peut pas être ouverte, car son contenu n’est pas du texte.

# database-error = The browser's database reported an error. { $error }
database-error = La base de données du navigateur a signalé une erreur. { $error }
