

# change = Making a change
change = Un cambio

# write = Writing { $value }
write = Escritura de { $value }

# election = The election
election = La elección

# read = Reading { $key }
read = Lectura de { $key }

# recovery = { $node }'s recovery
recovery = La recuperación de { $node }

# members = The membership change
members = El cambio de miembros

# others = Recent stories:
others = Historias recientes:

# no-story = The next write or election will appear here, step by step.
no-story = La próxima escritura o elección se contará aquí paso a paso.

# rule = The rule that decided
rule = La regla que decidió

# variables = The message and the variables
variables = El mensaje y las variables

# only-message = The message
only-message = El mensaje

# other-checks = Other checks, and what the paper says
other-checks = Otras comprobaciones y el artículo

# asked = A client sends it to { $nodes }
asked = Un cliente la envía a { $nodes }

# forwarded = { $node } forwards it to the leader
forwarded = { $node } la reenvía al líder

# appended = { $nodes } appends { $entry } as entry { $index }
appended = { $nodes } añade { $entry } como entrada { $index }

# stored = { $count ->
#     [one] { $nodes } stores it
#    *[other] { $nodes } store it
# }
stored = { $count ->
    [one] { $nodes } la guarda
   *[other] { $nodes } la guardan
}

# acknowledged = { $count ->
#     [one] { $nodes } acknowledges it
#    *[other] { $nodes } acknowledge it
# }
acknowledged = { $count ->
    [one] { $nodes } acusa recibo
   *[other] { $nodes } acusan recibo
}

# decided = { $nodes } acknowledges it: a majority, so it is committed
decided = { $nodes } completa la mayoría: confirmada

# decided-by-disk = { $nodes }'s own disk completes a majority: committed
decided-by-disk = El disco de { $nodes } completa la mayoría: confirmada

# committed = { $nodes } commits it
committed = { $nodes } la confirma

# committed-with = { $nodes } commits it with an entry of term { $term }
committed-with = { $nodes } la confirma con una entrada del mandato { $term }

# applied = { $count ->
#     [one] { $nodes } applies it
#    *[other] { $nodes } apply it
# }
applied = { $count ->
    [one] { $nodes } la aplica
   *[other] { $nodes } la aplican
}

# applied-and-responded = { $nodes } applies it and responds
applied-and-responded = { $nodes } la aplica y responde

# learned = { $count ->
#     [one] { $nodes } learns of the commit and applies it
#    *[other] { $nodes } learn of the commit and apply it
# }
learned = { $count ->
    [one] { $nodes } se entera del commit y la aplica
   *[other] { $nodes } se enteran del commit y la aplican
}

# executed = { $count ->
#     [one] { $nodes } executes the command
#    *[other] { $nodes } execute the command
# }
executed = { $count ->
    [one] { $nodes } ejecuta el comando
   *[other] { $nodes } ejecutan el comando
}

# responded = The client receives its response
responded = El cliente recibe su respuesta

# failed = The client's request ends in an error
failed = La petición del cliente acaba en error

# refused = { $count ->
#     [one] { $nodes } rejects it: conflict
#    *[other] { $nodes } reject it: conflict
# }
refused = { $count ->
    [one] { $nodes } la rechaza: conflicto
   *[other] { $nodes } la rechazan: conflicto
}

# printed = kubectl prints { $text }
printed = kubectl imprime { $text }

# crashed = { $nodes } crashes
crashed = { $nodes } cae

# lost = { $nodes } crashes and loses it
lost = { $nodes } cae y la pierde

# cut-off = { $leader } is cut off from { $nodes }
cut-off = { $leader } queda aislado de { $nodes }

# reconnected = { $leader } can reach { $nodes } again
reconnected = { $leader } vuelve a comunicarse con { $nodes }

# healed = The network heals
healed = La red se restablece

# stepped-down = { $count ->
#     [one] { $nodes } steps down
#    *[other] { $nodes } step down
# }
stepped-down = { $count ->
    [one] { $nodes } deja el mando
   *[other] { $nodes } dejan el mando
}

# succeeded-with = { $nodes } takes over, and has the entry
succeeded-with = { $nodes } toma el relevo y tiene la entrada

# succeeded-without = { $nodes } takes over without the entry
succeeded-without = { $nodes } toma el relevo sin la entrada

