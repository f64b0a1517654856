# name = Video
name = 動画

# preparing = Replaying the run…
preparing = 実行を再現しています…

# nothing-yet = Nothing has happened yet. Let the run play for a while, then come back.
nothing-yet = まだ何も起きていません。しばらく再生してから戻ってきてください。

# show = Show
show = 対象

# this-write = this write
this-write = この書き込み

# this-election = this election
this-election = この選挙

# last-seconds = last few seconds
last-seconds = 直近の数秒

# the-lesson = this lesson
the-lesson = このレッスン

# none-open = none open
none-open = 開いていません

# none-found = none found
none-found = 該当なし

# length = { $seconds } s
length = { $seconds }秒

# way-of = How { $entry } is replicated
way-of = { $entry }が複製されるまで

# an-election = An election
an-election = 選挙

# the-last-seconds = The last few seconds
the-last-seconds = 直近の数秒

# time = at { $seconds } s
time = { $seconds }秒

# step = step { $step }
step = ステップ{ $step }

# question = question
question = 問題

# right-answer = ✓ { $answer }
right-answer = ✓ { $answer }

# position = { $passed } of { $all } s
position = { $passed } / { $all }秒

# size = Width
size = 幅

# colours = Colours
colours = 配色

# save-as = Save as
save-as = 形式

# pictures = { $count } PNG
pictures = PNG { $count }枚

# gif-note = Plays in most presentation tools.
gif-note = ほとんどのプレゼンテーションソフトで再生できます。

# mp4-note = A video that you can pause, for slides and course websites.
mp4-note = 一時停止できる動画で、スライドや講義サイト向けです。

# webm-note = A video for web pages.
webm-note = Webページ向けの動画です。

# pictures-note = A ZIP file with one captioned image for each step.
pictures-note = ステップごとの説明付き画像をまとめたZIPファイルです。

# save = Save video
save = 動画を保存

# megabytes = { $number } MB
megabytes = { $number } MB

# drawing = Rendering…
drawing = 描画中…

# saves-when-drawn = The file will be saved when rendering finishes.
saves-when-drawn = 描画が終わるとファイルを保存します。

# progress = { $drawn } of { $total } frames.
progress = { $total }フレーム中{ $drawn }フレーム。

# remaining = About { $seconds } s left.
remaining = 残り約{ $seconds }秒。

# ready = Ready.
ready = 完了。

# cancelled = Stopped. Click “Save video” to restart.
cancelled = 中止しました。「動画を保存」でやり直せます。

# failure = Rendering failed in this browser: { $error }
failure = このブラウザーでは描画に失敗しました：{ $error }
