# links = Students' links
links = Links dos alunos

# invitation = Paste names and links here, or drop a spreadsheet, a ZIP archive or a folder.
invitation = Cole aqui nomes e links, ou solte uma planilha, um arquivo ZIP ou uma pasta.

# opened = Selected: { $files }
opened = Seleção: { $files }

# only-task = { $file } is what you have set the class. Now open what the class has handed in.
only-task = { $file } é o que você passou para a turma. Agora abra o que a turma entregou.

# open-files = Open files
open-files = Abrir arquivos

# open-folder = Open folder
open-folder = Abrir pasta

# check = Check
check = Corrigir

# reading = Reading…
reading = Lendo…

# unreadable = This input cannot be checked: { $reason }
unreadable = Não é possível corrigir estes dados: { $reason }

# not-loaded = The part of the app that opens these files could not be loaded. Check your connection and reload the page, or copy the table and paste it here.
not-loaded = Não foi possível carregar a parte do aplicativo que abre estes arquivos. Verifique sua conexão e recarregue a página, ou copie a tabela e cole-a aqui.

# notes = How the input was read
notes = Como os dados foram lidos

# correct = Change how tables are read
correct = Alterar como as tabelas são lidas

# heading-row = Heading row (0 for none)
heading-row = Linha de cabeçalho (0 se não houver)

# name-columns = Name columns
name-columns = Colunas de nomes

# link-columns = Link columns
link-columns = Colunas de links

# encoding = Text encoding
encoding = Codificação do texto

# automatic = automatic
automatic = automático

# columns-hint = Enter columns by their headings or letters, separated by commas.
columns-hint = Indique as colunas pelos cabeçalhos ou pelas letras, separados por vírgulas.
