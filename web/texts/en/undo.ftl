# Undo and redo. $what is a variant of the message `what`.

undo = Undo { $what }
redo = Redo { $what }
nothing = Nothing to undo
what = { $kind ->
    [crash] the crash
    [restart] the restart
    [pause] the pause
    [write] the write
    [read] the read
    [delete] the deletion
    [request] the request
    [partition] the partition
    [cut] the cut
    [heal] the healing
    [message] the message fault
    [election] the election
    [setting] the setting
    [members] the member change
    [question] the question
   *[other] the last action
}
undo-key = Ctrl-Z
redo-key = Ctrl-Y
help = undo / redo

# Before an action that was undone and replaced, and its outcome.
other-ending = The other ending:
