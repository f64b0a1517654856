# name = Handout
name = 讲义

# preview = Handout preview
preview = 讲义预览

# print = Print
print = 打印

# print-note = Fits A4 or Letter paper. You can also save it as a PDF from the print dialog.
print-note = 适合 A4 或 Letter 纸。也可以在打印对话框中另存为 PDF。

# public-address = Public address of the app
public-address = 本应用的公开网址

# why-address = Phones cannot reach the app on this computer. Enter the address of a published copy to add a QR code to the handout.
why-address = 手机访问不到这台电脑上的应用。填入一个已发布站点的网址，即可在讲义上加上二维码。

# too-long = This run has too many actions to fit in a QR code.
too-long = 本次运行的操作太多，二维码装不下。

# legend = Each node has its log above its catalog.
legend = 每个节点的上方是日志，下方是目录。

# committed = committed
committed = 已提交

# executed = executed
executed = 已执行

# uncommitted = uncommitted
uncommitted = 未提交

# write-intro = { $nodes ->
#     [one] A client writes to the catalog of a single { $system } node.
#    *[other] A client writes to a catalog that is replicated across { $nodes } { $system } nodes.
# }
write-intro = { $nodes ->
    [1] 客户端向单个 { $system } 节点的目录写入数据。
   *[other] 客户端写入一份目录，这份目录复制在 { $nodes } 个 { $system } 节点上。
}

# remember = { $system ->
#     [redis] The primary replies OK immediately, without waiting for its replicas to receive the write.
#    *[other] A write is acknowledged only once it is committed, which requires a majority to have it on disk.
# }
remember = { $system ->
    [redis] 主节点立即回复 OK，不等待从节点收到这次写入。
   *[other] 写入只有提交之后才会得到确认，而提交的前提是多数派已将它落盘。
}

# qr-code = QR code for this step
qr-code = 这一步的二维码

# play = *Try it yourself*, from step { $step }.
play = 从第 { $step } 步开始，*自己动手试试*。
