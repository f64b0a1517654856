# Checking the links of a class.

title = Check homework
note = Paste a link a line, or open the table that your learning platform exports. Each link is replayed in this browser, and nothing is sent anywhere.
links = Links of the class
open-links = Open a table
task = Task
any-task = that of the links
open-task = Open your own task
check = Check
cancel = Cancel
progress = { $done } of { $links } checked
judged-by = Judged by the task { $task } ({ $origin }).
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

# The table
results = Results
line = Line
name = Name
verdict = Verdict
actions = Actions
remark = Remark
run = Run
open-run = Open
solved = solved
open = open
copy = copy
error = error
