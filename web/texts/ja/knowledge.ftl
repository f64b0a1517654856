# see = See what { $node } knows
see = { $node }が知っていることを見る

# reveal = Seen by { $node }. Show everything
reveal = { $node }の視点。すべて表示

# key = while presenting, show what one node knows, or everything again
key = 発表中に、1台の視点と全体表示を切り替える

# noticed = What { $node } has noticed
noticed = { $node }が気づいたこと

# hint = Click another node to see what that one knows.
hint = 別のノードをクリックすると、その視点に移ります。

# follows = { $node } keeps hearing from { $leader }, so it believes that { $leader } leads term { $term }.
follows = { $node }には{ $leader }から連絡が続いているので、{ $leader }が任期{ $term }のリーダーだと考えています。

# silence = { $node } no longer hears from { $leader }. It cannot tell whether { $leader } has crashed, is cut off or is merely slow.
silence = { $node }には{ $leader }から連絡が来ません。{ $leader }がクラッシュしたのか、切り離されたのか、遅いだけなのかは分かりません。

# leaderless = { $node } knows no leader, and waits to hear from one.
leaderless = { $node }はリーダーを知らず、連絡を待っています。

# stands = { $node } waits for more votes. It cannot tell whether they are late or will never come.
stands = { $node }は残りの票を待っています。遅れているのか、もう来ないのかは分かりません。

# leads = { $node } has recently heard from a quorum, and believes that it still leads term { $term }.
leads = { $node }は最近過半数から連絡を受けており、今も任期{ $term }のリーダーだと考えています。

# unheard = { $node } has not heard from a quorum lately. It cannot tell whether the others have elected a new leader.
unheard = { $node }には過半数から連絡が来ていません。新しいリーダーが選ばれたかどうかは分かりません。

# paused = { $node } is paused, and notices nothing.
paused = { $node }は一時停止中で、何にも気づきません。

# down = { $node } is down. Of all that it knew, only what is on its disk remains.
down = { $node }は停止しています。残っているのはディスク上の内容だけです。

# just-now = heard from just now
just-now = たった今連絡あり

# ago = last heard from { $time } ago
ago = 最後の連絡は{ $time }前

# as-leader = { $heard }, as the leader of term { $term }
as-leader = { $heard }（任期{ $term }のリーダーとして）

# as-candidate = { $heard }, as a candidate in term { $term }
as-candidate = { $heard }（任期{ $term }の候補者として）

# never = not heard from since startup
never = 起動してから連絡なし

# never-short = no news
never-short = なし

# acknowledged = has acknowledged the log up to entry { $index }
acknowledged = エントリ{ $index }まで確認応答済み

# silent = { $node } no longer hears from { $leader }.
silent = { $node }には{ $leader }から連絡が来ません。
