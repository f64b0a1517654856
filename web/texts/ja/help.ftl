# title = Shortcuts and legend
title = キー操作と凡例

# about = The nodes run in your browser, with a simulated network, disks and clocks. The run is encoded in the address, so the same link always reproduces the same run.
about = ノードはブラウザー内で動き、ネットワーク、ディスク、時計はシミュレーションです。実行の内容はアドレスに埋め込まれるので、同じリンクからは必ず同じ実行が再現されます。

# translations = The translations were made from English by a language model. To correct a sentence, find it in the `web/texts` folder of Glassraft's source code and edit it there, as described in `CONTRIBUTING.md`. Commands and their output are not translated.
translations = 翻訳は言語モデルが英語から作成しました。文を直すには、Glassraftのソースコードの`web/texts`フォルダーでその文を探し、`CONTRIBUTING.md`の説明に従って編集してください。コマンドとその出力は翻訳していません。

# keys = Keyboard shortcuts
keys = キー操作

# play-or-press = play or pause, or press the focused button
play-or-press = 再生／一時停止、またはフォーカス中のボタンを押す

# darken = blank the screen
darken = 画面を暗くする

# step-forward = pause and step forward
step-forward = 一時停止して1つ進む

# step-back = pause and step back
step-back = 一時停止して1つ戻る

# go-to-ends = jump to the start / the latest moment
go-to-ends = 最初へ／最新の時点へ

# answer = answer a question in a lesson
answer = レッスンの問題に答える

# write-or-cut = presenting: write a value / partition the network
write-or-cut = 発表中：値を書く／ネットワークを分断

# crash-or-restart-presenting = presenting: crash the leader / restart a node / blank the screen
crash-or-restart-presenting = 発表中：リーダーを落とす／ノードを再起動／暗転

# type-or-ask = presenting: type a value / questions and faults
type-or-ask = 発表中：値を入力 / 質問と障害

# pause-leader = presenting: pause or resume the leader
pause-leader = 発表中：リーダーを一時停止または再開

# start-anew = presenting: new run / previous run
start-anew = 発表中：新規実行／前の実行

# speaker = presenting: open the speaker view
speaker = 発表中：発表者ビューを開く

# stop-presenting = presenting: freeze the picture / stop presenting
stop-presenting = 発表中：画面を止める / 発表を終了

# change-speed = speed up / slow down
change-speed = 速く／遅く

# crash-or-restart = crash or restart that node
crash-or-restart = その番号のノードをクラッシュ／再起動

# open-menu = open the focused node's menu / read or write there
open-menu = フォーカス中のノードのメニュー／読み書き

# type-command = type a command in the console
type-command = コンソールにコマンドを入力

# focus-console = focus the console (Esc to leave)
focus-console = コンソールに移動（Escで戻る）

# complete = console: autocomplete / previous command
complete = コンソール：補完／前のコマンド

# stop-command = console: interrupt a command / end its input
stop-command = コンソール：コマンドを中断／入力を終了

# close = close a dialog or stop waiting
close = ダイアログを閉じる、または待機をやめる

# show-help = show this help
show-help = このヘルプを表示

# entries = Log entries
entries = ログエントリ

# network = Between the nodes
network = ノードの間

# nodes = Nodes
nodes = ノード

# catalogs = Catalogs
catalogs = カタログ

# time = Time
time = 時間

# words = Other words
words = その他の用語

# explain = Explain the picture
explain = 図の見方

# hint = Point at any mark to learn what it means, or click the question mark.
hint = 図の一部にポインターを合わせるか「？」をクリックすると、意味が分かります。

# legend = Legend
legend = 凡例

# lesson = Lesson: { $title }
lesson = レッスン：{ $title }

# not-on-screen = It is not on the screen at the moment.
not-on-screen = 今は画面に表示されていません。

# other-system = This describes a different system from the one on the screen.
other-system = これは、表示中のものとは別のシステムについての説明です。

# node-keys = Enter crashes or restarts this node, ↓ reads or writes at it, and Shift+Enter opens its menu.
node-keys = Enterでこのノードをクラッシュまたは再起動、↓で読み書き、Shift+Enterでメニューを開きます。

# tour-place = { $place } of { $all }
tour-place = { $place } / { $all }

# small-steps = step message by message
small-steps = メッセージを1つずつ進める
