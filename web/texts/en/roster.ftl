# Opening what a class has handed in.

links = Students' links
invitation = Paste names and links here, or drop a spreadsheet, a ZIP archive or a folder.
opened = Selected: { $files }
only-task = { $file } is what you have set the class. Now open what the class has handed in.
open-files = Open files
open-folder = Open folder
check = Check
reading = Reading…
unreadable = This input cannot be checked: { $reason }
not-loaded = The part of the app that opens these files could not be loaded. Check your connection and reload the page, or copy the table and paste it here.
notes = How the input was read
correct = Change how tables are read
heading-row = Heading row (0 for none)
name-columns = Name columns
link-columns = Link columns
encoding = Text encoding
automatic = automatic
columns-hint = Enter columns by their headings or letters, separated by commas.
