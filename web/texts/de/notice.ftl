# problem = { CAPITAL($error) }.
problem = { CAPITAL($error) }.

# bad-link = { CAPITAL($error) }. A new run was started instead.
bad-link = { CAPITAL($error) }. Stattdessen beginnt ein neuer Lauf.

# ignored-link = { CAPITAL($error) }. The current run will continue.
ignored-link = { CAPITAL($error) }. Der aktuelle Lauf geht weiter.

# not-a-text = The file cannot be opened: { $error }.
not-a-text = Die Datei lässt sich nicht öffnen: { $error }.

# unreadable-file = The browser could not read this file.
unreadable-file = Der Browser konnte diese Datei nicht lesen.

# incomplete-file = This file is incomplete, because it ends in the middle of its content. Save or download it again.
incomplete-file = Diese Datei ist unvollständig, denn sie endet mitten in ihrem Inhalt. Speichere sie noch einmal oder lade sie erneut herunter.

# foreign-file = This file holds no run, lesson, task or progress that Glassraft could open. Exported pictures and events are meant for other programs.
foreign-file = Diese Datei enthält weder einen Lauf noch eine Lektion, eine Aufgabe oder einen Fortschritt, den Glassraft öffnen könnte. Exportierte Bilder und Ereignisse sind für andere Programme gedacht.

# older-run = This run was recorded by an earlier version of Glassraft. Some of its requests get different responses in this version, so it may unfold differently.
older-run = Dieser Lauf stammt aus einer früheren Version von Glassraft. Manche seiner Anfragen werden jetzt anders beantwortet, er kann also anders verlaufen.

# bad-lesson = This lesson cannot be played. Line { $line }: { $reason }.
bad-lesson = Diese Lektion lässt sich nicht abspielen. Zeile { $line }: { $reason }.

# bad-task = This task cannot be opened. Line { $line }: { $reason }.
bad-task = Diese Aufgabe lässt sich nicht öffnen. Zeile { $line }: { $reason }.

# lesson-changed = The lesson has changed since this run was made in it, so the run is shown on its own.
lesson-changed = Die Lektion hat sich geändert, seit dieser Lauf in ihr entstanden ist. Deshalb wird er ohne sie gezeigt.

# restored = Your last session, from { $saved }, has been restored.
restored = Deine letzte Sitzung ({ $saved }) wurde wiederhergestellt.

# usual-address-taken = Another program is using { $address }, where this browser keeps your sessions and progress. If that program is Glassraft, continue there. Otherwise, stop it and start Glassraft again.
usual-address-taken = Ein anderes Programm belegt { $address }, wo dieser Browser deine Sitzungen und deinen Fortschritt aufbewahrt. Ist es Glassraft, mach dort weiter. Andernfalls beende es und starte Glassraft neu.

# run-replaced = Your run has been set aside.
run-replaced = Dein Lauf wurde beiseitegelegt.

# not-restored = Your last session could not be restored. { $reason }
not-restored = Deine letzte Sitzung ließ sich nicht wiederherstellen. { $reason }

# not-saved = This session cannot be saved automatically. { $reason }
not-saved = Diese Sitzung lässt sich nicht automatisch speichern. { $reason }

# past-changed = You changed the past, which started the branch “{ $branch }”.
past-changed = Du hast die Vergangenheit geändert und damit den Zweig „{ $branch }“ begonnen.

# watched-only = You can only watch { $parent }, so your action started { $branch } in this tab.
watched-only = Bei { $parent } kannst du nur zusehen, deshalb hat deine Aktion in diesem Tab { $branch } begonnen.

# promise-broken = { $promise } was violated: { $evidence }.
promise-broken = { $promise } wurde verletzt: { $evidence }.

# answer-first = Choose an answer first.
answer-first = Wähle zuerst eine Antwort.

# how-to-stop-presenting = Press X to stop presenting.
how-to-stop-presenting = Drücke X, um den Vortrag zu beenden.

# disconnected = The connection to the cluster was lost, so you are seeing its last known state. Reload the page to reconnect.
disconnected = Die Verbindung zum Cluster ist abgerissen, du siehst also seinen letzten bekannten Zustand. Lade die Seite neu, um dich wieder zu verbinden.

# token-missing = This address lacks the token, so you are seeing a new simulation instead. Open the whole address that Glassraft printed when it started.
token-missing = Dieser Adresse fehlt das Token, deshalb siehst du stattdessen eine neue Simulation. Öffne die ganze Adresse, die Glassraft beim Start ausgegeben hat.

# phones-disconnected = The connection to the phones was lost. Finish the lesson without voting, or reload the page to reconnect.
phones-disconnected = Die Verbindung zu den Handys ist abgerissen. Beende die Lektion ohne Abstimmung oder lade die Seite neu, um dich wieder zu verbinden.

# no-answer = The cluster is not responding.
no-answer = Der Cluster antwortet nicht.

# diverged = The run in this tab has diverged from the cluster's: { $error }. Please reload the page and report this as a bug.
diverged = Der Lauf in diesem Tab weicht von dem des Clusters ab: { $error }. Bitte lade die Seite neu und melde diesen Fehler.

# not-possible = That is not possible: { $error }.
not-possible = Das geht nicht: { $error }.

# run-too-long = This run stops here, because a longer one could not be saved. You can still go back in it, or start a new one.
run-too-long = Dieser Lauf endet hier, weil sich ein längerer nicht speichern ließe. Du kannst darin zurückgehen oder einen neuen beginnen.

# run-too-large = That is not possible, because the run would become too large to be saved.
run-too-large = Das geht nicht, weil der Lauf zu groß zum Speichern würde.

# no-room-for-branch = This needs a new branch, but the run has no room for one. Deleting the old branch “{ $branch }” would make room.
no-room-for-branch = Dafür ist ein neuer Zweig nötig, aber der Lauf hat keinen Platz mehr. Das Löschen des alten Zweigs „{ $branch }“ würde Platz schaffen.

# make-room = Delete it and continue
make-room = Löschen und fortfahren

# may-only-watch = You can watch this run, but you cannot change it.
may-only-watch = Du kannst diesen Lauf ansehen, aber nicht ändern.

# programs-cannot-go-back = Running programs cannot be rewound, so you can change a live cluster only at its latest moment.
programs-cannot-go-back = Laufende Programme lassen sich nicht zurückspulen. Einen Live-Cluster kannst du daher nur im neuesten Moment ändern.

# damaged-session = The saved session could not be restored ({ $error }). It is still in your list of sessions.
damaged-session = Die gespeicherte Sitzung ließ sich nicht wiederherstellen ({ $error }). Sie steht weiterhin in deiner Sitzungsliste.

# language-missing = This language could not be loaded. Check your connection and select it again.
language-missing = Diese Sprache ließ sich nicht laden. Prüfe deine Verbindung und wähle sie erneut.

# run-started = A new run has begun. The previous one still has its data.
run-started = Ein neuer Lauf hat begonnen. Der vorige behält seine Daten.
