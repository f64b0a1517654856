# link = Link
link = Link

# link-note = The link contains the setup, the seed and every action. To share a particular moment, pause there first.
link-note = O link contém os ajustes, a semente e todas as ações. Para compartilhar um momento específico, pause nele antes.

# link-to-screen = The link opens this screen. If any answer is covered here, the link covers them all.
link-to-screen = O link abre esta tela. Se alguma resposta estiver oculta aqui, o link oculta todas.

# link-in-file-note = The app was opened from a file, so this link works only on this computer. To use it elsewhere, append the part from # onwards to the address of any other copy of Glassraft.
link-in-file-note = O aplicativo foi aberto a partir de um arquivo, então este link só funciona neste computador. Para usá-lo em outro lugar, acrescente o trecho a partir de # ao endereço de qualquer outra cópia do Glassraft.

# link-too-long = This run has too many actions to fit in a link. Save it as a file instead.
link-too-long = Esta execução tem ações demais para caber em um link. Salve-a em um arquivo.

# link-length = { $count } characters
link-length = { $count } caracteres

# copy = Copy link
copy = Copiar link

# copied = Copied
copied = Copiado

# not-copied = Blocked by the browser
not-copied = Bloqueado pelo navegador

# qr-code = QR code
qr-code = QR code

# qr-code-too-long = This run has too many actions for a QR code that phones can scan from a projector. Share the link or a file instead.
qr-code-too-long = Esta execução tem ações demais para um QR code que os celulares consigam ler no projetor. Compartilhe o link ou um arquivo.

# copy-frame = Copy embed code
copy-frame = Copiar código HTML

# copy-frame-hint = Copy HTML that embeds this moment in another web page
copy-frame-hint = Copiar o HTML que incorpora este momento em outra página web

# frame = Glassraft: a simulated cluster
frame = Glassraft: um cluster simulado

# open-whole-page = Open in Glassraft
open-whole-page = Abrir no Glassraft

# pictures = Image
pictures = Imagem

# pictures-note = What is shown at this moment, in the current theme.
pictures-note = O que aparece neste momento, no tema atual.

# picture = A simulated cluster
picture = Um cluster simulado

# picture-moment = { $events ->
#     [one] Glassraft at { $seconds } s, after 1 event
#    *[other] Glassraft at { $seconds } s, after { GROUPED($events) } events
# }
picture-moment = { $events ->
    [1] Glassraft aos { $seconds } s, após 1 evento
   *[other] Glassraft aos { $seconds } s, após { GROUPED($events) } eventos
}

# files = File
files = Arquivo

# files-note = The file has the run with all its branches, and opens at this moment.
files-note = O arquivo contém a execução com todos os seus ramos e abre neste momento.

# save = Save run
save = Salvar execução

# open = Open a file…
open = Abrir um arquivo…

# console-files = Console files
console-files = Arquivos do console

# console-files-note = These files are written by “etcdctl snapshot save” and read by “etcdutl snapshot status” and “restore”. They are lost when you close this tab.
console-files-note = Estes arquivos são gravados por “etcdctl snapshot save” e lidos por “etcdutl snapshot status” e “restore”. Eles se perdem quando você fecha esta aba.

# add-file = Add file…
add-file = Adicionar arquivo…

# download-hint = Download
download-hint = Baixar

# bytes = { $count ->
#     [one] 1 byte
#    *[other] { GROUPED($count) } bytes
# }
bytes = { $count ->
    [1] 1 byte
   *[other] { GROUPED($count) } bytes
}

# more = More
more = Mais

# events = Events
events = Eventos

# events-note = Export all recorded events.
events-note = Exportar todos os eventos registrados.

# text = Plain text
text = Texto simples

# json-lines = JSON Lines
json-lines = JSON Lines

# shiviz = ShiViz
shiviz = ShiViz

# perfetto = Perfetto
perfetto = Perfetto
