# show = Show backup
show = Mostrar backup

# title = { $keys ->
#     [one] { $file } contains one key at revision { $revision }.
#    *[other] { $file } contains { GROUPED($keys) } keys at revision { $revision }.
# }
title = { $keys ->
    [1] { $file } contém uma chave na revisão { $revision }.
   *[other] { $file } contém { GROUPED($keys) } chaves na revisão { $revision }.
}

# sizes = The file takes up { $file }, and the keys and values of all versions add up to { $data }.
sizes = O arquivo ocupa { $file }, e as chaves e os valores de todas as versões somam { $data }.

# compacted = It was compacted at revision { $revision }.
compacted = Foi compactado na revisão { $revision }.

# never-compacted = It has never been compacted.
never-compacted = Nunca foi compactado.

# changed = Its SHA-256 checksum does not match, so the file has been modified or damaged since it was saved.
changed = O checksum SHA-256 não confere, portanto o arquivo foi alterado ou danificado depois de salvo.

# alarm = The { $alarm } alarm is active.
alarm = O alarme { $alarm } está ativo.

# whole = The simulated cluster starts with all of this data.
whole = O cluster simulado começa com todos esses dados.

# lost-history = The simulated cluster starts with only the latest version of each key.
lost-history = O cluster simulado começa apenas com a última versão de cada chave.

# emptied = { $count ->
#     [one] One value is left empty in the simulation.
#    *[other] { GROUPED($count) } values are left empty in the simulation.
# }
emptied = { $count ->
    [1] Um valor fica vazio na simulação.
   *[other] { GROUPED($count) } valores ficam vazios na simulação.
}

# left-out = { $count ->
#     [one] The last key is left out of the simulation.
#    *[other] The last { GROUPED($count) } keys are left out of the simulation.
# }
left-out = { $count ->
    [1] A última chave fica fora da simulação.
   *[other] As últimas { GROUPED($count) } chaves ficam fora da simulação.
}

# lost-passwords = Authentication is turned off, because the simulation cannot check real passwords.
lost-passwords = A autenticação fica desligada, porque a simulação não consegue verificar senhas reais.

# folders = Key prefixes, largest first. Click one to list only its keys.
folders = Prefixos de chave, do maior ao menor. Clique em um para listar só as chaves dele.

# no-folder = no prefix
no-folder = sem prefixo

# usage = { $keys ->
#     [one] one key
#    *[other] { GROUPED($keys) } keys
# }, { $versions ->
#     [one] one version
#    *[other] { GROUPED($versions) } versions
# }
usage = { $keys ->
    [1] uma chave
   *[other] { GROUPED($keys) } chaves
}, { $versions ->
    [1] uma versão
   *[other] { GROUPED($versions) } versões
}

# search = Search keys and objects
search = Buscar chaves e objetos

# keys = Keys, largest first
keys = Chaves, da maior à menor

# key = key or object
key = chave ou objeto

# revision = revision
revision = revisão

# versions = versions
versions = versões

# size = size
size = tamanho

# no-match = No matching keys.
no-match = Nenhuma chave encontrada.

# more = { $count ->
#     [one] One smaller key is not listed.
#    *[other] { GROUPED($count) } smaller keys are not listed.
# }
more = { $count ->
    [1] Uma chave menor não aparece.
   *[other] { GROUPED($count) } chaves menores não aparecem.
}

# only-largest = The search covers only the { GROUPED($count) } largest keys.
only-largest = A busca abrange apenas as { GROUPED($count) } maiores chaves.

# unreadable = The backup cannot be opened: { $reason }.
unreadable = Não foi possível abrir o backup: { $reason }.

# too-large = This file is larger than { $mebibytes } MiB. To open a backup of that size, run “glassraft open FILE”.
too-large = Este arquivo tem mais de { $mebibytes } MiB. Para abrir um backup desse tamanho, execute “glassraft open FILE”.

# gone = The program that was serving this file has exited. Open the file again.
gone = O programa que servia este arquivo foi encerrado. Abra o arquivo de novo.

# old-revisions = Old revisions take up { $size }, which compaction followed by “etcdctl defrag” would release.
old-revisions = As revisões antigas ocupam { $size }, que uma compactação seguida de “etcdctl defrag” liberaria.

# free-pages = Free pages take up { $size }, which “etcdctl defrag” would release.
free-pages = As páginas livres ocupam { $size }, que “etcdctl defrag” liberaria.

# no-hash = The file does not end with a checksum, so etcdutl will restore it only with “--skip-hash-check”.
no-hash = O arquivo não termina com um checksum, portanto o etcdutl só o restaura com “--skip-hash-check”.

# damaged = Part of the file is damaged, so restoring it is likely to fail.
damaged = Parte do arquivo está danificada, portanto a restauração provavelmente falhará.

# big-endian = The file can be restored only on a big-endian machine, such as s390x.
big-endian = O arquivo só pode ser restaurado em uma máquina big-endian, como s390x.

# packed = The app cannot open this archive. Unpack it, and open the file that you need.
packed = O aplicativo não consegue abrir este arquivo compactado. Descompacte-o e abra o arquivo de que você precisa.
