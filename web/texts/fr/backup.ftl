# show = Show backup
show = Voir la sauvegarde

# title = { $keys ->
#     [one] { $file } contains one key at revision { $revision }.
#    *[other] { $file } contains { GROUPED($keys) } keys at revision { $revision }.
# }
title = { $keys ->
    [one] { $file } contient { $keys } clé à la révision { $revision }.
   *[other] { $file } contient { GROUPED($keys) } clés à la révision { $revision }.
}

# sizes = The file takes up { $file }, and the keys and values of all versions add up to { $data }.
sizes = Le fichier occupe { $file }, et les clés et valeurs de toutes les versions totalisent { $data }.

# compacted = It was compacted at revision { $revision }.
compacted = Il a été compacté à la révision { $revision }.

# never-compacted = It has never been compacted.
never-compacted = Il n’a jamais été compacté.

# changed = Its SHA-256 checksum does not match, so the file has been modified or damaged since it was saved.
changed = Sa somme de contrôle SHA-256 ne correspond pas : le fichier a donc été modifié ou endommagé depuis son enregistrement.

# alarm = The { $alarm } alarm is active.
alarm = L’alarme { $alarm } est active.

# whole = The simulated cluster starts with all of this data.
whole = Le cluster simulé démarre avec toutes ces données.

# lost-history = The simulated cluster starts with only the latest version of each key.
lost-history = Le cluster simulé ne reprend que la dernière version de chaque clé.

# emptied = { $count ->
#     [one] One value is left empty in the simulation.
#    *[other] { GROUPED($count) } values are left empty in the simulation.
# }
emptied = { $count ->
    [one] Une valeur reste vide dans la simulation.
   *[other] { GROUPED($count) } valeurs restent vides dans la simulation.
}

# left-out = { $count ->
#     [one] The last key is left out of the simulation.
#    *[other] The last { GROUPED($count) } keys are left out of the simulation.
# }
left-out = { $count ->
    [one] La dernière clé est omise de la simulation.
   *[other] Les { GROUPED($count) } dernières clés sont omises de la simulation.
}

# lost-passwords = Authentication is turned off, because the simulation cannot check real passwords.
lost-passwords = L’authentification est désactivée, car la simulation ne peut pas vérifier de vrais mots de passe.

# folders = Key prefixes, largest first. Click one to list only its keys.
folders = Préfixes de clés, par taille décroissante. Cliquez sur un préfixe pour ne lister que ses clés.

# no-folder = no prefix
no-folder = sans préfixe

# usage = { $keys ->
#     [one] one key
#    *[other] { GROUPED($keys) } keys
# }, { $versions ->
#     [one] one version
#    *[other] { GROUPED($versions) } versions
# }
usage = { $keys ->
    [one] { $keys } clé
   *[other] { GROUPED($keys) } clés
}, { $versions ->
    [one] { $versions } version
   *[other] { GROUPED($versions) } versions
}

# search = Search keys and objects
search = Rechercher des clés et des objets

# keys = Keys, largest first
keys = Clés, par taille décroissante

# key = key or object
key = clé ou objet

# revision = revision
revision = révision

# versions = versions
versions = versions

# size = size
size = taille

# no-match = No matching keys.
no-match = Aucune clé ne correspond.

# more = { $count ->
#     [one] One smaller key is not listed.
#    *[other] { GROUPED($count) } smaller keys are not listed.
# }
more = { $count ->
    [1] Une clé plus petite n’est pas listée.
   *[other] { GROUPED($count) } clés plus petites ne sont pas listées.
}

# only-largest = The search covers only the { GROUPED($count) } largest keys.
only-largest = La recherche ne porte que sur les { GROUPED($count) } plus grosses clés.

# unreadable = The backup cannot be opened: { $reason }.
unreadable = Impossible d’ouvrir la sauvegarde : { $reason }.

# too-large = This file is larger than { $mebibytes } MiB. To open a backup of that size, run “glassraft open FILE”.
too-large = Ce fichier dépasse { $mebibytes } Mio. Pour ouvrir une sauvegarde de cette taille, lancez « glassraft open FILE ».

# gone = The program that was serving this file has exited. Open the file again.
gone = Le programme qui servait ce fichier s’est arrêté. Rouvrez le fichier.

# old-revisions = Old revisions take up { $size }, which compaction followed by “etcdctl defrag” would release.
old-revisions = Les anciennes révisions occupent { $size }, que l’on libère en compactant puis en lançant « etcdctl defrag ».

# free-pages = Free pages take up { $size }, which “etcdctl defrag” would release.
free-pages = Les pages libres occupent { $size }, que « etcdctl defrag » libérerait.

# no-hash = The file does not end with a checksum, so etcdutl will restore it only with “--skip-hash-check”.
no-hash = Le fichier ne se termine pas par une somme de contrôle : etcdutl ne le restaure donc qu’avec « --skip-hash-check ».

# damaged = Part of the file is damaged, so restoring it is likely to fail.
damaged = Une partie du fichier est endommagée : sa restauration risque donc d’échouer.

# big-endian = The file can be restored only on a big-endian machine, such as s390x.
big-endian = Le fichier ne peut être restauré que sur une machine big-endian, comme s390x.

# packed = The app cannot open this archive. Unpack it, and open the file that you need.
packed = L’application ne peut pas ouvrir cette archive. Décompressez-la, puis ouvrez le fichier voulu.
