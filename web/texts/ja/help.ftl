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

# step-forward = pause and step forward
step-forward = 一時停止して1つ進む

# step-back = pause and step back
step-back = 一時停止して1つ戻る

# go-to-ends = jump to the start / the latest moment
go-to-ends = 最初へ／最新の時点へ

# play-or-darken = play or pause (presenting: blank the screen)
play-or-darken = 再生／一時停止（発表中は暗転）

# answer = answer a question in a lesson
answer = レッスンの問題に答える

# write-or-cut = presenting: write a value / partition the network
write-or-cut = 発表中：値を書く／ネットワークを分断

# crash-or-restart-presenting = presenting: crash the leader / restart a node / blank the screen
crash-or-restart-presenting = 発表中：リーダーを落とす／ノードを再起動／暗転

# type-or-ask = presenting: type a value / questions and timing
type-or-ask = 発表中：値を入力 / 質問とタイミング

# pause-leader = presenting: pause or resume the leader
pause-leader = 発表中：リーダーを一時停止または再開

# start-anew = presenting: new run / previous run
start-anew = 発表中：新規実行／前の実行

# speaker = presenting: open the speaker view
speaker = 発表中：発表者ビューを開く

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

# shapes = Nodes and messages
shapes = ノードとメッセージ

# flags = Message markers
flags = メッセージの印

# entries = Log entries
entries = ログエントリ

# committed = committed
committed = コミット済み

# uncommitted = not yet committed
uncommitted = 未コミット

# unsynced = not yet on disk
unsynced = ディスク未保存

# doomed = about to be overwritten
doomed = まもなく上書き

# network = Between the nodes
network = ノードの間

# commit-notice = message with a new commit index
commit-notice = 新しいコミットインデックスを伝えるメッセージ

# lost = message that was just lost
lost = 直前に失われたメッセージ

# cut-link = cut link
cut-link = 切断されたリンク

# changed-link = link with its own settings, such as a longer latency
changed-link = 遅延が長いなど、個別の設定があるリンク

# queue = messages waiting at a paused node
queue = 一時停止中のノードで待つメッセージ

# waiting-client = client waiting for a response
waiting-client = 応答を待つクライアント

# columns = In a node's column
columns = ノードの列の中

# timer = elapsed part of the election timeout
timer = 選挙タイムアウトの経過分

# outdated = leader of an outdated term
outdated = 古い任期のリーダー

# votes = votes received; the bar marks a majority
votes = 得票（縦線は過半数）

# term = entry from term 4, in that term's colour
term = 任期4のエントリ（色は任期を表す）

# missing = entry that this node lacks
missing = このノードにないエントリ

# older = six folded entries, striped if their terms differ
older = 折りたたまれた6件のエントリ（任期ごとに色分け）

# subject-row = the row that the caption is about
subject-row = 説明文が指している行

# compacted = entry replaced by a snapshot
compacted = スナップショットに置き換えられたエントリ

# applied = last applied entry
applied = 最後に適用したエントリ

# newest-value = newest value, which some nodes still lack
newest-value = 一部のノードにはまだない最新の値

# stale-value = stale value
stale-value = 古い値

# source = the entry that wrote a value
source = 値を書き込んだエントリ
