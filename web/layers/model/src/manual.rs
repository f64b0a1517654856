//! The places in the manual to which the app links.

use glassraft_world::SystemKind;

use super::page::Tab;
use super::screen::Screen;

macro_rules! pages {
    ($($page:ident => $address:literal,)+) => {
        /// A page or a section of the manual.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum ManualPage {
            $($page,)+
        }

        impl ManualPage {
            pub const ALL: &[Self] = &[$(Self::$page,)+];

            /// The address of the manual's page, relative to the app.
            pub fn address(self) -> &'static str {
                match self {
                    $(Self::$page => concat!("manual/", $address),)+
                }
            }
        }
    };
}

pages! {
    Start => "index.html",
    EtcdBasics => "etcd-basics.html",
    Raft => "raft.html",
    App => "page.html",
    Faults => "page.html#crashing-nodes-and-partitioning-the-network",
    Requests => "page.html#writing-and-reading",
    Stepping => "page.html#stepping-through-a-write",
    Views => "page.html#the-four-views",
    Keys => "page.html#keyboard-shortcuts",
    Links => "page.html#sharing-a-run-as-a-link",
    Sessions => "page.html#saving-a-session",
    Time => "page.html#going-back-in-time",
    Tools => "page.html#console-and-tools",
    Console => "console.html",
    Properties => "page.html#checked-properties",
    Learning => "first-cluster.html#studying-on-your-own",
    Lecture => "lecture.html",
    Slides => "slides.html",
    Questions => "page.html#what-happens-if-",
    Why => "page.html#asking-why",
    Class => "lecture.html#class-voting",
    Experiments => "lecture.html#experiments",
    Homework => "homework.html",
    HandIns => "homework.html#reading-hand-ins",
    WritingLectures => "lectures/index.html",
    WritingLessons => "scenes/index.html",
    WritingTasks => "tasks/index.html",
    WritingAssignments => "assignments/index.html",
    Exam => "exam-questions.html",
    Tables => "tables.html",
    Timing => "tables.html#timing-with-given-numbers",
    Rules => "exam-questions.html#breaking-rules",
    Explore => "exam-questions.html#searching-all-states",
    Practice => "exam-questions.html#testing-yourself-with-generated-questions",
    Lab => "debugging-a-lab.html",
    OwnNodes => "your-own-nodes.html",
    PaperRaft => "paper-raft.html",
    Live => "live.html",
    Kubernetes => "live.html#kubernetes",
    RealClusters => "operating.html#watching-a-real-etcd-cluster",
    Redis => "other-systems.html#redis-and-sentinel",
    ZooKeeper => "other-systems.html#zookeeper",
    Consul => "other-systems.html#consul",
}

impl ManualPage {
    /// The page about a screen; `None` for a run, whose page depends on what runs.
    pub fn of_screen(screen: &Screen) -> Option<Self> {
        Some(match screen {
            Screen::OwnRun | Screen::Lesson | Screen::Task | Screen::Example(_) => return None,
            Screen::Learn | Screen::SideBySide(_) => Self::Learning,
            Screen::Exam => Self::Exam,
            Screen::Teach | Screen::Slide => Self::Lecture,
            Screen::Table | Screen::TableExample | Screen::TableVote => Self::Tables,
            Screen::Changes | Screen::Change(_) | Screen::ChangeLesson(_) => Self::Rules,
            Screen::Timing(_) => Self::Timing,
            Screen::Explore(_) | Screen::ExploreLesson(_) => Self::Explore,
            Screen::Practice(_) => Self::Practice,
            Screen::Assignment(_) => Self::Homework,
            Screen::Trace => Self::Lab,
            Screen::Experiment(_) | Screen::Trial(_) => Self::Experiments,
        })
    }

    pub fn of_system(system: SystemKind) -> Self {
        match system {
            SystemKind::Etcd => Self::App,
            SystemKind::Raft => Self::PaperRaft,
            SystemKind::Redis => Self::Redis,
            SystemKind::ZooKeeper => Self::ZooKeeper,
            SystemKind::Consul => Self::Consul,
            SystemKind::Maelstrom => Self::OwnNodes,
        }
    }

    pub fn of_tool(tab: Tab) -> Self {
        match tab {
            Tab::Console => Self::Console,
            Tab::Events => Self::Time,
            Tab::Tables => Self::Properties,
            Tab::Lab => Self::Tools,
        }
    }
}
