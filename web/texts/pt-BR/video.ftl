# name = Video
name = Vídeo

# preparing = Replaying the run…
preparing = Repetindo a execução…

# nothing-yet = Nothing has happened yet. Let the run play for a while, then come back.
nothing-yet = Ainda não aconteceu nada. Deixe a execução rodar um pouco e volte aqui.

# show = Show
show = Mostrar

# this-write = this write
this-write = esta escrita

# this-election = this election
this-election = esta eleição

# last-seconds = last few seconds
last-seconds = últimos segundos

# the-lesson = this lesson
the-lesson = esta lição

# none-open = none open
none-open = nenhuma aberta

# none-found = none found
none-found = não há

# length = { $seconds } s
length = { $seconds } s

# way-of = How { $entry } is replicated
way-of = Como se replica { $entry }

# an-election = An election
an-election = Uma eleição

# the-last-seconds = The last few seconds
the-last-seconds = Os últimos segundos

# time = at { $seconds } s
time = aos { $seconds } s

# step = step { $step }
step = passo { $step }

# question = question
question = pergunta

# right-answer = ✓ { $answer }
right-answer = ✓ { $answer }

# position = { $passed } of { $all } s
position = { $passed } de { $all } s

# size = Width
size = Largura

# colours = Colours
colours = Cores

# save-as = Save as
save-as = Formato

# pictures = { $count } PNG
pictures = { $count } PNG

# gif-note = Plays in most presentation tools.
gif-note = Funciona na maioria dos programas de apresentação.

# mp4-note = A video that you can pause, for slides and course websites.
mp4-note = Um vídeo que dá para pausar, para slides e sites de disciplinas.

# webm-note = A video for web pages.
webm-note = Um vídeo para páginas web.

# pictures-note = A ZIP file with one captioned image for each step.
pictures-note = Um arquivo ZIP com uma imagem legendada para cada passo.

# save = Save video
save = Salvar vídeo

# megabytes = { $number } MB
megabytes = { $number } MB

# drawing = Rendering…
drawing = Renderizando…

# saves-when-drawn = The file will be saved when rendering finishes.
saves-when-drawn = O arquivo será salvo quando a renderização terminar.

# progress = { $drawn } of { $total } frames.
progress = { $drawn } de { $total } quadros.

# remaining = About { $seconds } s left.
remaining = Faltam cerca de { $seconds } s.

# ready = Ready.
ready = Pronto.

# cancelled = Stopped. Click “Save video” to restart.
cancelled = Interrompido. Clique em “Salvar vídeo” para recomeçar.

# failure = Rendering failed in this browser: { $error }
failure = A renderização falhou neste navegador: { $error }
