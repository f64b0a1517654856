# links = Students' links
links = Enlaces de los estudiantes

# invitation = Paste names and links here, or drop a spreadsheet, a ZIP archive or a folder.
invitation = Pega aquí nombres y enlaces, o suelta una hoja de cálculo, un archivo ZIP o una carpeta.

# opened = Selected: { $files }
opened = Selección: { $files }

# only-task = { $file } is what you have set the class. Now open what the class has handed in.
only-task = { $file } es lo que has encargado a la clase. Abre ahora lo que la clase ha entregado.

# open-files = Open files
open-files = Abrir archivos

# open-folder = Open folder
open-folder = Abrir carpeta

# check = Check
check = Corregir

# reading = Reading…
reading = Leyendo…

# unreadable = This input cannot be checked: { $reason }
unreadable = No se pueden corregir estos datos: { $reason }

# not-loaded = The part of the app that opens these files could not be loaded. Check your connection and reload the page, or copy the table and paste it here.
not-loaded = No se pudo cargar la parte de la aplicación que abre estos archivos. Comprueba tu conexión y recarga la página, o copia la tabla y pégala aquí.

# notes = How the input was read
notes = Cómo se leyeron los datos

# correct = Change how tables are read
correct = Cambiar cómo se leen las tablas

# heading-row = Heading row (0 for none)
heading-row = Fila de encabezados (0 si no hay)

# name-columns = Name columns
name-columns = Columnas de nombres

# link-columns = Link columns
link-columns = Columnas de enlaces

# encoding = Text encoding
encoding = Codificación del texto

# automatic = automatic
automatic = automático

# columns-hint = Enter columns by their headings or letters, separated by commas.
columns-hint = Indica las columnas por sus encabezados o letras, separados por comas.
