# problem = { CAPITAL($error) }.
problem = { CAPITAL($error) }.

# bad-link = { CAPITAL($error) }. A new run was started instead.
bad-link = { CAPITAL($error) }. Uma nova execução foi iniciada.

# ignored-link = { CAPITAL($error) }. The current run will continue.
ignored-link = { CAPITAL($error) }. A execução atual vai continuar.

# not-a-text = The file cannot be opened: { $error }.
not-a-text = Não foi possível abrir o arquivo: { $error }.

# unreadable-file = The browser could not read this file.
unreadable-file = O navegador não conseguiu ler este arquivo.

# incomplete-file = This file is incomplete, because it ends in the middle of its content. Save or download it again.
incomplete-file = Este arquivo está incompleto, pois termina no meio do conteúdo. Salve-o ou baixe-o de novo.

# foreign-file = This file holds no run, lesson, task or progress that Glassraft could open. Exported pictures and events are meant for other programs.
foreign-file = Este arquivo não contém execução, lição, tarefa nem progresso que o Glassraft possa abrir. Imagens e eventos exportados são para outros programas.

# older-run = This run was recorded by an earlier version of Glassraft. Some of its requests get different responses in this version, so it may unfold differently.
older-run = Esta execução foi registrada por uma versão anterior do Glassraft. Nesta versão, algumas requisições recebem outras respostas, então ela pode se desenrolar de outro modo.

# bad-lesson = This lesson cannot be played. Line { $line }: { $reason }.
bad-lesson = Não é possível rodar esta lição. Linha { $line }: { $reason }.

# bad-task = This task cannot be opened. Line { $line }: { $reason }.
bad-task = Não é possível abrir esta tarefa. Linha { $line }: { $reason }.

# lesson-changed = The lesson has changed since this run was made in it, so the run is shown on its own.
lesson-changed = A lição mudou desde que esta execução foi feita nela, por isso a execução é mostrada sozinha.

# restored = Your last session, from { $saved }, has been restored.
restored = Sua última sessão, de { $saved }, foi restaurada.

# usual-address-taken = Another program is using { $address }, where this browser keeps your sessions and progress. If that program is Glassraft, continue there. Otherwise, stop it and start Glassraft again.
usual-address-taken = Outro programa está usando { $address }, onde este navegador guarda suas sessões e seu progresso. Se esse programa for o Glassraft, continue por lá. Caso contrário, encerre-o e inicie o Glassraft de novo.

# run-replaced = Your run has been set aside.
run-replaced = Sua execução foi guardada à parte.

# not-restored = Your last session could not be restored. { $reason }
not-restored = Não foi possível restaurar sua última sessão. { $reason }

# not-saved = This session cannot be saved automatically. { $reason }
not-saved = Esta sessão não pode ser salva automaticamente. { $reason }

# past-changed = You changed the past, which started the branch “{ $branch }”.
past-changed = Você mudou o passado, o que criou o ramo “{ $branch }”.

# watched-only = You can only watch { $parent }, so your action started { $branch } in this tab.
watched-only = Como você só pode assistir a { $parent }, sua ação criou { $branch } nesta aba.

# promise-broken = { $promise } was violated: { $evidence }.
promise-broken = A propriedade { $promise } foi violada: { $evidence }.

# answer-first = Choose an answer first.
answer-first = Escolha uma resposta primeiro.

# how-to-stop-presenting = Press X to stop presenting.
how-to-stop-presenting = Pressione X para sair da apresentação.

# disconnected = The connection to the cluster was lost, so you are seeing its last known state. Reload the page to reconnect.
disconnected = A conexão com o cluster caiu, e você está vendo o último estado conhecido. Recarregue a página para se reconectar.

# token-missing = This address lacks the token, so you are seeing a new simulation instead. Open the whole address that Glassraft printed when it started.
token-missing = Falta o token neste endereço, por isso você está vendo uma nova simulação. Abra o endereço completo que o Glassraft mostrou ao iniciar.

# phones-disconnected = The connection to the phones was lost. Finish the lesson without voting, or reload the page to reconnect.
phones-disconnected = A conexão com os celulares caiu. Termine a lição sem votação ou recarregue a página para se reconectar.

# no-answer = The cluster is not responding.
no-answer = O cluster não está respondendo.

# diverged = The run in this tab has diverged from the cluster's: { $error }. Please reload the page and report this as a bug.
diverged = A execução nesta aba divergiu da do cluster: { $error }. Recarregue a página e relate este bug, por favor.

# not-possible = That is not possible: { $error }.
not-possible = Isso não é possível: { $error }.

# run-too-long = This run stops here, because a longer one could not be saved. You can still go back in it, or start a new one.
run-too-long = Esta execução para aqui, porque uma mais longa não poderia ser salva. Você ainda pode voltar nela ou começar outra.

# run-too-large = That is not possible, because the run would become too large to be saved.
run-too-large = Isso não é possível, porque a execução ficaria grande demais para ser salva.

# no-room-for-branch = This needs a new branch, but the run has no room for one. Deleting the old branch “{ $branch }” would make room.
no-room-for-branch = É preciso um novo ramo, mas ele não cabe na execução. Excluir o ramo antigo “{ $branch }” abriria espaço.

# make-room = Delete it and continue
make-room = Excluir e continuar

# may-only-watch = You can watch this run, but you cannot change it.
may-only-watch = Você pode assistir a esta execução, mas não alterá-la.

# programs-cannot-go-back = Running programs cannot be rewound, so you can change a live cluster only at its latest moment.
programs-cannot-go-back = Programas em execução não voltam no tempo, por isso um cluster ao vivo só pode ser alterado no momento mais recente.

# damaged-session = The saved session could not be restored ({ $error }). It is still in your list of sessions.
damaged-session = Não foi possível restaurar a sessão salva ({ $error }). Ela continua na sua lista de sessões.

# language-missing = This language could not be loaded. Check your connection and select it again.
language-missing = Não foi possível carregar este idioma. Verifique a conexão e selecione-o de novo.

# run-started = A new run has begun. The previous one still has its data.
run-started = Uma nova execução começou. A anterior mantém seus dados.
