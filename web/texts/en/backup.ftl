# The dialog that describes a backup of a real etcd cluster.

show = Show backup
title = { $keys ->
    [one] { $file } contains one key at revision { $revision }.
   *[other] { $file } contains { GROUPED($keys) } keys at revision { $revision }.
}
# Both arguments are sizes, such as “20 MiB”.
sizes = The file takes up { $file }, and the keys and values of all versions add up to { $data }.
compacted = It was compacted at revision { $revision }.
never-compacted = It has never been compacted.
changed = Its SHA-256 checksum does not match, so the file has been modified or damaged since it was saved.
alarm = The { $alarm } alarm is active.

# How the simulated cluster differs from the backup.
whole = The simulated cluster starts with all of this data.
lost-history = The simulated cluster starts with only the latest version of each key.
emptied = { $count ->
    [one] One value is left empty in the simulation.
   *[other] { GROUPED($count) } values are left empty in the simulation.
}
left-out = { $count ->
    [one] The last key is left out of the simulation.
   *[other] The last { GROUPED($count) } keys are left out of the simulation.
}
lost-passwords = Authentication is turned off, because the simulation cannot check real passwords.

folders = Key prefixes, largest first. Click one to list only its keys.
no-folder = no prefix
usage = { $keys ->
    [one] one key
   *[other] { GROUPED($keys) } keys
}, { $versions ->
    [one] one version
   *[other] { GROUPED($versions) } versions
}

search = Search keys and objects
keys = Keys, largest first
key = key or object
revision = revision
versions = versions
size = size
no-match = No matching keys.
more = { $count ->
    [one] One smaller key is not listed.
   *[other] { GROUPED($count) } smaller keys are not listed.
}
only-largest = The search covers only the { GROUPED($count) } largest keys.

unreadable = The backup cannot be opened: { $reason }.
too-large = This file is larger than { $mebibytes } MiB. To open a backup of that size, run “glassraft open FILE”.
gone = The program that was serving this file has exited. Open the file again.

# Why a file is large, and what stands in the way of restoring or opening it.
old-revisions = Old revisions take up { $size }, which compaction followed by “etcdctl defrag” would release.
free-pages = Free pages take up { $size }, which “etcdctl defrag” would release.
no-hash = The file does not end with a checksum, so etcdutl will restore it only with “--skip-hash-check”.
damaged = Part of the file is damaged, so restoring it is likely to fail.
big-endian = The file can be restored only on a big-endian machine, such as s390x.
packed = The app cannot open this archive. Unpack it, and open the file that you need.
