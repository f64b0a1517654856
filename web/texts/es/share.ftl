# link = Link
link = Enlace

# link-note = The link contains the setup, the seed and every action. To share a particular moment, pause there first.
link-note = El enlace contiene la configuración, la semilla y todas las acciones. Para compartir un momento concreto, pausa antes en él.

# link-to-screen = The link opens this screen. If any answer is covered here, the link covers them all.
link-to-screen = El enlace abre esta pantalla. Si aquí hay alguna respuesta oculta, el enlace las oculta todas.

# link-in-file-note = The app was opened from a file, so this link works only on this computer. To use it elsewhere, append the part from # onwards to the address of any other copy of Glassraft.
link-in-file-note = La aplicación se abrió desde un archivo, así que este enlace solo funciona en este equipo. Para usarlo en otro, añade la parte que empieza en # a la dirección de cualquier otra copia de Glassraft.

# link-too-long = This run has too many actions to fit in a link. Save it as a file instead.
link-too-long = Esta ejecución tiene demasiadas acciones para caber en un enlace. Guárdala como archivo.

# link-length = { $count } characters
link-length = { $count } caracteres

# copy = Copy link
copy = Copiar enlace

# copied = Copied
copied = Copiado

# not-copied = Blocked by the browser
not-copied = Bloqueado por el navegador

# qr-code = QR code
qr-code = Código QR

# qr-code-too-long = This run has too many actions for a QR code that phones can scan from a projector. Share the link or a file instead.
qr-code-too-long = Esta ejecución tiene demasiadas acciones para un código QR que se pueda escanear desde un proyector. Comparte el enlace o un archivo.

# copy-frame = Copy embed code
copy-frame = Copiar para insertar

# copy-frame-hint = Copy HTML that embeds this moment in another web page
copy-frame-hint = Copiar el HTML que inserta este momento en otra página web

# frame = Glassraft: a simulated cluster
frame = Glassraft: un clúster simulado

# open-whole-page = Open in Glassraft
open-whole-page = Abrir en Glassraft

# pictures = Image
pictures = Imagen

# pictures-note = What is shown at this moment, in the current theme.
pictures-note = Lo que se ve en este momento, con el tema actual.

# picture = A simulated cluster
picture = Un clúster simulado

# picture-moment = { $events ->
#     [one] Glassraft at { $seconds } s, after 1 event
#    *[other] Glassraft at { $seconds } s, after { GROUPED($events) } events
# }
picture-moment = { $events ->
    [one] Glassraft a los { $seconds } s, tras 1 evento
   *[other] Glassraft a los { $seconds } s, tras { GROUPED($events) } eventos
}

# files = File
files = Archivo

# files-note = The file has the run with all its branches, and opens at this moment.
files-note = El archivo contiene la ejecución con todas sus ramas y se abre en este momento.

# save = Save run
save = Guardar

# open = Open a file…
open = Abrir un archivo…

# console-files = Console files
console-files = Archivos de consola

# console-files-note = These files are written by “etcdctl snapshot save” and read by “etcdutl snapshot status” and “restore”. They are lost when you close this tab.
console-files-note = Estos archivos los escribe «etcdctl snapshot save» y los leen «etcdutl snapshot status» y «restore». Se pierden al cerrar esta pestaña.

# add-file = Add file…
add-file = Añadir archivo…

# download-hint = Download
download-hint = Descargar

# bytes = { $count ->
#     [one] 1 byte
#    *[other] { GROUPED($count) } bytes
# }
bytes = { $count ->
    [one] 1 byte
   *[other] { GROUPED($count) } bytes
}

# more = More
more = Más

# events = Events
events = Eventos

# events-note = Export all recorded events.
events-note = Exporta todos los eventos grabados.

# text = Plain text
text = Texto plano

# json-lines = JSON Lines
json-lines = JSON Lines

# shiviz = ShiViz
shiviz = ShiViz

# perfetto = Perfetto
perfetto = Perfetto
