# no-node = No node is running, so none can take the request.
no-node = Nenhum nó está no ar para receber a requisição.

# character = To use { $character } here, type the command in the console.
character = Para usar { $character } aqui, digite o comando no console.

# no-key = Type a key.
no-key = Digite uma chave.

# needs-slash = A ZooKeeper path must begin with `/`.
needs-slash = Um caminho do ZooKeeper deve começar com `/`.

# has-slash = A Consul key must not begin with `/`.
has-slash = Uma chave do Consul não pode começar com `/`.

# write-it = Write
write-it = Escrever

# in-new-run = in a new run
in-new-run = em nova execução

# other-field = switch field
other-field = mudar de campo

# earlier = history
earlier = histórico

# close = close
close = fechar

# type-key = type
type-key = digitar

# what-if-key = what if …
what-if-key = e se…

# anew-key = new run
anew-key = nova execução

# speaker-key = notes
speaker-key = notas

# wake-key = resume { $node }
wake-key = retomar { $node }

# run-before = brings back the previous run, with all its branches
run-before = recupera a execução anterior, com todos os ramos

# step-write-key = write in steps
step-write-key = passo a passo

# time-moves = Playing
time-moves = Rodando

# time-waits = Waiting for you
time-waits = Esperando você

# time-is-paused = Paused
time-is-paused = Pausado
