# problem = { CAPITAL($error) }.
problem = { CAPITAL($error) }。

# bad-link = { CAPITAL($error) }. A new run was started instead.
bad-link = { CAPITAL($error) }。代わりに新しい実行を始めました。

# ignored-link = { CAPITAL($error) }. The current run will continue.
ignored-link = { CAPITAL($error) }。現在の実行を続けます。

# not-a-text = The file cannot be opened: { $error }.
not-a-text = ファイルを開けません：{ $error }。

# unreadable-file = The browser could not read this file.
unreadable-file = ブラウザーがこのファイルを読み取れませんでした。

# incomplete-file = This file is incomplete, because it ends in the middle of its content. Save or download it again.
incomplete-file = このファイルは内容の途中で終わっているため、不完全です。もう一度保存またはダウンロードしてください。

# foreign-file = This file holds no run, lesson, task or progress that Glassraft could open. Exported pictures and events are meant for other programs.
foreign-file = このファイルには、Glassraft で開ける実行、レッスン、課題、進捗のいずれも含まれていません。エクスポートした画像やイベントは、ほかのプログラム向けのものです。

# older-run = This run was recorded by an earlier version of Glassraft. Some of its requests get different responses in this version, so it may unfold differently.
older-run = この実行は以前のバージョンのGlassraftで記録されました。このバージョンでは一部の要求への応答が異なるため、展開が変わることがあります。

# bad-lesson = This lesson cannot be played. Line { $line }: { $reason }.
bad-lesson = このレッスンは再生できません。{ $line }行目：{ $reason }。

# bad-task = This task cannot be opened. Line { $line }: { $reason }.
bad-task = この課題は開けません。{ $line }行目：{ $reason }。

# lesson-changed = The lesson has changed since this run was made in it, so the run is shown on its own.
lesson-changed = この実行が作られたあとにレッスンが変更されたため、実行だけを表示しています。

# restored = Your last session, from { $saved }, has been restored.
restored = 前回のセッション（{ $saved }）を復元しました。

# usual-address-taken = Another program is using { $address }, where this browser keeps your sessions and progress. If that program is Glassraft, continue there. Otherwise, stop it and start Glassraft again.
usual-address-taken = このブラウザーがセッションと進捗を保存している{ $address }は、別のプログラムが使用中です。それがGlassraftなら、そちらで続けてください。そうでなければ、そのプログラムを終了してGlassraftを起動し直してください。

# run-replaced = Your run has been set aside.
run-replaced = それまでの実行は残してあります。

# not-restored = Your last session could not be restored. { $reason }
not-restored = 前回のセッションを復元できませんでした。{ $reason }

# not-saved = This session cannot be saved automatically. { $reason }
not-saved = このセッションは自動保存できません。{ $reason }

# past-changed = You changed the past, which started the branch “{ $branch }”.
past-changed = 過去を変更したため、ブランチ「{ $branch }」が始まりました。

# watched-only = You can only watch { $parent }, so your action started { $branch } in this tab.
watched-only = { $parent }は閲覧専用なので、この操作でタブ内に{ $branch }ができました。

# promise-broken = { $promise } was violated: { $evidence }.
promise-broken = { $promise }に違反しました：{ $evidence }。

# answer-first = Choose an answer first.
answer-first = 先に答えを選んでください。

# how-to-stop-presenting = Press X to stop presenting.
how-to-stop-presenting = 発表を終了するには X を押してください。

# disconnected = The connection to the cluster was lost, so you are seeing its last known state. Reload the page to reconnect.
disconnected = クラスターとの接続が切れたため、最後に確認できた状態を表示しています。再接続するにはページを再読み込みしてください。

# token-missing = This address lacks the token, so you are seeing a new simulation instead. Open the whole address that Glassraft printed when it started.
token-missing = このアドレスにはトークンがないため、代わりに新しいシミュレーションを表示しています。Glassraftが起動時に表示したアドレス全体を開いてください。

# phones-disconnected = The connection to the phones was lost. Finish the lesson without voting, or reload the page to reconnect.
phones-disconnected = スマホとの接続が切れました。投票なしでレッスンを続けるか、ページを再読み込みして再接続してください。

# no-answer = The cluster is not responding.
no-answer = クラスターが応答しません。

# diverged = The run in this tab has diverged from the cluster's: { $error }. Please reload the page and report this as a bug.
diverged = このタブの実行がクラスターの実行と食い違っています：{ $error }。ページを再読み込みし、不具合として報告してください。

# not-possible = That is not possible: { $error }.
not-possible = この操作はできません：{ $error }。

# run-too-long = This run stops here, because a longer one could not be saved. You can still go back in it, or start a new one.
run-too-long = これより長い実行は保存できないため、この実行はここで止まります。過去に戻ることも、新しい実行を始めることもできます。

# run-too-large = That is not possible, because the run would become too large to be saved.
run-too-large = 実行が大きくなりすぎて保存できなくなるため、この操作はできません。

# no-room-for-branch = This needs a new branch, but the run has no room for one. Deleting the old branch “{ $branch }” would make room.
no-room-for-branch = 新しいブランチが必要ですが、この実行には空きがありません。古いブランチ「{ $branch }」を削除すると空きができます。

# make-room = Delete it and continue
make-room = 削除して続ける

# may-only-watch = You can watch this run, but you cannot change it.
may-only-watch = この実行は閲覧できますが、変更はできません。

# programs-cannot-go-back = Running programs cannot be rewound, so you can change a live cluster only at its latest moment.
programs-cannot-go-back = 実行中のプログラムは巻き戻せないため、稼働中のクラスターを変更できるのは最新の時点だけです。

# damaged-session = The saved session could not be restored ({ $error }). It is still in your list of sessions.
damaged-session = 保存したセッションを復元できませんでした（{ $error }）。セッションの一覧には残っています。

# language-missing = This language could not be loaded. Check your connection and select it again.
language-missing = この言語を読み込めませんでした。接続を確認して、もう一度選択してください。

# run-started = A new run has begun. The previous one still has its data.
run-started = 新しい実行が始まりました。前の実行のデータは残っています。
