# undo = Undo { $what }
undo = Desfazer { $what }

# redo = Redo { $what }
redo = Refazer { $what }

# nothing = Nothing to undo
nothing = Nada a desfazer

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
    [crash] a queda
    [restart] o reinício
    [pause] a pausa
    [write] a escrita
    [read] a leitura
    [delete] a exclusão
    [request] a requisição
    [partition] a partição
    [cut] o corte
    [heal] a religação
    [message] a falha da mensagem
    [election] a eleição
    [setting] o ajuste
    [members] a mudança de membros
    [question] a pergunta
   *[other] a última ação
}

# undo-key = Ctrl-Z
undo-key = Ctrl+Z

# redo-key = Ctrl-Y
redo-key = Ctrl+Y

# help = undo / redo
help = desfazer / refazer

# other-ending = The other ending:
other-ending = O outro desfecho:
