# language = en-GB
language = pt-BR

# open-dialog = Sessions
open-dialog = Sessões

# open-dialog-hint = Save this session or open a saved one
open-dialog-hint = Salvar esta sessão ou abrir uma já salva

# title = Sessions
title = Sessões

# note = You can save up to { $named } sessions in this browser, each up to { $mebibytes } MiB in size. The current run is saved automatically every second and restored after a reload or a crash. The last { $unnamed } unsaved runs in which you took an action are also kept.
note = Você pode salvar até { $named } sessões neste navegador, cada uma com até { $mebibytes } MiB. A execução atual é salva automaticamente a cada segundo e restaurada se a página for recarregada ou travar. Também ficam guardadas as últimas { $unnamed } execuções não salvas em que você fez alguma ação.

# name = Save this session as
name = Salvar esta sessão como

# name-example = Lecture 4: elections
name-example = Aula 4: eleições

# name-hint = The session is saved with all its branches and your current position
name-hint = A sessão é salva com todos os ramos e com a sua posição atual

# save = Save
save = Salvar

# save-hint = Save this session in this browser
save-hint = Salvar esta sessão neste navegador

# named = Saved
named = Salvas

# unnamed = Recent unsaved runs
unnamed = Recentes não salvas

# empty = No saved sessions.
empty = Nenhuma sessão salva.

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
    [1] 1 nó
   *[other] { $nodes } nós
} · { $events ->
    [0] não iniciada
    [1] 1 evento
   *[other] { GROUPED($events) } eventos
} · { $actions ->
    [1] 1 ação
   *[other] { GROUPED($actions) } ações
} · { $branches ->
    [1] 1 ramo
   *[other] { $branches } ramos
}

# damaged = { $count ->
#     [one] One other session is damaged and cannot be listed. It has not been deleted.
#    *[other] { $count } other sessions are damaged and cannot be listed. They have not been deleted.
# }
damaged = { $count ->
    [1] Outra sessão está danificada e não pode ser listada. Ela não foi excluída.
   *[other] Outras { $count } sessões estão danificadas e não podem ser listadas. Elas não foram excluídas.
}

# open = Open
open = Abrir

# rename = Rename
rename = Renomear

# new-name = New name. Press Enter to save or Esc to cancel
new-name = Novo nome. Tecle Enter para salvar ou Esc para cancelar

# export = Export
export = Exportar

# delete = Delete
delete = Excluir

# button-hint = { $button }: { $session }
button-hint = { $button }: { $session }

# was-saved = Saved as “{ $name }”.
was-saved = Salva como “{ $name }”.

# exists = A session named “{ $name }” already exists.
exists = Já existe uma sessão chamada “{ $name }”.

# replace = Replace
replace = Substituir

# was-deleted = Deleted “{ $name }”.
was-deleted = “{ $name }” foi excluída.

# undo = Undo
undo = Desfazer

# start-new-run = Start a new run
start-new-run = Nova execução

# no-storage = Sessions cannot be saved because this is a private window or storage is blocked. To keep a run, copy its link or save it as a file.
no-storage = Não é possível salvar sessões porque esta janela é privativa ou o armazenamento está bloqueado. Para guardar uma execução, copie o link ou salve-a em um arquivo.

# storage-full = The browser's storage is full. Delete a session or export this one to a file.
storage-full = O armazenamento do navegador está cheio. Exclua uma sessão ou exporte esta para um arquivo.

# too-large = This session takes up { GROUPED($bytes) } bytes, but the limit is { GROUPED($limit) }.
too-large = Esta sessão ocupa { GROUPED($bytes) } bytes, mas o limite é { GROUPED($limit) }.

# too-many = You have reached the limit of { $limit } sessions. Delete one first.
too-many = Você atingiu o limite de { $limit } sessões. Exclua uma primeiro.

# exceeds-limits = This session is too large to save: { $error }. The last saved version has been kept.
exceeds-limits = Esta sessão é grande demais para ser salva: { $error }. A última versão salva foi mantida.

# name-taken = Another session is already named “{ $name }”.
name-taken = Outra sessão já se chama “{ $name }”.

# not-found = This session has been deleted.
not-found = Esta sessão foi excluída.

# invalid = This session is damaged and cannot be opened: { $error }. You can still export it.
invalid = Esta sessão está danificada e não pode ser aberta: { $error }. Ainda é possível exportá-la.

# not-a-text = This session is damaged and cannot be opened, because its contents are not text.
not-a-text = Esta sessão está danificada e não pode ser aberta, porque seu conteúdo não é texto.

# database-error = The browser's database reported an error. { $error }
database-error = O banco de dados do navegador informou um erro. { $error }