# retried = { $nodes } appends the client's retry as entry { $index }
retried = { $nodes } añade el reintento del cliente como entrada { $index }

# overwritten = { $count ->
#     [one] { $nodes } overwrites it
#    *[other] { $nodes } overwrite it
# }
overwritten = { $count ->
    [one] { $nodes } la sobrescribe
   *[other] { $nodes } la sobrescriben
}

# superseded = { $nodes } commits a conflicting entry, so this one is lost
superseded = { $nodes } confirma una entrada en conflicto, así que esta se pierde

# replaced = { $count ->
#     [one] { $nodes } replaces its data with a snapshot
#    *[other] { $nodes } replace their data with a snapshot
# }
replaced = { $count ->
    [one] { $nodes } sustituye sus datos por un snapshot
   *[other] { $nodes } sustituyen sus datos por un snapshot
}

# polled = { $count ->
#     [one] { $nodes } starts a PreVote round
#    *[other] { $nodes } start a PreVote round
# }
polled = { $count ->
    [one] { $nodes } inicia una ronda de PreVote
   *[other] { $nodes } inician una ronda de PreVote
}

# stood = { $count ->
#     [one] { $nodes } starts an election
#    *[other] { $nodes } start an election
# }
stood = { $count ->
    [one] { $nodes } inicia una elección
   *[other] { $nodes } inician una elección
}

# stood-for = { $nodes } starts an election for term { $term }
stood-for = { $nodes } inicia la elección del mandato { $term }

# voted = { $count ->
#     [one] { $nodes } votes for { $candidate }
#    *[other] { $nodes } vote for { $candidate }
# }
voted = { $count ->
    [one] { $nodes } vota por { $candidate }
   *[other] { $nodes } votan por { $candidate }
}

# denied = { $count ->
#     [one] { $nodes } refuses to vote for { $candidate }
#    *[other] { $nodes } refuse to vote for { $candidate }
# }
denied = { $count ->
    [one] { $nodes } niega el voto a { $candidate }
   *[other] { $nodes } niegan el voto a { $candidate }
}

# counted = { $count ->
#     [one] { $candidate } receives the vote of { $nodes }
#    *[other] { $candidate } receives the votes of { $nodes }
# }
counted = { $count ->
    [one] { $candidate } recibe el voto de { $nodes }
   *[other] { $candidate } recibe los votos de { $nodes }
}

# elected = { $nodes }'s vote completes a majority: { $candidate } wins
elected = { $nodes } completa la mayoría: gana { $candidate }

# won = { $nodes } becomes the leader
won = { $nodes } pasa a ser el líder

# promoted = { $nodes } becomes the primary
promoted = { $nodes } pasa a ser el primario

# followed = { $count ->
#     [one] { $nodes } follows { $leader }
#    *[other] { $nodes } follow { $leader }
# }
followed = { $count ->
    [one] { $nodes } sigue a { $leader }
   *[other] { $nodes } siguen a { $leader }
}

# ignored = { $candidate }'s request is ignored by { $nodes }
ignored = La petición de { $candidate } es ignorada por { $nodes }

# split = The vote in term { $term } is split
split = La votación del mandato { $term } queda dividida

# asked-to-read = A client asks { $nodes }
asked-to-read = Un cliente consulta a { $nodes }

# redirected = The client is redirected to { $leader }
redirected = Se redirige al cliente a { $leader }

# moved = The client moves to { $node }
moved = El cliente pasa a { $node }

# read-locally = { $nodes } answers from its own copy
read-locally = { $nodes } responde con su propia copia

# read-appended = { $nodes } appends the read as entry { $index }
read-appended = { $nodes } añade la lectura como entrada { $index }

# asked-for-index = { $nodes } asks { $leader } how much is committed
asked-for-index = { $nodes } pregunta a { $leader } cuánto está confirmado

# awaited-commit = { $nodes } must first commit in its own term
awaited-commit = { $nodes } necesita antes un commit en su mandato

# checked = { $nodes } checks that it still leads
checked = { $nodes } comprueba que aún es líder

# confirmed = The leader is confirmed by { $nodes }
confirmed = El líder es ratificado por { $nodes }

