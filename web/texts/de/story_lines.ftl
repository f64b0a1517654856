

# change = Making a change
change = Etwas ändern

# write = Writing { $value }
write = { $value } schreiben

# election = The election
election = Die Wahl

# read = Reading { $key }
read = { $key } lesen

# recovery = { $node }'s recovery
recovery = Die Wiederherstellung von { $node }

# members = The membership change
members = Die Mitgliederänderung

# others = Recent stories:
others = Letzte Abläufe:

# no-story = The next write or election will appear here, step by step.
no-story = Der nächste Write oder die nächste Wahl wird hier Schritt für Schritt erzählt.

# rule = The rule that decided
rule = Die entscheidende Regel

# variables = The message and the variables
variables = Die Nachricht und die Variablen

# only-message = The message
only-message = Die Nachricht

# other-checks = Other checks, and what the paper says
other-checks = Weitere Prüfungen und das Paper

# asked = A client sends it to { $nodes }
asked = Ein Client sendet es an { $nodes }

# forwarded = { $node } forwards it to the leader
forwarded = { $node } leitet es an den Leader weiter

# appended = { $nodes } appends { $entry } as entry { $index }
appended = { $nodes } hängt { $entry } als Eintrag { $index } an

# stored = { $count ->
#     [one] { $nodes } stores it
#    *[other] { $nodes } store it
# }
stored = { $count ->
    [one] { $nodes } speichert es
   *[other] { $nodes } speichern es
}

# acknowledged = { $count ->
#     [one] { $nodes } acknowledges it
#    *[other] { $nodes } acknowledge it
# }
acknowledged = { $count ->
    [one] { $nodes } bestätigt es
   *[other] { $nodes } bestätigen es
}

# decided = { $nodes } acknowledges it: a majority, so it is committed
decided = { $nodes } bestätigt es: eine Mehrheit, also ist es committet

# decided-by-disk = { $nodes }'s own disk completes a majority: committed
decided-by-disk = Mit der Platte von { $nodes } eine Mehrheit: committet

# committed = { $nodes } commits it
committed = { $nodes } committet es

# committed-with = { $nodes } commits it with an entry of term { $term }
committed-with = { $nodes } committet es mit einem Eintrag aus Term { $term }

# applied = { $count ->
#     [one] { $nodes } applies it
#    *[other] { $nodes } apply it
# }
applied = { $count ->
    [one] { $nodes } wendet es an
   *[other] { $nodes } wenden es an
}

# applied-and-responded = { $nodes } applies it and responds
applied-and-responded = { $nodes } wendet es an und antwortet

# learned = { $count ->
#     [one] { $nodes } learns of the commit and applies it
#    *[other] { $nodes } learn of the commit and apply it
# }
learned = { $count ->
    [one] { $nodes } erfährt vom Commit und wendet es an
   *[other] { $nodes } erfahren vom Commit und wenden es an
}

# executed = { $count ->
#     [one] { $nodes } executes the command
#    *[other] { $nodes } execute the command
# }
executed = { $count ->
    [one] { $nodes } führt den Befehl aus
   *[other] { $nodes } führen den Befehl aus
}

# responded = The client receives its response
responded = Der Client erhält seine Antwort

# failed = The client's request ends in an error
failed = Die Anfrage des Clients endet mit einem Fehler

# refused = { $count ->
#     [one] { $nodes } rejects it: conflict
#    *[other] { $nodes } reject it: conflict
# }
refused = { $count ->
    [one] { $nodes } lehnt es ab: Konflikt
   *[other] { $nodes } lehnen es ab: Konflikt
}

# printed = kubectl prints { $text }
printed = kubectl meldet { $text }

# crashed = { $nodes } crashes
crashed = { $nodes } stürzt ab

# lost = { $nodes } crashes and loses it
lost = { $nodes } stürzt ab und verliert es

# cut-off = { $leader } is cut off from { $nodes }
cut-off = { $leader } wird von { $nodes } getrennt

# reconnected = { $leader } can reach { $nodes } again
reconnected = { $leader } erreicht { $nodes } wieder

# healed = The network heals
healed = Das Netz ist wieder verbunden

# stepped-down = { $count ->
#     [one] { $nodes } steps down
#    *[other] { $nodes } step down
# }
stepped-down = { $count ->
    [one] { $nodes } tritt zurück
   *[other] { $nodes } treten zurück
}

# succeeded-with = { $nodes } takes over, and has the entry
succeeded-with = { $nodes } übernimmt und hat den Eintrag

