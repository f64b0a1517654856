# node = Node { $node }
node = Nœud { $node }

# links-of-node = { $node }'s links
links-of-node = Liens de { $node }

# leadership-of-node = { $node }: transfer leadership
leadership-of-node = { $node } : passer la main

# link = Link { $a } – { $b }
link = Lien { $a } – { $b }

# messages = Messages from { $from } to { $to }
messages = Messages de { $from } à { $to }

# message = Message
message = Message

# nothing = No actions available
nothing = Aucune action disponible

# network = Network
network = Réseau

# machine = Disk and clock
machine = Disque et horloge

# membership = Membership and settings
membership = Membres et réglages

# known-leader = Known leader
known-leader = Leader connu

# voted-for = Voted for
voted-for = A voté pour

# nobody = nobody
nobody = personne

# on-disk = On disk
on-disk = Sur disque

# committed = Committed
committed = Validé

# applied = Applied
applied = Appliqué

# up-to = up to entry { $index }
up-to = jusqu’à l’entrée { $index }

# no-entry = no entry
no-entry = aucune entrée

# timer = Election timer
timer = Minuteur d’élection

# crash = Crash
crash = Mettre en panne

# restart = Restart
restart = Redémarrer

# erase-disk = Erase disk
erase-disk = Effacer le disque

# pause = Pause process
pause = Suspendre le processus

# resume = Resume process
resume = Relancer le processus

# pause-clients = Pause clients
pause-clients = Suspendre les clients

# resume-clients = Resume clients
resume-clients = Relancer les clients

# start-election = Time out
start-election = Faire expirer le délai

# take-leadership = Take over as leader
take-leadership = Prendre la main

# isolate = Isolate node
isolate = Isoler le nœud

# heal-links = Heal all links
heal-links = Rétablir ses liens

# open-links = Cut or change a link…
open-links = Couper ou modifier un lien…

# cut-link-to = Cut the link to { $node }
cut-link-to = Couper le lien vers { $node }

# heal-link-to = Heal the link to { $node }
heal-link-to = Rétablir le lien vers { $node }

# open-link-to = Change the link to { $node }…
open-link-to = Modifier le lien vers { $node }…

# transfer-leadership = Transfer leadership…
transfer-leadership = Passer la main…

# transfer-to = to { $node }
transfer-to = à { $node }

# election-timeout = Election timeout…
election-timeout = Délai d’élection…

# slow-disk = Disk: slow (0.4 to 0.8 s)
slow-disk = Disque : lent (0,4 à 0,8 s)

# normal-disk = Disk: normal speed
normal-disk = Disque : vitesse normale

# full-disk = Disk: full
full-disk = Disque : plein

# free-disk = Disk: not full
free-disk = Disque : espace libre

# disk-settings = Disk settings…
disk-settings = Réglages du disque…

# fast-clock = Clock: double speed
fast-clock = Horloge : vitesse double

# normal-clock = Clock: normal speed
normal-clock = Horloge : vitesse normale

# clock-settings = Clock settings…
clock-settings = Réglages de l’horloge…

# node-settings = Settings for next start…
node-settings = Réglages au prochain démarrage…

# cut = Cut
cut = Couper

# heal = Heal
heal = Rétablir

# cut-direction = Cut only { $from } → { $to }
cut-direction = Ne couper que { $from } → { $to }

# heal-direction = Heal only { $from } → { $to }
heal-direction = Ne rétablir que { $from } → { $to }

# slow-link = Slow (0.5 to 1 s)
slow-link = Lent (0,5 à 1 s)

# normal-link = Normal speed
normal-link = Vitesse normale

# lossy-link = Drop 30% of messages
lossy-link = Perdre 30 % des messages

# lossless-link = Normal loss rate
lossless-link = Taux de perte normal

# link-settings = Settings for both directions…
link-settings = Réglages des deux sens…

# direction-settings = Settings for { $from } → { $to }…
direction-settings = Réglages de { $from } → { $to }…

# deliver = Deliver now
deliver = Livrer aussitôt

# drop = Drop
drop = Supprimer

# duplicate = Duplicate
duplicate = Dupliquer

# delay = Delay…
delay = Retarder…

# hold = Hold
hold = Retenir

# release = Release
release = Libérer

# link-hint = { $link }: click for actions
link-hint = { $link } : cliquer pour agir

# join-side = Join { $node }'s side
join-side = Rejoindre le côté de { $node }

# cut-outgoing = Cut everything outgoing
cut-outgoing = Couper tout ce qui sort
