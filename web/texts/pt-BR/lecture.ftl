# write = Write
write = Escrever

# to-key = to
to-key = em

# no-value = Type a value and press Enter.
no-value = Digite um valor e tecle Enter.

# no-key = Type a key.
no-key = Digite uma chave.

# no-node = No node is running, so none can take the request.
no-node = Nenhum nó está no ar para receber a requisição.

# character = To use { $character } here, type the command in the console.
character = Para usar { $character } aqui, digite o comando no console.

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

# what-if = What if…
what-if = E se…

# suppose = Suppose…
suppose = Suponha…

# slow-leader = { $system ->
#     [redis] the primary is just slow?
#    *[other] the leader is just slow?
# }
slow-leader = { $system ->
    [redis] o primário só estiver lento?
   *[other] o líder só estiver lento?
}

# all-restart = all nodes restart at once?
all-restart = todos reiniciarem juntos?

# dies-after-ok = a crash follows the OK?
dies-after-ok = houver queda após o OK?

# needs-leader = There is no leader at the moment
needs-leader = No momento não há líder

# what-if-note = Pick one to see what happens.
what-if-note = Escolha uma opção para ver o que acontece.

# type-key = type
type-key = digitar

# what-if-key = what if
what-if-key = e se

# anew-key = new run
anew-key = nova execução

# speaker-key = notes
speaker-key = notas

# wake-key = resume { $node }
wake-key = retomar { $node }

# run-before = brings back the previous run, with all its branches
run-before = recupera a execução anterior, com todos os ramos
