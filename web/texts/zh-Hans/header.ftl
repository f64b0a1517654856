# name = Glassraft
name = Glassraft

# to-panel = Skip to the panel
to-panel = 跳到面板

# step = step { $step } of { $steps }
step = 第 { $step }/{ $steps } 步

# real-cluster = A real etcd cluster, polled once a second
real-cluster = 真实的 etcd 集群，每秒轮询一次

# saved-run = Saved run: your changes stay in this tab
saved-run = 已保存的运行：你的改动只影响本页面

# catching-up = Replaying the run so far…
catching-up = 正在重放此前的运行…

# live-cluster = Live cluster: your actions affect it directly
live-cluster = 实时集群：你的操作会直接生效

# kubernetes-cluster = Kubernetes is using this cluster, and your actions affect it directly
kubernetes-cluster = Kubernetes 正在使用此集群，你的操作会直接生效

# watched-cluster = Live cluster, view only: your changes stay in this tab
watched-cluster = 实时集群，仅供查看：你的改动只影响本页面

# program = { $nodes ->
#     [one] { $program }, running as a local process
#    *[other] { $program }, running as { $nodes } local processes
# }
program = { $program }，本机上的 { $nodes } 个进程

# back-to-saved-run = Back to saved run
back-to-saved-run = 返回已保存的运行

# back-to-live-cluster = Back to live cluster
back-to-live-cluster = 返回实时集群

# present = Present
present = 演示

# present-hint = Show only the cluster view, with large text
present-hint = 只显示集群视图，并放大文字

# stop-presenting = Stop presenting (X)
stop-presenting = 退出演示（X）

# share = Share
share = 分享

# share-hint = Share this run as a link, image, video, handout or file
share-hint = 以链接、图片、视频、讲义或文件分享本次运行

# help = Shortcuts and legend
help = 快捷键与图例

# run = { $nodes ->
#     [one] { $system }, 1 node
#    *[other] { $system }, { $nodes } nodes
# }
run = { $system }，{ $nodes } 节点

# nodes = Nodes
nodes = 节点数

# seed = Seed
seed = 种子

# seed-hint = The same seed, settings and actions always produce the same run. Type a seed and press Enter.
seed-hint = 种子、设置和操作都相同，运行就一定相同。输入种子后按 Enter。

# new-run = New run
new-run = 新建运行

# new-run-hint = Start over with the default settings and a new seed
new-run-hint = 用默认设置和新的种子从头开始

# restart = Restart run
restart = 重新运行

# restart-hint = Restart this run with the same settings, but without your actions
restart-hint = 用同样的设置重新开始本次运行，但不含你的操作

# run-before = Previous run
run-before = 上一次运行

# example = Example run
example = 示例运行

# run-before-hint = Bring back the run that was open before you started a new one, with all its branches
run-before-hint = 找回新建运行之前打开的那次运行及其所有分支

# voice = Wording
voice = 用语

# technical-voice = Raft's terms
technical-voice = Raft 术语

# library-voice = Library story
library-voice = 图书馆故事

# theme = Theme
theme = 主题

# auto-theme = Auto
auto-theme = 自动

# light-theme = Light
light-theme = 浅色

# dark-theme = Dark
dark-theme = 深色

# language = Language
language = 语言

# page-title = Glassraft: watch Raft at work
page-title = Glassraft：看 Raft 如何运转

# cluster = Cluster
cluster = 集群

# learn = Learn
learn = 学习

# exam = Exam practice
exam = 备考练习

# teach = Teach
teach = 教学

# menu = Menu
menu = 菜单

# add-node = Add a node to this cluster
add-node = 向此集群添加节点
