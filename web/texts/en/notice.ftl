# Notices at the top of the app.

# An error as a sentence.
problem = { CAPITAL($error) }.

# Opening a run
bad-link = { CAPITAL($error) }. A new run was started instead.
ignored-link = { CAPITAL($error) }. The current run will continue.
not-a-text = The file cannot be opened: { $error }.
unreadable-file = The browser could not read this file.
incomplete-file = This file is incomplete, because it ends in the middle of its content. Save or download it again.
foreign-file = This file holds no run, lesson, task or progress that Glassraft could open. Exported pictures and events are meant for other programs.
older-run = This run was recorded by an earlier version of Glassraft. Some of its requests get different responses in this version, so it may unfold differently.
bad-lesson = This lesson cannot be played. Line { $line }: { $reason }.
bad-task = This task cannot be opened. Line { $line }: { $reason }.
lesson-changed = The lesson has changed since this run was made in it, so the run is shown on its own.

# The last session
restored = Your last session, from { $saved }, has been restored.
usual-address-taken = Another program is using { $address }, where this browser keeps your sessions and progress. If that program is Glassraft, continue there. Otherwise, stop it and start Glassraft again.
run-replaced = Your run has been set aside.
not-restored = Your last session could not be restored. { $reason }
not-saved = This session cannot be saved automatically. { $reason }

# During a run
past-changed = You changed the past, which started the branch “{ $branch }”.
watched-only = You can only watch { $parent }, so your action started { $branch } in this tab.
# $promise is the name of a property, such as Election Safety.
promise-broken = { $promise } was violated: { $evidence }.
answer-first = Choose an answer first.
how-to-stop-presenting = Press X to stop presenting.

# The process that runs the cluster, or counts votes
disconnected = The connection to the cluster was lost, so you are seeing its last known state. Reload the page to reconnect.
token-missing = This address lacks the token, so you are seeing a new simulation instead. Open the whole address that Glassraft printed when it started.
phones-disconnected = The connection to the phones was lost. Finish the lesson without voting, or reload the page to reconnect.
no-answer = The cluster is not responding.
diverged = The run in this tab has diverged from the cluster's: { $error }. Please reload the page and report this as a bug.

# Why a command fails
not-possible = That is not possible: { $error }.
run-too-long = This run stops here, because a longer one could not be saved. You can still go back in it, or start a new one.
run-too-large = That is not possible, because the run would become too large to be saved.
no-room-for-branch = This needs a new branch, but the run has no room for one. Deleting the old branch “{ $branch }” would make room.
make-room = Delete it and continue
may-only-watch = You can watch this run, but you cannot change it.
programs-cannot-go-back = Running programs cannot be rewound, so you can change a live cluster only at its latest moment.
damaged-session = The saved session could not be restored ({ $error }). It is still in your list of sessions.

language-missing = This language could not be loaded. Check your connection and select it again.
run-started = A new run has begun. The previous one still has its data.
