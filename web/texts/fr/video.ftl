# name = Video
name = Vidéo

# preparing = Replaying the run…
preparing = L’exécution est rejouée…

# nothing-yet = Nothing has happened yet. Let the run play for a while, then come back.
nothing-yet = Il ne s’est encore rien passé. Laissez tourner l’exécution un moment, puis revenez.

# show = Show
show = Sujet

# this-write = this write
this-write = cette écriture

# this-election = this election
this-election = cette élection

# last-seconds = last few seconds
last-seconds = dernières secondes

# the-lesson = this lesson
the-lesson = cette leçon

# none-open = none open
none-open = aucune

# none-found = none found
none-found = aucune

# length = { $seconds } s
length = { $seconds } s

# way-of = How { $entry } is replicated
way-of = La réplication de { $entry }

# an-election = An election
an-election = Une élection

# the-last-seconds = The last few seconds
the-last-seconds = Les dernières secondes

# time = at { $seconds } s
time = à { $seconds } s

# step = step { $step }
step = étape { $step }

# question = question
question = question

# right-answer = ✓ { $answer }
right-answer = ✓ { $answer }

# position = { $passed } of { $all } s
position = { $passed } sur { $all } s

# size = Width
size = Largeur

# colours = Colours
colours = Couleurs

# save-as = Save as
save-as = Format

# pictures = { $count } PNG
pictures = { $count } PNG

# gif-note = Plays in most presentation tools.
gif-note = Se lit dans la plupart des outils de présentation.

# mp4-note = A video that you can pause, for slides and course websites.
mp4-note = Une vidéo que l’on peut mettre en pause, pour les diapositives et les sites de cours.

# webm-note = A video for web pages.
webm-note = Une vidéo pour le web.

# pictures-note = A ZIP file with one captioned image for each step.
pictures-note = Un fichier ZIP avec une image légendée par étape.

# save = Save video
save = Enregistrer

# megabytes = { $number } MB
megabytes = { $number } Mo

# drawing = Rendering…
drawing = Rendu en cours…

# saves-when-drawn = The file will be saved when rendering finishes.
saves-when-drawn = Le fichier sera enregistré à la fin du rendu.

# progress = { $drawn } of { $total } frames.
progress = Image { $drawn } sur { $total }.

# remaining = About { $seconds } s left.
remaining = Encore { $seconds } s environ.

# ready = Ready.
ready = Prêt.

# cancelled = Stopped. Click “Save video” to restart.
cancelled = Arrêté. Cliquez sur « Enregistrer » pour recommencer.

# failure = Rendering failed in this browser: { $error }
failure = Le rendu a échoué dans ce navigateur : { $error }
