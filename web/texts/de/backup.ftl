# show = Show backup
show = Backup zeigen

# title = { $keys ->
#     [one] { $file } contains one key at revision { $revision }.
#    *[other] { $file } contains { GROUPED($keys) } keys at revision { $revision }.
# }
title = { $keys ->
    [one] { $file } enthält bei Revision { $revision } einen Schlüssel.
   *[other] { $file } enthält bei Revision { $revision } { GROUPED($keys) } Schlüssel.
}

# sizes = The file takes up { $file }, and the keys and values of all versions add up to { $data }.
sizes = Die Datei belegt { $file }; die Schlüssel und Werte aller Versionen ergeben zusammen { $data }.

# compacted = It was compacted at revision { $revision }.
compacted = Sie wurde bei Revision { $revision } kompaktiert.

# never-compacted = It has never been compacted.
never-compacted = Sie wurde nie kompaktiert.

# changed = Its SHA-256 checksum does not match, so the file has been modified or damaged since it was saved.
changed = Die SHA-256-Prüfsumme stimmt nicht, die Datei wurde also nach dem Speichern verändert oder beschädigt.

# alarm = The { $alarm } alarm is active.
alarm = Der Alarm { $alarm } ist aktiv.

# whole = The simulated cluster starts with all of this data.
whole = Der simulierte Cluster startet mit all diesen Daten.

# lost-history = The simulated cluster starts with only the latest version of each key.
lost-history = Der simulierte Cluster startet nur mit der neuesten Version jedes Schlüssels.

# emptied = { $count ->
#     [one] One value is left empty in the simulation.
#    *[other] { GROUPED($count) } values are left empty in the simulation.
# }
emptied = { $count ->
    [one] Ein Wert bleibt in der Simulation leer.
   *[other] { GROUPED($count) } Werte bleiben in der Simulation leer.
}

# left-out = { $count ->
#     [one] The last key is left out of the simulation.
#    *[other] The last { GROUPED($count) } keys are left out of the simulation.
# }
left-out = { $count ->
    [one] Der letzte Schlüssel fehlt in der Simulation.
   *[other] Die letzten { GROUPED($count) } Schlüssel fehlen in der Simulation.
}

# lost-passwords = Authentication is turned off, because the simulation cannot check real passwords.
lost-passwords = Die Authentifizierung ist abgeschaltet, weil die Simulation keine echten Passwörter prüfen kann.

# folders = Key prefixes, largest first. Click one to list only its keys.
folders = Schlüsselpräfixe, das größte zuerst. Klicke eines an, um nur seine Schlüssel zu sehen.

# no-folder = no prefix
no-folder = ohne Präfix

# usage = { $keys ->
#     [one] one key
#    *[other] { GROUPED($keys) } keys
# }, { $versions ->
#     [one] one version
#    *[other] { GROUPED($versions) } versions
# }
usage = { $keys ->
    [one] ein Schlüssel
   *[other] { GROUPED($keys) } Schlüssel
}, { $versions ->
    [one] eine Version
   *[other] { GROUPED($versions) } Versionen
}

# search = Search keys and objects
search = Schlüssel und Objekte suchen

# keys = Keys, largest first
keys = Schlüssel, der größte zuerst

# key = key or object
key = Schlüssel/Objekt

# revision = revision
revision = Revision

# versions = versions
versions = Versionen

# size = size
size = Größe

# no-match = No matching keys.
no-match = Kein Schlüssel passt.

# more = { $count ->
#     [one] One smaller key is not listed.
#    *[other] { GROUPED($count) } smaller keys are not listed.
# }
more = { $count ->
    [one] Ein kleinerer Schlüssel ist nicht aufgeführt.
   *[other] { GROUPED($count) } kleinere Schlüssel sind nicht aufgeführt.
}

# only-largest = The search covers only the { GROUPED($count) } largest keys.
only-largest = Die Suche erfasst nur die { GROUPED($count) } größten Schlüssel.

# unreadable = The backup cannot be opened: { $reason }.
unreadable = Das Backup lässt sich nicht öffnen: { $reason }.

# too-large = This file is larger than { $mebibytes } MiB. To open a backup of that size, run “glassraft open FILE”.
too-large = Diese Datei ist größer als { $mebibytes } MiB. Ein so großes Backup öffnest du mit „glassraft open FILE“.

# gone = The program that was serving this file has exited. Open the file again.
gone = Das Programm, das diese Datei bereitgestellt hat, wurde beendet. Öffne die Datei erneut.

# old-revisions = Old revisions take up { $size }, which compaction followed by “etcdctl defrag” would release.
old-revisions = Alte Revisionen belegen { $size }, die eine Kompaktierung mit anschließendem „etcdctl defrag“ freigeben würde.

# free-pages = Free pages take up { $size }, which “etcdctl defrag” would release.
free-pages = Freie Seiten belegen { $size }, die „etcdctl defrag“ freigeben würde.

# no-hash = The file does not end with a checksum, so etcdutl will restore it only with “--skip-hash-check”.
no-hash = Die Datei endet nicht mit einer Prüfsumme, daher stellt etcdutl sie nur mit „--skip-hash-check“ wieder her.

# damaged = Part of the file is damaged, so restoring it is likely to fail.
damaged = Ein Teil der Datei ist beschädigt, daher wird die Wiederherstellung wahrscheinlich scheitern.

# big-endian = The file can be restored only on a big-endian machine, such as s390x.
big-endian = Die Datei lässt sich nur auf einem Big-Endian-Rechner wie s390x wiederherstellen.

# packed = The app cannot open this archive. Unpack it, and open the file that you need.
packed = Die App kann dieses Archiv nicht öffnen. Entpacke es und öffne die gewünschte Datei.