# succeeded-without = { $nodes } takes over without the entry
succeeded-without = { $nodes } übernimmt ohne den Eintrag

# retried = { $nodes } appends the client's retry as entry { $index }
retried = { $nodes } hängt die Wiederholung des Clients als Eintrag { $index } an

# overwritten = { $count ->
#     [one] { $nodes } overwrites it
#    *[other] { $nodes } overwrite it
# }
overwritten = { $count ->
    [one] { $nodes } überschreibt es
   *[other] { $nodes } überschreiben es
}

# superseded = { $nodes } commits a conflicting entry, so this one is lost
superseded = { $nodes } committet einen widersprechenden Eintrag, also ist dieser verloren

# replaced = { $count ->
#     [one] { $nodes } replaces its data with a snapshot
#    *[other] { $nodes } replace their data with a snapshot
# }
replaced = { $count ->
    [one] { $nodes } ersetzt seine Daten durch einen Snapshot
   *[other] { $nodes } ersetzen ihre Daten durch einen Snapshot
}

# polled = { $count ->
#     [one] { $nodes } starts a PreVote round
#    *[other] { $nodes } start a PreVote round
# }
polled = { $count ->
    [one] { $nodes } beginnt eine PreVote-Runde
   *[other] { $nodes } beginnen eine PreVote-Runde
}

# stood = { $count ->
#     [one] { $nodes } starts an election
#    *[other] { $nodes } start an election
# }
stood = { $count ->
    [one] { $nodes } beginnt eine Wahl
   *[other] { $nodes } beginnen eine Wahl
}

# stood-for = { $nodes } starts an election for term { $term }
stood-for = { $nodes } beginnt eine Wahl für Term { $term }

# voted = { $count ->
#     [one] { $nodes } votes for { $candidate }
#    *[other] { $nodes } vote for { $candidate }
# }
voted = { $count ->
    [one] { $nodes } stimmt für { $candidate }
   *[other] { $nodes } stimmen für { $candidate }
}

# denied = { $count ->
#     [one] { $nodes } refuses to vote for { $candidate }
#    *[other] { $nodes } refuse to vote for { $candidate }
# }
denied = { $count ->
    [one] { $nodes } verweigert { $candidate } die Stimme
   *[other] { $nodes } verweigern { $candidate } die Stimme
}

# counted = { $count ->
#     [one] { $candidate } receives the vote of { $nodes }
#    *[other] { $candidate } receives the votes of { $nodes }
# }
counted = { $count ->
    [one] { $candidate } erhält die Stimme von { $nodes }
   *[other] { $candidate } erhält die Stimmen von { $nodes }
}

# elected = { $nodes }'s vote completes a majority: { $candidate } wins
elected = Mit { $nodes } eine Mehrheit: { $candidate } gewinnt

# won = { $nodes } becomes the leader
won = { $nodes } wird Leader

# promoted = { $nodes } becomes the primary
promoted = { $nodes } wird Primary

# followed = { $count ->
#     [one] { $nodes } follows { $leader }
#    *[other] { $nodes } follow { $leader }
# }
followed = { $count ->
    [one] { $nodes } folgt { $leader }
   *[other] { $nodes } folgen { $leader }
}

# ignored = { $candidate }'s request is ignored by { $nodes }
ignored = Die Anfrage von { $candidate } wird von { $nodes } ignoriert

# split = The vote in term { $term } is split
split = Die Wahl in Term { $term } endet im Patt

# asked-to-read = A client asks { $nodes }
asked-to-read = Ein Client fragt { $nodes }

# redirected = The client is redirected to { $leader }
redirected = Der Client wird an { $leader } verwiesen

# moved = The client moves to { $node }
moved = Der Client wechselt zu { $node }

# read-locally = { $nodes } answers from its own copy
read-locally = { $nodes } antwortet aus der eigenen Kopie

# read-appended = { $nodes } appends the read as entry { $index }
read-appended = { $nodes } hängt den Read als Eintrag { $index } an

# asked-for-index = { $nodes } asks { $leader } how much is committed
asked-for-index = { $nodes } fragt { $leader }, wie viel committet ist

# awaited-commit = { $nodes } must first commit in its own term
awaited-commit = { $nodes } muss erst im eigenen Term committen

# checked = { $nodes } checks that it still leads
checked = { $nodes } prüft, ob er noch Leader ist

# confirmed = The leader is confirmed by { $nodes }
confirmed = Der Leader wird von { $nodes } bestätigt

# convinced = { $nodes }'s confirmation completes a majority
convinced = Mit der Bestätigung von { $nodes } steht die Mehrheit

