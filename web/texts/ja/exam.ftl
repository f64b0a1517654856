# headline = Work it out, then watch it happen
headline = 解いてから、動きで確かめる

# tables = Work out a table of logs
tables = ログの表を解く

# tables-note = Can Raft reach it? Who can win? Which entries survive? Type or paste a table, with one digit for each entry's term.
tables-note = Raftで生じうるか？当選できるのは？残るエントリは？各エントリの任期を数字にして、表を入力するか貼り付けてください。

# open-table = Open with all answers
open-table = 開いてすべての答えを見る

# changes-note = Get a rule wrong, and watch a short run in which that does harm.
changes-note = ルールをわざと間違えて、それが害になる短い実行を見てみましょう。

# all-changes = All rules and changes
all-changes = すべてのルールと変更

# all-rules = All rules, and what breaks without them
all-rules = すべてのルールと、それがないと壊れるもの

# questions = Test yourself
questions = 力試し

# questions-note = You get new questions every time, with an explanation of each mistake.
questions-note = 毎回新しい問題が出て、間違いには解説が付きます。

# votes = Votes
votes = 投票

# commits = Commit
commits = コミット

# logs = Logs and their repair
logs = ログとその修復

# not-tried = not tried yet
not-tried = 未挑戦

# mixed = Questions of all kinds
mixed = 全種類から出題

# timing = Who leads, and when?
timing = 誰がいつリーダーになる？

# timing-note = Give each node's timeout and each link's delay in milliseconds.
timing-note = 各ノードのタイムアウトと各リンクの遅延をミリ秒で指定します。

# open-timing = Work out the timing
open-timing = タイミングを求める

# nodes = Nodes
nodes = ノード数

# timeouts = Election timeouts in ms
timeouts = 選挙タイムアウト（ms）

# delays = One-way delays in ms
delays = 片道の遅延（ms）

# timing-shortened = Only the first steps are shown.
timing-shortened = 最初のステップだけを表示しています。

# timing-far = The first candidate loses
timing-far = 最初の候補者が負ける

# timing-split = A split vote
timing-split = 票割れ

# timing-slow = The network is too slow
timing-slow = ネットワークが遅すぎる

# timing-deaf = The leader hears nothing
timing-deaf = リーダーに何も届かない

# timing-crash = The leader crashes
timing-crash = リーダーがクラッシュする

# choose-reading = This text has several readings. Choose the one that you mean.
choose-reading = このテキストには複数の読み方があります。意図したものを選んでください。

# first-reading = This text has several readings. The first one applies unless you choose another.
first-reading = このテキストには複数の読み方があります。ほかを選ばない限り、最初のものを使います。
