# undo = Undo { $what }
undo = Annuler { $what }

# redo = Redo { $what }
redo = Refaire { $what }

# nothing = Nothing to undo
nothing = Rien à annuler

# what = { $kind ->
#     [crash] the crash
#     [restart] the restart
#     [pause] the pause
#     [write] the write
#     [read] the read
#     [delete] the deletion
#     [request] the request
#     [partition] the partition
#     [cut] the cut
#     [heal] the healing
#     [message] the message fault
#     [election] the election
#     [setting] the setting
#     [members] the member change
#     [question] the question
#    *[other] the last action
# }
what = { $kind ->
    [crash] la panne
    [restart] le redémarrage
    [pause] la pause
    [write] l’écriture
    [read] la lecture
    [delete] la suppression
    [request] la requête
    [partition] la partition
    [cut] la coupure
    [heal] le rétablissement
    [message] l’incident
    [election] l’élection
    [setting] le réglage
    [members] le changement de membres
    [question] la question
   *[other] la dernière action
}

# undo-key = Ctrl-Z
undo-key = Ctrl+Z

# redo-key = Ctrl-Y
redo-key = Ctrl+Y

# help = undo / redo
help = annuler / refaire

# other-ending = The other ending:
other-ending = L’autre issue :
