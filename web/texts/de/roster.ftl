# links = Students' links
links = Links der Studierenden

# invitation = Paste names and links here, or drop a spreadsheet, a ZIP archive or a folder.
invitation = Füge hier Namen und Links ein oder lege eine Tabelle, ein ZIP-Archiv oder einen Ordner ab.

# opened = Selected: { $files }
opened = Ausgewählt: { $files }

# only-task = { $file } is what you have set the class. Now open what the class has handed in.
only-task = { $file } ist deine Aufgabenstellung. Öffne jetzt, was der Kurs abgegeben hat.

# open-files = Open files
open-files = Dateien öffnen

# open-folder = Open folder
open-folder = Ordner öffnen

# check = Check
check = Prüfen

# reading = Reading…
reading = Wird gelesen…

# unreadable = This input cannot be checked: { $reason }
unreadable = Diese Eingabe lässt sich nicht prüfen: { $reason }

# not-loaded = The part of the app that opens these files could not be loaded. Check your connection and reload the page, or copy the table and paste it here.
not-loaded = Der Teil der App, der diese Dateien öffnet, konnte nicht geladen werden. Prüfe deine Verbindung und lade die Seite neu, oder kopiere die Tabelle und füge sie hier ein.

# notes = How the input was read
notes = So wurde die Eingabe gelesen

# correct = Change how tables are read
correct = Ändern, wie Tabellen gelesen werden

# heading-row = Heading row (0 for none)
heading-row = Kopfzeile (0 für keine)

# name-columns = Name columns
name-columns = Spalten mit Namen

# link-columns = Link columns
link-columns = Spalten mit Links

# encoding = Text encoding
encoding = Zeichenkodierung

# automatic = automatic
automatic = automatisch

# columns-hint = Enter columns by their headings or letters, separated by commas.
columns-hint = Gib Spalten mit ihren Überschriften oder Buchstaben an, durch Kommas getrennt.
