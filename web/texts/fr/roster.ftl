# links = Students' links
links = Liens des étudiants

# invitation = Paste names and links here, or drop a spreadsheet, a ZIP archive or a folder.
invitation = Collez ici des noms et des liens, ou déposez un tableau, une archive ZIP ou un dossier.

# opened = Selected: { $files }
opened = Sélection : { $files }

# only-task = { $file } is what you have set the class. Now open what the class has handed in.
only-task = { $file } est le travail que vous avez donné. Ouvrez maintenant ce que la classe a rendu.

# open-files = Open files
open-files = Ouvrir des fichiers

# open-folder = Open folder
open-folder = Ouvrir un dossier

# check = Check
check = Corriger

# reading = Reading…
reading = Lecture en cours…

# unreadable = This input cannot be checked: { $reason }
unreadable = Ces données ne peuvent pas être corrigées : { $reason }

# not-loaded = The part of the app that opens these files could not be loaded. Check your connection and reload the page, or copy the table and paste it here.
not-loaded = La partie de l’application qui ouvre ces fichiers n’a pas pu être chargée. Vérifiez votre connexion et rechargez la page, ou copiez le tableau et collez-le ici.

# notes = How the input was read
notes = Comment les données ont été lues

# correct = Change how tables are read
correct = Modifier la lecture des tableaux

# heading-row = Heading row (0 for none)
heading-row = Ligne d’en-tête (0 si aucune)

# name-columns = Name columns
name-columns = Colonnes des noms

# link-columns = Link columns
link-columns = Colonnes des liens

# encoding = Text encoding
encoding = Encodage du texte

# automatic = automatic
automatic = automatique

# columns-hint = Enter columns by their headings or letters, separated by commas.
columns-hint = Indiquez les colonnes par leurs en-têtes ou leurs lettres, séparés par des virgules.
