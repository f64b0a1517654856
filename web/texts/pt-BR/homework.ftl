# title = Check homework
title = Corrigir tarefas

# note = Paste one link per line, or open a table exported from your learning platform. Each link is replayed in this browser, and nothing is uploaded.
note = Cole um link por linha ou abra uma tabela exportada da sua plataforma de ensino. Cada link é reexecutado neste navegador, e nada é enviado para fora.

# not-stored = The browser stores no names or marks, so save the result before you reload or close this tab.
not-stored = O navegador não armazena nomes nem notas, então salve o resultado antes de recarregar ou fechar esta aba.

# task = Task
task = Tarefa

# any-task = detect from links
any-task = detectar pelos links

# open-task = Open assignment or task
open-task = Abrir trabalho ou tarefa

# cancel = Cancel
cancel = Cancelar

# progress = { $done } of { $links } checked
progress = Corrigidos: { $done } de { $links }

# judged-by = Checked against the task { $task } ({ $origin }).
judged-by = Correção feita com base na tarefa { $task } ({ $origin }).

# summary = { $links ->
#     [one] 1 line
#    *[other] { $links } lines
# }: { $solved } solved, { $open } open, { $copies ->
#     [one] 1 copy
#    *[other] { $copies } copies
# }, { $errors ->
#     [one] 1 error
#    *[other] { $errors } errors
# }
summary = { $links ->
    [1] 1 linha
   *[other] { $links } linhas
}: { $solved } com solução, { $open } em aberto, { $copies ->
    [1] 1 cópia
   *[other] { $copies } cópias
}, { $errors ->
    [1] 1 erro
   *[other] { $errors } erros
}

# save = Save as CSV
save = Salvar em CSV

# fill-gradebook = Fill a gradebook
fill-gradebook = Preencher livro de notas

# scale-to = Scale the marks to
scale-to = Converter para nota máxima

# zero-missing = Enter 0 for missing work
zero-missing = Lançar 0 para quem não entregou

# out-of = The grades are out of { $points }.
out-of = A nota máxima é { $points }.

# credit-note = In the CSV file, a solved task earns a credit of 1.
credit-note = No arquivo CSV, uma solução completa vale 1.

# gradebook-note = Open the CSV file that you exported from Moodle, Canvas, Brightspace or Blackboard.
gradebook-note = Abra o arquivo CSV que você exportou do Moodle, Canvas, Brightspace ou Blackboard.

# column = Column
column = Coluna

# choose-column = choose one
choose-column = escolha uma

# save-gradebook = Save the gradebook
save-gradebook = Salvar livro de notas

# results = Results
results = Resultados

# line = Line
line = Linha

# name = Name
name = Nome

# verdict = Verdict
verdict = Situação

# actions = Actions
actions = Ações

# remark = Note
remark = Observação

# run = Run
run = Execução

# open-run = Open
open-run = Abrir

# solved = solved
solved = resolvida

# open = open
open = em aberto

# copy = copy
copy = cópia

# error = error
error = erro
