# show = Show backup
show = Ver respaldo

# title = { $keys ->
#     [one] { $file } contains one key at revision { $revision }.
#    *[other] { $file } contains { GROUPED($keys) } keys at revision { $revision }.
# }
title = { $keys ->
    [one] { $file } contiene una clave en la revisión { $revision }.
   *[other] { $file } contiene { GROUPED($keys) } claves en la revisión { $revision }.
}

# sizes = The file takes up { $file }, and the keys and values of all versions add up to { $data }.
sizes = El archivo ocupa { $file }, y las claves y los valores de todas las versiones suman { $data }.

# compacted = It was compacted at revision { $revision }.
compacted = Se compactó en la revisión { $revision }.

# never-compacted = It has never been compacted.
never-compacted = Nunca se ha compactado.

# changed = Its SHA-256 checksum does not match, so the file has been modified or damaged since it was saved.
changed = Su suma SHA-256 no coincide, así que el archivo se modificó o se dañó después de guardarse.

# alarm = The { $alarm } alarm is active.
alarm = La alarma { $alarm } está activa.

# whole = The simulated cluster starts with all of this data.
whole = El clúster simulado arranca con todos estos datos.

# lost-history = The simulated cluster starts with only the latest version of each key.
lost-history = El clúster simulado arranca solo con la última versión de cada clave.

# emptied = { $count ->
#     [one] One value is left empty in the simulation.
#    *[other] { GROUPED($count) } values are left empty in the simulation.
# }
emptied = { $count ->
    [one] Un valor queda vacío en la simulación.
   *[other] { GROUPED($count) } valores quedan vacíos en la simulación.
}

# left-out = { $count ->
#     [one] The last key is left out of the simulation.
#    *[other] The last { GROUPED($count) } keys are left out of the simulation.
# }
left-out = { $count ->
    [one] La última clave queda fuera de la simulación.
   *[other] Las últimas { GROUPED($count) } claves quedan fuera de la simulación.
}

# lost-passwords = Authentication is turned off, because the simulation cannot check real passwords.
lost-passwords = La autenticación está desactivada porque la simulación no puede comprobar contraseñas reales.

# folders = Key prefixes, largest first. Click one to list only its keys.
folders = Prefijos de clave, de mayor a menor. Haz clic en uno para ver solo sus claves.

# no-folder = no prefix
no-folder = sin prefijo

# usage = { $keys ->
#     [one] one key
#    *[other] { GROUPED($keys) } keys
# }, { $versions ->
#     [one] one version
#    *[other] { GROUPED($versions) } versions
# }
usage = { $keys ->
    [one] una clave
   *[other] { GROUPED($keys) } claves
}, { $versions ->
    [one] una versión
   *[other] { GROUPED($versions) } versiones
}

# search = Search keys and objects
search = Buscar claves y objetos

# keys = Keys, largest first
keys = Claves, de mayor a menor

# key = key or object
key = clave u objeto

# revision = revision
revision = revisión

# versions = versions
versions = versiones

# size = size
size = tamaño

# no-match = No matching keys.
no-match = Ninguna clave coincide.

# more = { $count ->
#     [one] One smaller key is not listed.
#    *[other] { GROUPED($count) } smaller keys are not listed.
# }
more = { $count ->
    [one] Se omite una clave más pequeña.
   *[other] Se omiten { GROUPED($count) } claves más pequeñas.
}

# only-largest = The search covers only the { GROUPED($count) } largest keys.
only-largest = La búsqueda abarca solo las { GROUPED($count) } claves más grandes.

# unreadable = The backup cannot be opened: { $reason }.
unreadable = No se puede abrir el respaldo: { $reason }.

# too-large = This file is larger than { $mebibytes } MiB. To open a backup of that size, run “glassraft open FILE”.
too-large = Este archivo supera los { $mebibytes } MiB. Para abrir un respaldo de ese tamaño, ejecuta «glassraft open FILE».

# gone = The program that was serving this file has exited. Open the file again.
gone = El programa que servía este archivo ha terminado. Vuelve a abrir el archivo.

# old-revisions = Old revisions take up { $size }, which compaction followed by “etcdctl defrag” would release.
old-revisions = Las revisiones antiguas ocupan { $size }, que se liberarían con una compactación seguida de «etcdctl defrag».

# free-pages = Free pages take up { $size }, which “etcdctl defrag” would release.
free-pages = Las páginas libres ocupan { $size }, que se liberarían con «etcdctl defrag».

# no-hash = The file does not end with a checksum, so etcdutl will restore it only with “--skip-hash-check”.
no-hash = El archivo no termina con una suma de comprobación, así que etcdutl solo lo restaura con «--skip-hash-check».

# damaged = Part of the file is damaged, so restoring it is likely to fail.
damaged = Una parte del archivo está dañada, así que es probable que la restauración falle.

# big-endian = The file can be restored only on a big-endian machine, such as s390x.
big-endian = El archivo solo se puede restaurar en una máquina big-endian, como s390x.

# packed = The app cannot open this archive. Unpack it, and open the file that you need.
packed = La aplicación no puede abrir este archivo comprimido. Descomprímelo y abre el archivo que necesites.
