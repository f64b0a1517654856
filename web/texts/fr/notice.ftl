# problem = { CAPITAL($error) }.
problem = { CAPITAL($error) }.

# bad-link = { CAPITAL($error) }. A new run was started instead.
bad-link = { CAPITAL($error) }. Une nouvelle exécution a démarré.

# ignored-link = { CAPITAL($error) }. The current run will continue.
ignored-link = { CAPITAL($error) }. L’exécution en cours se poursuit.

# not-a-text = The file cannot be opened: { $error }.
not-a-text = Impossible d’ouvrir le fichier : { $error }.

# unreadable-file = The browser could not read this file.
unreadable-file = Le navigateur n’a pas pu lire ce fichier.

# incomplete-file = This file is incomplete, because it ends in the middle of its content. Save or download it again.
incomplete-file = Ce fichier est incomplet, car il s’arrête au milieu de son contenu. Enregistrez-le ou téléchargez-le à nouveau.

# foreign-file = This file holds no run, lesson, task or progress that Glassraft could open. Exported pictures and events are meant for other programs.
foreign-file = Ce fichier ne contient ni exécution, ni leçon, ni défi, ni progression que Glassraft puisse ouvrir. Les images et les événements exportés sont destinés à d’autres programmes.

# older-run = This run was recorded by an earlier version of Glassraft. Some of its requests get different responses in this version, so it may unfold differently.
older-run = Cette exécution a été enregistrée par une version antérieure de Glassraft. Certaines de ses requêtes reçoivent une autre réponse dans cette version ; elle peut donc se dérouler autrement.

# bad-lesson = This lesson cannot be played. Line { $line }: { $reason }.
bad-lesson = Impossible de jouer cette leçon. Ligne { $line } : { $reason }.

# bad-task = This task cannot be opened. Line { $line }: { $reason }.
bad-task = Impossible d’ouvrir cet exercice. Ligne { $line } : { $reason }.

# lesson-changed = The lesson has changed since this run was made in it, so the run is shown on its own.
lesson-changed = La leçon a changé depuis que cette exécution y a été faite ; l’exécution est donc affichée seule.

# restored = Your last session, from { $saved }, has been restored.
restored = Votre dernière session ({ $saved }) a été restaurée.

# usual-address-taken = Another program is using { $address }, where this browser keeps your sessions and progress. If that program is Glassraft, continue there. Otherwise, stop it and start Glassraft again.
usual-address-taken = Un autre programme utilise { $address }, où ce navigateur conserve vos sessions et votre progression. Si ce programme est Glassraft, continuez à cette adresse. Sinon, arrêtez-le et relancez Glassraft.

# run-replaced = Your run has been set aside.
run-replaced = Votre exécution a été mise de côté.

# not-restored = Your last session could not be restored. { $reason }
not-restored = Votre dernière session n’a pas pu être restaurée. { $reason }

# not-saved = This session cannot be saved automatically. { $reason }
not-saved = Enregistrement automatique de la session impossible. { $reason }

# past-changed = You changed the past, which started the branch “{ $branch }”.
past-changed = Vous avez modifié le passé, ce qui a créé la branche « { $branch } ».

# watched-only = You can only watch { $parent }, so your action started { $branch } in this tab.
watched-only = Vous ne pouvez qu’observer { $parent } ; votre action a donc créé { $branch } dans cet onglet.

# promise-broken = { $promise } was violated: { $evidence }.
promise-broken = La propriété « { $promise } » a été violée : { $evidence }.

# answer-first = Choose an answer first.
answer-first = Choisissez d’abord une réponse.

# how-to-stop-presenting = Press X to stop presenting.
how-to-stop-presenting = Appuyez sur X pour ne plus projeter.

# disconnected = The connection to the cluster was lost, so you are seeing its last known state. Reload the page to reconnect.
disconnected = La connexion au cluster est perdue : vous voyez son dernier état connu. Rechargez la page pour vous reconnecter.

# token-missing = This address lacks the token, so you are seeing a new simulation instead. Open the whole address that Glassraft printed when it started.
token-missing = Il manque le jeton dans cette adresse, donc vous voyez une nouvelle simulation à la place. Ouvrez l’adresse complète que Glassraft a affichée au démarrage.

# phones-disconnected = The connection to the phones was lost. Finish the lesson without voting, or reload the page to reconnect.
phones-disconnected = La connexion aux téléphones est perdue. Terminez la leçon sans vote, ou rechargez la page pour vous reconnecter.

# no-answer = The cluster is not responding.
no-answer = Le cluster ne répond pas.

# diverged = The run in this tab has diverged from the cluster's: { $error }. Please reload the page and report this as a bug.
diverged = L’exécution de cet onglet a divergé de celle du cluster : { $error }. Veuillez recharger la page et signaler ce bug.

# not-possible = That is not possible: { $error }.
not-possible = Ce n’est pas possible : { $error }.

# run-too-long = This run stops here, because a longer one could not be saved. You can still go back in it, or start a new one.
run-too-long = Cette exécution s’arrête ici, car une exécution plus longue ne pourrait pas être enregistrée. Vous pouvez y revenir en arrière ou en commencer une autre.

# run-too-large = That is not possible, because the run would become too large to be saved.
run-too-large = Ce n’est pas possible, car l’exécution deviendrait trop volumineuse pour être enregistrée.

# no-room-for-branch = This needs a new branch, but the run has no room for one. Deleting the old branch “{ $branch }” would make room.
no-room-for-branch = Il faut une nouvelle branche, mais l’exécution n’a plus de place. Supprimer l’ancienne branche « { $branch } » en libérerait.

# make-room = Delete it and continue
make-room = La supprimer et continuer

# may-only-watch = You can watch this run, but you cannot change it.
may-only-watch = Vous pouvez observer cette exécution, mais pas la modifier.

# programs-cannot-go-back = Running programs cannot be rewound, so you can change a live cluster only at its latest moment.
programs-cannot-go-back = Un programme en marche ne peut pas revenir en arrière : un cluster en direct ne se modifie donc qu’au moment présent.

# damaged-session = The saved session could not be restored ({ $error }). It is still in your list of sessions.
damaged-session = La session enregistrée n’a pas pu être restaurée ({ $error }). Elle figure toujours dans votre liste de sessions.

# language-missing = This language could not be loaded. Check your connection and select it again.
language-missing = Cette langue n’a pas pu être chargée. Vérifiez votre connexion et sélectionnez-la de nouveau.

# run-started = A new run has begun. The previous one still has its data.
run-started = Une nouvelle exécution a commencé. La précédente garde ses données.
