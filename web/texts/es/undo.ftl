# undo = Undo { $what }
undo = Deshacer { $what }

# redo = Redo { $what }
redo = Rehacer { $what }

# nothing = Nothing to undo
nothing = Nada que deshacer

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
    [crash] la caída
    [restart] el reinicio
    [pause] la pausa
    [write] la escritura
    [read] la lectura
    [delete] el borrado
    [request] la petición
    [partition] la partición
    [cut] el corte
    [heal] la reparación
    [message] el fallo del mensaje
    [election] la elección
    [setting] el ajuste
    [members] el cambio de miembros
    [question] la pregunta
   *[other] la última acción
}

# undo-key = Ctrl-Z
undo-key = Ctrl+Z

# redo-key = Ctrl-Y
redo-key = Ctrl+Y

# help = undo / redo
help = deshacer / rehacer

# other-ending = The other ending:
other-ending = El otro desenlace:
