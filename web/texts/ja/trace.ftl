# title = Trace of a lab
title = 演習のトレース

# drop = Drop the trace of your Raft lab here, or choose the file. It is read in this browser and never leaves your computer.
drop = Raft演習のトレースをここにドロップするか、ファイルを選んでください。ファイルはこのブラウザー内で読み込まれ、外部には送信されません。

# reading = Reading the trace…
reading = トレースを読み込んでいます…

# unreadable = This trace cannot be read.
unreadable = このトレースは読み込めません。

# not-loaded = The part of the app that reads traces could not be loaded. Check your connection and open the file again.
not-loaded = トレースを読む機能を読み込めませんでした。接続を確認して、もう一度ファイルを開いてください。

# name-field = To name the field and return here, run `glassraft diagnose --field … --open FILE`.
name-field = フィールド名を指定してここに戻るには、`glassraft diagnose --field … --open FILE`を実行してください。

# test = Test
test = テスト

# numbered-test = Test { $number }
numbered-test = テスト{ $number }

# faulty-test = { $test } (mistake found)
faulty-test = { $test }（誤りあり）

# first-departure = First departure from Figure 2
first-departure = 図2からの最初の逸脱

# first-violation = First violated property
first-violation = 最初に違反した性質

# no-violation = The trace shows no violation of a safety property in this test.
no-violation = このテストのトレースには、安全性の違反は現れていません。

# clean = No departure from Figure 2 was found in this test.
clean = このテストでは、図2からの逸脱は見つかりませんでした。

# later = Later departures
later = その後の逸脱

# limits = What was checked
limits = 検査した内容

# at-line = Line { $line }
at-line = { $line }行目

# see-change = See what this mistake can lead to
see-change = この誤りが招きうる結果を見る

# line = Line
line = 行

# applied = applied entry, with its term
applied = 適用済みのエントリとその任期

# not-applied = not known to be applied
not-applied = 適用は未確認

# named = last entry in the request
named = リクエストの最後のエントリ

# unknown = not revealed by the trace
unknown = トレースからは不明

# accepted = accepted
accepted = 受理

# saves = saves its state
saves = 状態を保存

# applies = applies an entry
applies = エントリを適用
