# assignments = Assignments
assignments = Trabajos

# back = Back to assignment
back = Volver al trabajo

# invalid = This assignment cannot be opened: { $reason }.
invalid = No se puede abrir este trabajo: { $reason }.

# points = Points: { $points }
points = Puntos: { $points }

# name = Your full name
name = Tu nombre completo

# number = Your student number
number = Tu número de estudiante

# email = Your email address
email = Tu correo electrónico

# name-note = Type it as it appears in your course. It determines your variant of the assignment, so changing it later means starting over.
name-note = Escríbelo tal como figura en tu curso. Determina tu variante del trabajo, así que cambiarlo después supone empezar de nuevo.

# for-teachers = If you are setting this assignment, give the class its link, which contains no solutions.
for-teachers = Si vas a asignar este trabajo, da a la clase su enlace, que no contiene soluciones.

# only-local = This address works only on your computer. For a class, replace the part before the # with the address of a published copy of the app.
only-local = Esta dirección solo funciona en tu equipo. Para una clase, sustituye lo que precede al # por la dirección de una copia publicada de la aplicación.

# copy-for-class = Copy link for the class
copy-for-class = Copiar enlace para la clase

# made-for = This is the variant for { $student }.
made-for = Esta es la variante de { $student }.

# change = Not you?
change = ¿No eres tú?

# linked = This link contains the work of { $student }.
linked = Este enlace contiene el trabajo de { $student }.

# resume = Continue this work
resume = Continuar este trabajo

# broken = Your variant of this task cannot be prepared. Please tell your teacher.
broken = No se puede preparar tu variante de esta tarea. Avisa a tu docente.

# foreign = What you do here is not added to any assignment. To work on yours, open your teacher's link.
foreign = Lo que hagas aquí no se añade a ningún trabajo. Para hacer el tuyo, abre el enlace de tu docente.

# not-started = Not started
not-started = Sin empezar

# attempted = Attempted
attempted = Intentada

# solved = Solved
solved = Resuelta

# best = Goals met in your best attempt: { $held } of { $goals }
best = Objetivos cumplidos en tu mejor intento: { $held } de { $goals }

# open-task = Open task
open-task = Abrir tarea

# watch = Watch the attempt
watch = Ver el intento

# answered = Answered
answered = Respondida

# unanswered = Not fully answered yet
unanswered = Aún sin responder del todo

# hand-in-note = Give your teacher this link, whether or not you have finished. It says who you are, and contains your answers and your best attempt at each task. Copy it again after any change.
hand-in-note = Entrega este enlace a tu docente, hayas terminado o no. Indica quién eres y contiene tus respuestas y tu mejor intento de cada tarea. Cópialo de nuevo tras cualquier cambio.

# lacking = Still without an attempt, answer or explanation: { $parts }.
lacking = Aún sin intento, respuesta o explicación: { $parts }.

# not-stored = This browser cannot store your work, so save the link before you close the page.
not-stored = Este navegador no puede guardar tu trabajo, así que guarda el enlace antes de cerrar la página.

# keep-link = Before you take a break, save the link at the end of this page. Safari deletes your progress after a week without a visit, and the link brings it back.
keep-link = Antes de hacer una pausa, guarda el enlace del final de esta página. Safari borra tu progreso tras una semana sin visitas, y el enlace lo recupera.

# summary = Rows: { $students }. Marked: { $marked }. Not handed in: { $missing }. For you to decide: { $unclear }.
summary = Filas: { $students }. Calificadas: { $marked }. Sin entregar: { $missing }. Por decidir: { $unclear }.

# cannot-confirm = The input does not contain the names or numbers that the students typed, so it cannot confirm whose link is whose.
cannot-confirm = Los datos no contienen los nombres o números que escribieron los estudiantes, así que no confirman de quién es cada enlace.

# grade = Grade
grade = Total

# marked = marked
marked = calificado

# missing = missing
missing = sin entregar

# unconfirmed = unconfirmed
unconfirmed = sin confirmar