# convinced = { $nodes }'s confirmation completes a majority
convinced = La ratificación de { $nodes } completa la mayoría

# granted-index = { $nodes } replies that entry { $index } is committed
granted-index = { $nodes } responde que la entrada { $index } está confirmada

# had-index = { $nodes } has applied entry { $index }
had-index = { $nodes } ya ha aplicado la entrada { $index }

# awaited-index = { $nodes } waits to apply entry { $index }
awaited-index = { $nodes } espera a aplicar la entrada { $index }

# found = The client reads: { $value }
found = El cliente lee: { $value }

# found-stale = The client reads: { $value }, which is stale
found-stale = El cliente lee: { $value }, un dato obsoleto

# restarted = { $nodes } starts with its log up to entry { $index }
restarted = { $nodes } arranca con su log hasta la entrada { $index }

# started-empty = { $nodes } starts with an empty log
started-empty = { $nodes } arranca con el log vacío

# lagged = Its catalog lags, because it does not know what is committed
lagged = Su catálogo va atrasado, porque no sabe qué está confirmado

# rejected = { $nodes } has no matching entry at index { $index }
rejected = { $nodes } no tiene una entrada { $index } que coincida

# backed-up = { $nodes } goes back to entry { $index }
backed-up = { $nodes } retrocede a la entrada { $index }

# truncated = { $nodes } deletes its log from entry { $index } on
truncated = { $nodes } borra su log a partir de la entrada { $index }

# received = { $nodes } appends { $entries }
received = { $nodes } añade { $entries }

# applied-up-to = { $nodes } applies its log up to entry { $index }
applied-up-to = { $nodes } aplica su log hasta la entrada { $index }

# caught-up = { $nodes } has caught up with the leader
caught-up = { $nodes } ya está al día con el líder

# configured = For { $nodes }, a majority is now { $needed } of { $of }
configured = Para { $nodes }, la mayoría es ahora { $needed } de { $of }

# joint = For { $nodes }, decisions now need two majorities
joint = Para { $nodes }, decidir exige ahora dos mayorías

# removed = { $nodes } shuts down
removed = { $nodes } se apaga

# ahead = Still to come:
ahead = Pendiente:

# ahead-response = A leader appends it, or the request fails
ahead-response = Un líder la añade, o la petición falla

# ahead-storing = The followers store it
ahead-storing = Los seguidores la guardan

# ahead-majority = A majority acknowledges it
ahead-majority = Una mayoría acusa recibo

# ahead-fate = A later leader commits or replaces it
ahead-fate = Un líder posterior la confirma o la sustituye

# ahead-applying = The leader applies it
ahead-applying = El líder la aplica

# ahead-learning = The followers learn of the commit
ahead-learning = Los seguidores se enteran del commit

# ahead-timeout = A node starts an election
ahead-timeout = Un nodo inicia una elección

# ahead-votes = A candidate wins if a majority votes for it
ahead-votes = Un candidato gana si lo vota una mayoría

# ahead-overwriting = The nodes that still have it overwrite it
ahead-overwriting = Los nodos que aún la tienen la sobrescriben

# ahead-confirmation = A majority confirms the leader
ahead-confirmation = Una mayoría ratifica al líder

# ahead-result = The client receives a value or an error
ahead-result = El cliente recibe un valor o un error

# ahead-contact = A leader makes contact
ahead-contact = Un líder se pone en contacto

# ahead-catching-up = The node applies all that is committed
ahead-catching-up = El nodo aplica todo lo confirmado

# no-rule = No rule of Raft decides anything in this step.
no-rule = En este paso no interviene ninguna regla de Raft.

# meter-confirmed = { $count } of { $of } confirmed
meter-confirmed = ratificado: { $count } de { $of }

# meter-read = read
meter-read = lectura

# newer = { $value }, not { $newer }
newer = { $value }, no { $newer }

# timed-out = { $nodes }'s timer runs out first
timed-out = El temporizador de { $nodes } vence primero

# deletion = Deleting { $key }
deletion = Borrado de { $key }

# unanswered = The client gets no answer
unanswered = El cliente se queda sin respuesta

# end = This is the end of the story.
end = Aquí termina la historia.

# rafts-rule = Raft's rule
rafts-rule = La regla de Raft

# details = Details
details = Detalles
