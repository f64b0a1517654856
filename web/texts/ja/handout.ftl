# name = Handout
name = 配布資料

# preview = Handout preview
preview = 配布資料のプレビュー

# print = Print
print = 印刷

# print-note = Fits A4 or Letter paper. You can also save it as a PDF from the print dialog.
print-note = A4またはレターサイズに収まります。印刷ダイアログからPDFとしても保存できます。

# public-address = Public address of the app
public-address = アプリの公開アドレス

# why-address = Phones cannot reach the app on this computer. Enter the address of a published copy to add a QR code to the handout.
why-address = このコンピューター上のアプリには、スマホからアクセスできません。配布資料にQRコードを載せるには、公開済みのアプリのアドレスを入力してください。

# too-long = This run has too many actions to fit in a QR code.
too-long = この実行は操作が多すぎて、QRコードに収まりません。

# legend = Each node has its log above its catalog.
legend = 各ノードの上がログ、下がカタログです。

# committed = committed
committed = コミット済み

# executed = executed
executed = 実行済み

# uncommitted = uncommitted
uncommitted = 未コミット

# write-intro = { $nodes ->
#     [one] A client writes to the catalog of a single { $system } node.
#    *[other] A client writes to a catalog that is replicated across { $nodes } { $system } nodes.
# }
write-intro = { $nodes ->
    [1] クライアントが、1台の{ $system }ノードのカタログに書き込みます。
   *[other] クライアントが、{ $nodes }台の{ $system }ノードに複製されたカタログに書き込みます。
}

# remember = { $system ->
#     [redis] The primary replies OK immediately, without waiting for its replicas to receive the write.
#    *[other] A write is acknowledged only once it is committed, which requires a majority to have it on disk.
# }
remember = { $system ->
    [redis] プライマリは、書き込みがレプリカに届くのを待たず、すぐにOKを返します。
   *[other] 書き込みに成功応答が返るのはコミットの後だけです。コミットには、過半数がディスクに保存している必要があります。
}

# qr-code = QR code for this step
qr-code = このステップのQRコード

# play = *Try it yourself*, from step { $step }.
play = ステップ{ $step }から*自分で試せます*。