# granted-index = { $nodes } replies that entry { $index } is committed
granted-index = { $nodes } antwortet, dass Eintrag { $index } committet ist

# had-index = { $nodes } has applied entry { $index }
had-index = { $nodes } hat Eintrag { $index } angewendet

# awaited-index = { $nodes } waits to apply entry { $index }
awaited-index = { $nodes } wartet, bis Eintrag { $index } angewendet ist

# found = The client reads: { $value }
found = Der Client liest: { $value }

# found-stale = The client reads: { $value }, which is stale
found-stale = Der Client liest: { $value }, doch das ist veraltet

# restarted = { $nodes } starts with its log up to entry { $index }
restarted = { $nodes } startet mit seinem Log bis Eintrag { $index }

# started-empty = { $nodes } starts with an empty log
started-empty = { $nodes } startet mit leerem Log

# lagged = Its catalog lags, because it does not know what is committed
lagged = Sein Katalog hinkt hinterher, denn er weiß nicht, was committet ist

# rejected = { $nodes } has no matching entry at index { $index }
rejected = { $nodes } hat keinen passenden Eintrag { $index }

# backed-up = { $nodes } goes back to entry { $index }
backed-up = { $nodes } geht auf Eintrag { $index } zurück

# truncated = { $nodes } deletes its log from entry { $index } on
truncated = { $nodes } löscht sein Log ab Eintrag { $index }

# received = { $nodes } appends { $entries }
received = { $nodes } hängt { $entries } an

# applied-up-to = { $nodes } applies its log up to entry { $index }
applied-up-to = { $nodes } wendet sein Log bis Eintrag { $index } an

# caught-up = { $nodes } has caught up with the leader
caught-up = { $nodes } hat den Leader eingeholt

# configured = For { $nodes }, a majority is now { $needed } of { $of }
configured = Für { $nodes } liegt die Mehrheit jetzt bei { $needed } von { $of }

# joint = For { $nodes }, decisions now need two majorities
joint = Für { $nodes } brauchen Entscheidungen jetzt zwei Mehrheiten

# removed = { $nodes } shuts down
removed = { $nodes } fährt herunter

# ahead = Still to come:
ahead = Steht noch aus:

# ahead-response = A leader appends it, or the request fails
ahead-response = Ein Leader hängt es an, oder die Anfrage scheitert

# ahead-storing = The followers store it
ahead-storing = Die Follower speichern es

# ahead-majority = A majority acknowledges it
ahead-majority = Eine Mehrheit bestätigt es

# ahead-fate = A later leader commits or replaces it
ahead-fate = Ein späterer Leader committet oder ersetzt es

# ahead-applying = The leader applies it
ahead-applying = Der Leader wendet es an

# ahead-learning = The followers learn of the commit
ahead-learning = Die Follower erfahren vom Commit

# ahead-timeout = A node starts an election
ahead-timeout = Ein Knoten beginnt eine Wahl

# ahead-votes = A candidate wins if a majority votes for it
ahead-votes = Ein Kandidat gewinnt, wenn eine Mehrheit für ihn stimmt

# ahead-overwriting = The nodes that still have it overwrite it
ahead-overwriting = Die Knoten, die es noch haben, überschreiben es

# ahead-confirmation = A majority confirms the leader
ahead-confirmation = Eine Mehrheit bestätigt den Leader

# ahead-result = The client receives a value or an error
ahead-result = Der Client erhält einen Wert oder einen Fehler

# ahead-contact = A leader makes contact
ahead-contact = Ein Leader meldet sich

# ahead-catching-up = The node applies all that is committed
ahead-catching-up = Der Knoten wendet alles an, was committet ist

# no-rule = No rule of Raft decides anything in this step.
no-rule = In diesem Schritt entscheidet keine Raft-Regel.

# meter-confirmed = { $count } of { $of } confirmed
meter-confirmed = { $count } von { $of } bestätigt

# meter-read = read
meter-read = Read

# newer = { $value }, not { $newer }
newer = { $value } statt { $newer }

# timed-out = { $nodes }'s timer runs out first
timed-out = Der Timer von { $nodes } läuft zuerst ab

# deletion = Deleting { $key }
deletion = { $key } löschen

# unanswered = The client gets no answer
unanswered = Der Client erhält keine Antwort

# end = This is the end of the story.
end = Hier endet der Ablauf.

# rafts-rule = Raft's rule
rafts-rule = Die Regel von Raft

# details = Details
details = Details
