# assignments = Assignments
assignments = 宿題

# back = Back to assignment
back = 宿題に戻る

# invalid = This assignment cannot be opened: { $reason }.
invalid = この宿題は開けません：{ $reason }。

# points = Points: { $points }
points = 配点：{ $points }

# name = Your full name
name = 氏名

# number = Your student number
number = 学籍番号

# email = Your email address
email = メールアドレス

# name-note = Type it as it appears in your course. It determines your variant of the assignment, so changing it later means starting over.
name-note = 授業に登録されているとおりに入力してください。これをもとにあなた専用の問題が作られるため、後で変更すると最初からやり直しになります。

# for-teachers = If you are setting this assignment, give the class its link, which contains no solutions.
for-teachers = この宿題を出す場合は、リンクをクラスに配ってください。リンクに解答は含まれません。

# only-local = This address works only on your computer. For a class, replace the part before the # with the address of a published copy of the app.
only-local = このアドレスはこのコンピューターでしか使えません。クラスに配るときは、# より前を公開済みのアプリのアドレスに置き換えてください。

# copy-for-class = Copy link for the class
copy-for-class = クラス用のリンクをコピー

# made-for = This is the variant for { $student }.
made-for = { $student } さん用の問題です。

# change = Not you?
change = 別の人に切り替える

# linked = This link contains the work of { $student }.
linked = このリンクには { $student } さんの解答が入っています。

# resume = Continue this work
resume = 続きに取り組む

# broken = Your variant of this task cannot be prepared. Please tell your teacher.
broken = あなた用の課題を準備できません。担当の先生に知らせてください。

# foreign = What you do here is not added to any assignment. To work on yours, open your teacher's link.
foreign = ここでの操作は宿題に記録されません。自分の宿題に取り組むには、先生のリンクを開いてください。

# not-started = Not started
not-started = 未着手

# attempted = Attempted
attempted = 取り組み済み

# solved = Solved
solved = 達成

# best = Goals met in your best attempt: { $held } of { $goals }
best = 最もよい試行で達成した目標：{ $goals } 個中 { $held } 個

# open-task = Open task
open-task = 課題を開く

# watch = Watch the attempt
watch = 試行を見る

# answered = Answered
answered = 解答済み

# unanswered = Not fully answered yet
unanswered = 未解答の項目があります

# hand-in-note = Give your teacher this link, whether or not you have finished. It says who you are, and contains your answers and your best attempt at each task. Copy it again after any change.
hand-in-note = 途中でも、このリンクを先生に提出できます。リンクには、あなたを識別する情報、解答、各課題の最もよい試行が含まれます。変更したら、もう一度コピーしてください。

# lacking = Still without an attempt, answer or explanation: { $parts }.
lacking = 試行・解答・説明のいずれかがまだない問題：{ $parts }。

# not-stored = This browser cannot store your work, so save the link before you close the page.
not-stored = このブラウザーには解答を保存できません。ページを閉じる前にリンクを保存してください。

# keep-link = Before you take a break, save the link at the end of this page. Safari deletes your progress after a week without a visit, and the link brings it back.
keep-link = 中断する前に、このページの末尾にあるリンクを保存してください。Safariは1週間アクセスがないと進捗を削除しますが、リンクから復元できます。

# summary = Rows: { $students }. Marked: { $marked }. Not handed in: { $missing }. For you to decide: { $unclear }.
summary = 全 { $students } 行：採点済み { $marked }、未提出 { $missing }、要判断 { $unclear }。

# cannot-confirm = The input does not contain the names or numbers that the students typed, so it cannot confirm whose link is whose.
cannot-confirm = 学生が入力した氏名や番号がデータに含まれていないため、どのリンクが誰のものかを確認できません。

# grade = Grade
grade = 合計

# marked = marked
marked = 採点済み

# missing = missing
missing = 未提出

# unconfirmed = unconfirmed
unconfirmed = 本人未確認
