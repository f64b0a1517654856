# Checking the links of a class.

title = Check homework
note = Paste one link per line, or open a table exported from your learning platform. Each link is replayed in this browser, and nothing is uploaded.
not-stored = The browser stores no names or marks, so save the result before you reload or close this tab.
task = Task
# The first choice in the “Task” menu: use the task that the links name.
any-task = detect from links
open-task = Open assignment or task
cancel = Cancel
progress = { $done } of { $links } checked
judged-by = Checked against the task { $task } ({ $origin }).
summary = { $links ->
    [one] 1 line
   *[other] { $links } lines
}: { $solved } solved, { $open } open, { $copies ->
    [one] 1 copy
   *[other] { $copies } copies
}, { $errors ->
    [one] 1 error
   *[other] { $errors } errors
}
save = Save as CSV
fill-gradebook = Fill a gradebook
# A field follows, for the points that perfect work earns.
scale-to = Scale the marks to
zero-missing = Enter 0 for missing work
out-of = The grades are out of { $points }.
credit-note = In the CSV file, a solved task earns a credit of 1.
gradebook-note = Open the CSV file that you exported from Moodle, Canvas, Brightspace or Blackboard.
column = Column
choose-column = choose one
save-gradebook = Save the gradebook

# The table
results = Results
line = Line
name = Name
verdict = Verdict
actions = Actions
remark = Note
run = Run
open-run = Open
# The verdicts. In English they match the words in the CSV file. “open” means not solved, and “copy” means that
# another student has the same run.
solved = solved
open = open
copy = copy
error = error
