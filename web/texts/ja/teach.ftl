# headline = Lectures, votes and homework
headline = 講義・投票・宿題

# slides = Links for your slides
slides = 手持ちのスライドに貼れるリンク

# voting = Class voting
voting = クラス投票

# voting-note = Students answer each question on their phones before the run reveals what happens.
voting-note = 学生がスマートフォンで各問に答えてから、実行で結果を確かめます。

# subject = Lecture or lesson
subject = 講義またはレッスン

# needs-program = This page cannot receive votes by itself. Install Glassraft on a computer in the same network as the phones, and run:
needs-program = このページだけでは投票を受け取れません。スマートフォンと同じネットワークのコンピューターにGlassraftをインストールし、次を実行してください。

# homework = Homework
homework = 宿題

# homework-note = Give the class the link to a task or to your own assignment. Students hand in links, which this browser replays and marks.
homework-note = 課題や自作の宿題のリンクを配ります。学生が提出したリンクは、このブラウザーが再生して採点します。

# sheets = Question sheets
sheets = 問題用紙

# sheets-note = Print generated exam questions in several variants, with an answer key.
sheets-note = 自動生成した試験問題を、複数のパターンで解答付きで印刷できます。

# files = Your own files
files = 自作のファイル

# files-note = Each of these is a Markdown file. Adapt an example, and then open it here or drag it into this window.
files-note = どれもMarkdownファイルです。例を書き換えて、ここから開くか、このウィンドウにドラッグしてください。

# open-file = Open file
open-file = ファイルを開く

# lessons = Lessons
lessons = レッスン

# tasks = Tasks
tasks = 課題

# save-example = Save example
save-example = サンプルを保存

# format = File format
format = ファイル形式
