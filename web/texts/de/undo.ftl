# undo = Undo { $what }
undo = { $what } rückgängig

# redo = Redo { $what }
redo = { $what } wiederholen

# nothing = Nothing to undo
nothing = Rückgängig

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
    [crash] Absturz
    [restart] Neustart
    [pause] Pause
    [write] Write
    [read] Read
    [delete] Löschen
    [request] Anfrage
    [partition] Partition
    [cut] Trennung
    [heal] Reparatur
    [message] Störung
    [election] Wahl
    [setting] Einstellung
    [members] Mitgliederwechsel
    [question] Frage
   *[other] Letzte Aktion
}

# undo-key = Ctrl-Z
undo-key = Strg+Z

# redo-key = Ctrl-Y
redo-key = Strg+Y

# help = undo / redo
help = rückgängig / wiederholen

# other-ending = The other ending:
other-ending = Der andere Ausgang:
