# leave = Leave task
leave = 課題を終了

# in-topic = Task: { $topic }
in-topic = 課題：{ $topic }

# own = Task
own = 課題

# from-link = Attempt opened from a link
from-link = リンクから開いた解答

# holding = { $count ->
#     [one] 1 of { $goals } met
#    *[other] { $count } of { $goals } met
# }
holding = { $goals }件中{ $count }件達成

# goal-holds = Met: { $goal }
goal-holds = 達成：{ $goal }

# goal-open = Not met: { $goal }
goal-open = 未達成：{ $goal }

# goal-lost = No longer possible: { $goal }
goal-lost = 達成できなくなりました：{ $goal }

# lost = The task can no longer be solved from here. Undo, step back or start over.
lost = ここからは課題を解けません。元に戻すか、ステップを戻すか、最初からやり直してください。

# hint = Hint
hint = ヒント

# show-hint = Show hint
show-hint = ヒントを見る

# another-hint = Next hint
another-hint = 次のヒント

# no-more-hints = No more hints
no-more-hints = ヒントは以上

# start-again = Start over
start-again = やり直す

# try-yourself = Try it yourself
try-yourself = 自分で試す

# too-long = This run is too long to check. Please start over.
too-long = この実行は長すぎて判定できません。最初からやり直してください。

# tried = Earlier attempts
tried = これまでの挑戦

# go-back = Go back
go-back = そこへ戻る

# solved = { $actions ->
#     [one] Solved in 1 action
#    *[other] Solved in { $actions } actions
# }
solved = { $actions }回の操作で達成

# to-beginning = Go to the moment when this goal was met
to-beginning = この目標を達成した時点へ移動

# why = Why it worked
why = 成功した理由

# decisive = Go to the decisive moment
decisive = 決め手の時点へ

# at = at { $seconds } s
at = { $seconds }秒

# hand-in = Hand in
hand-in = 提出

# hand-in-solved = { $task }: solved
hand-in-solved = { $task }：達成

# hand-in-note = The link contains these actions and their timing, but nothing about you. Anyone who opens it sees the same run.
hand-in-note = リンクにはこれらの操作とそのタイミングが含まれますが、個人の情報は含まれません。誰が開いても同じ実行が表示されます。

# hand-in-too-long = This run is too long to fit in a link. Start over and solve the task with fewer actions.
hand-in-too-long = この実行は長すぎて、リンクに収まりません。やり直して、より少ない操作で解いてください。

# copy = Copy link
copy = リンクをコピー

# save = Save as file
save = ファイルに保存

# watch = Watch a solution
watch = 解答例を見る

# model = One possible solution
model = 解答例

# forbidden = Not allowed: { $actions }.
forbidden = 禁止：{ $actions }。

# no-settings = changing settings
no-settings = 設定の変更

# no-members = changing members
no-members = メンバーの変更

# no-breaking = breaking rules
no-breaking = ルールの違反

# no-wiping = erasing disks
no-wiping = ディスクの消去

# no-clients = starting automatic clients
no-clients = 自動クライアントの起動
