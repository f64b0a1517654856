# title = Search
title = 検索

# key = Ctrl-K
key = Ctrl-K

# placeholder = Ask in your own words
placeholder = 自分の言葉で質問

# scope = Search the lessons, the manual and the app's actions, or try an example.
scope = レッスン、マニュアル、アプリの操作を検索できます。例も試せます。

# loading = The search is loading…
loading = 検索を読み込んでいます…

# failed = The search could not be loaded. Check your connection.
failed = 検索を読み込めませんでした。接続を確認してください。

# only-english = Only the English texts could be loaded.
only-english = 英語のテキストしか読み込めませんでした。

# retry = Try again
retry = 再試行

# count = { $count ->
#     [one] 1 result
#    *[other] { $count } results
# }
count = { $count }件の結果

# nothing = Nothing fits these words. Try fewer or different ones.
nothing = 該当するものがありません。言葉を減らすか、変えてみてください。

# partial = The closest result fits only some of your words, so it may not answer you.
partial = 最も近い結果は一部の言葉にしか一致しないため、答えにならない可能性があります。

# new-cluster = This starts a new etcd cluster, and your run is kept.
new-cluster = 新しいetcdクラスターを起動します。今の実行は残ります。

# offer = Search for an answer
offer = 答えを検索

# example-term = What is split brain?
example-term = スプリットブレインとは？

# example-failure = What happens when the leader crashes?
example-failure = リーダーがクラッシュするとどうなる？

# example-reason = Why does Raft need a majority?
example-reason = なぜ過半数が必要？

# example-action = Add a node
example-action = ノードを追加

# lesson = Lesson
lesson = レッスン

# task = Task
task = 課題

# experiment = Experiment
experiment = 実験

# what-if = Try it
what-if = 試す

# change = Rule change
change = ルールの変更

# term = Glossary
term = 用語集

# manual = Manual
manual = マニュアル

# action = Action
action = 操作

# manual-hint = Opens the English manual in a new tab
manual-hint = 英語のマニュアルを新しいタブで開きます

# no-manual = This single file does not include the manual.
no-manual = この単一ファイルにはマニュアルが含まれていません。

# unknown = The address names an action or a question that does not exist.
unknown = アドレスが指す操作や質問は存在しません。

# in-task = During a task, the search does not act on the cluster for you.
in-task = 課題の間は、検索からクラスターを操作できません。

# not-here = This is not available on this screen.
not-here = この画面では使えません。

# other-system = This is not available for the system that is running.
other-system = 実行中のシステムでは使えません。

# outside = This is not available for a cluster that runs outside the browser.
outside = ブラウザーの外で動くクラスターでは使えません。

# unfit = This is not possible in the cluster as it is now.
unfit = 現在のクラスターの状態では実行できません。

# no-leader = There is no leader at the moment.
no-leader = 現在リーダーがいません。

# full = The cluster has no room for another node.
full = クラスターにこれ以上ノードを追加できません。

# no-outsider = This run has a fixed number of nodes, so only a running non-member can join. Remove a node first, or start a larger cluster.
no-outsider = この実行はノード数が固定のため、加われるのは稼働中の非メンバーだけです。先にノードを外すか、より大きなクラスターを開始してください。

# needless = This would change nothing at the moment.
needless = 今は実行しても何も変わりません。

# mark = On the screen
mark = 画面の要素
