//! The path: the built-in lessons and tasks by topic, in the order in which a student meets them.

use glassraft_lessons::lecture::built_in_lectures;
use glassraft_lessons::lesson::{BuiltInLesson, Lesson, LessonSource, built_in_lessons};
use glassraft_lessons::task::{BuiltInTask, Task, TaskSource, built_in_tasks};

/// Lessons and tasks that belong together.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Topic {
    /// The first chapter, which tells the whole idea to a reader who has never heard of Raft.
    Basics,
    Writes,
    Elections,
    Failures,
    /// The figures of the Raft paper, and how etcd differs from it.
    Figures,
    Clients,
    Operations,
    /// Redis, ZooKeeper and Consul.
    Systems,
    /// Nodes that break a rule.
    Rules,
}

impl Topic {
    /// The topics of the path, in their order.
    pub const PATH: [Self; 7] = [
        Self::Basics,
        Self::Writes,
        Self::Elections,
        Self::Failures,
        Self::Figures,
        Self::Clients,
        Self::Operations,
    ];

    /// The topics beside the path.
    pub const ASIDE: [Self; 2] = [Self::Systems, Self::Rules];

    /// The name in texts and tests.
    pub fn id(self) -> &'static str {
        match self {
            Self::Basics => "basics",
            Self::Writes => "writes",
            Self::Elections => "elections",
            Self::Failures => "failures",
            Self::Figures => "figures",
            Self::Clients => "clients",
            Self::Operations => "operations",
            Self::Systems => "systems",
            Self::Rules => "rules",
        }
    }

    /// The topic's lessons, followed by its tasks.
    pub fn items(self) -> impl Iterator<Item = Item> {
        let lessons = self.lessons().iter().filter_map(|name| Item::lesson(name));
        lessons.chain(self.tasks().iter().filter_map(|name| Item::task(name)))
    }

    fn lessons(self) -> &'static [&'static str] {
        match self {
            Self::Basics => &[
                "one-value-then-five-copies",
                "parts-of-a-cluster",
                "an-election",
                "a-write-becomes-durable",
                "a-stale-read",
                "the-leader-dies",
            ],
            Self::Writes => &["a-slow-follower"],
            Self::Elections => &[
                "a-split-vote",
                "what-a-node-knows",
                "why-a-majority",
                "three-four-five-nodes",
                "which-log-is-newer",
                "a-node-asks-first",
            ],
            Self::Failures => &[
                "minority-cannot-write",
                "what-is-lost-when-a-leader-dies",
                "an-entry-is-overwritten",
                "a-log-is-repaired",
                "counting-copies-is-not-enough",
            ],
            Self::Figures => &[
                "figure-6",
                "figure-7",
                "figure-8",
                "figure-10",
                "figure-11",
                "the-bug-of-2015",
                "figure-12",
                "figure-16",
                "etcd-and-the-paper",
            ],
            Self::Clients => &[
                "read-only-queries",
                "a-timeout-is-not-a-no",
                "a-read-settles-nothing",
                "revisions-and-versions",
                "a-watch-survives-a-crash",
                "a-lock-outlives-its-holder",
                "a-fencing-token",
                "two-transactions-race",
            ],
            Self::Operations => &[
                "a-node-joins",
                "the-cost-of-a-write",
                "one-two-three-sites",
                "a-rolling-upgrade",
                "a-stalled-disk",
                "the-database-is-full",
                "the-majority-is-lost",
                "backup-and-restore",
                "what-kubernetes-keeps",
                "kubernetes-without-a-majority",
            ],
            Self::Systems => &[
                "ok-then-a-crash",
                "cut-off-with-a-client",
                "a-leader-returns",
                "who-reads-the-new-value",
                "a-paused-lock-holder",
                "a-watch-and-a-crash",
                "which-system",
                "redis-wait-is-no-promise",
                "redis-an-old-primary-returns",
                "zookeeper-a-session-expires",
                "zookeeper-an-old-read",
                "consul-a-service-fails",
                "consul-three-kinds-of-reads",
            ],
            Self::Rules => &[
                "break-forget-vote",
                "break-acknowledge-unsynced",
                "break-answer-early",
                "break-commit-by-counting",
                "break-read-locally",
                "break-read-by-lease",
                "break-change-at-once",
                "break-apply-twice",
                "break-drop-watch-event",
                "break-forget-leases",
            ],
        }
    }

    fn tasks(self) -> &'static [&'static str] {
        match self {
            Self::Writes => &[
                "three-are-enough",
                "two-miss-a-write",
                "n5-catches-up",
                "lights-out",
            ],
            Self::Elections => &[
                "a-new-leader",
                "a-crown-for-n5",
                "a-term-without-a-leader",
                "two-leaders",
                "a-follower-topples-n1",
                "only-n5-can-win",
            ],
            Self::Failures => &["two-crashes", "gone-from-the-log", "three-leaders"],
            Self::Figures => &["three-copies-and-lost"],
            Self::Clients => &[
                "an-old-answer",
                "one-read-fails",
                "an-error-yet-written",
                "written-twice",
                "back-to-version-one",
                "a-lease-that-lasts",
            ],
            Self::Operations => &[
                "a-sixth-node",
                "room-to-write",
                "each-crashes-once",
                "a-disk-is-lost",
                "two-are-a-majority",
                "undo-with-a-backup",
                "two-nodes-are-left",
            ],
            Self::Systems => &[
                "redis-loses-a-write",
                "redis-has-two-primaries",
                "redis-forgets-everything",
                "zookeeper-reads-the-past",
                "zookeeper-takes-a-lock-away",
                "consul-trusts-an-old-leader",
            ],
            Self::Basics | Self::Rules => &[],
        }
    }
}

/// A lesson or a task that comes with the app.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Item {
    Lesson(&'static BuiltInLesson),
    Task(&'static BuiltInTask),
}

impl Item {
    pub fn lesson(name: &str) -> Option<Self> {
        lesson_named(name).map(Self::Lesson)
    }

    pub fn task(name: &str) -> Option<Self> {
        let task = built_in_tasks().find(|task| task.name == name);
        task.map(Self::Task)
    }

    /// All items of the path, in their order.
    pub fn path() -> impl Iterator<Item = Self> {
        Topic::PATH.into_iter().flat_map(Topic::items)
    }

    pub fn name(self) -> &'static str {
        match self {
            Self::Lesson(lesson) => lesson.name,
            Self::Task(task) => task.name,
        }
    }

    /// The item of a built-in lesson; `None` for a user's own lesson.
    pub fn of_lesson(source: &LessonSource) -> Option<Self> {
        match source {
            LessonSource::BuiltIn(lesson) => Some(Self::Lesson(lesson)),
            LessonSource::Text(_) => None,
        }
    }

    /// The item of a built-in task; `None` for a user's own task.
    pub fn of_task(source: &TaskSource) -> Option<Self> {
        match source {
            TaskSource::BuiltIn(task) => Some(Self::Task(task)),
            TaskSource::Text(_) => None,
        }
    }

    /// The path of the item's file without the extension, which its translations share.
    pub fn path_in_docs(self) -> String {
        let folder = if self.is_task() { "tasks" } else { "scenes" };
        format!("{folder}/{}", self.name())
    }

    pub fn english_title(self) -> String {
        let title = match self {
            Self::Lesson(lesson) => Lesson::parse(lesson.source).map(|it| it.title().to_owned()),
            Self::Task(task) => Task::parse(task.source).map(|it| it.title().to_owned()),
        };
        title.expect("what comes with the page is valid")
    }

    pub fn ends_first_chapter(self) -> bool {
        Topic::Basics.items().last() == Some(self)
    }

    /// The lessons of the first chapter.
    pub fn first_chapter() -> impl Iterator<Item = Self> {
        Topic::Basics.items().filter(|item| !item.is_task())
    }

    pub fn is_task(self) -> bool {
        matches!(self, Self::Task(_))
    }

    pub fn topic(self) -> Option<Topic> {
        let mut topics = Topic::PATH.into_iter().chain(Topic::ASIDE);
        topics.find(|topic| topic.items().any(|item| item == self))
    }

    /// The items after this one: on the path, or in its topic beside the path.
    pub fn following(self) -> impl Iterator<Item = Self> {
        let topics = match self.topic() {
            Some(topic) if Topic::ASIDE.contains(&topic) => vec![topic],
            _ => Topic::PATH.to_vec(),
        };
        let items = topics.into_iter().flat_map(Topic::items);
        items.skip_while(move |item| *item != self).skip(1)
    }
}

pub(super) fn lesson_named(name: &str) -> Option<&'static BuiltInLesson> {
    built_in_lessons().find(|lesson| lesson.name == name)
}

/// Reads a lesson that comes with the app.
pub fn parsed(lesson: &BuiltInLesson) -> Lesson {
    Lesson::parse(lesson.source).expect("what comes with the page is valid")
}

/// The English lesson, task or lecture whose translations have this path.
pub fn built_in_source(path: &str) -> Option<String> {
    if let Some(name) = path.strip_prefix("lectures/") {
        let lecture = built_in_lectures().find(|lecture| lecture.name == name)?;
        return Some(lecture.source.to_owned());
    }
    let topics = Topic::PATH.into_iter().chain(Topic::ASIDE);
    let mut items = topics.flat_map(Topic::items);
    let text = match items.find(|item| item.path_in_docs() == path)? {
        Item::Lesson(lesson) => lesson.source,
        Item::Task(task) => task.source,
    };
    Some(text.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_topics_have_each_task_once_and_the_lessons_in_the_order_of_the_command_line() {
        let topics = || Topic::PATH.into_iter().chain(Topic::ASIDE);
        let sorted = |mut names: Vec<&'static str>| {
            names.sort_unstable();
            names
        };
        assert_eq!(
            Vec::from_iter(topics().flat_map(Topic::lessons).copied()),
            Vec::from_iter(built_in_lessons().map(|lesson| lesson.name)),
        );
        assert_eq!(
            sorted(topics().flat_map(Topic::tasks).copied().collect()),
            sorted(built_in_tasks().map(|task| task.name).collect()),
        );
    }

    #[test]
    fn the_path_leads_through_all_its_topics_and_to_no_other() {
        let first = Item::path().next().unwrap();
        assert!(first.following().eq(Item::path().skip(1)));
        let broken = Item::lesson("break-forget-vote").unwrap();
        assert!(broken.following().eq(Topic::Rules.items().skip(1)));
    }
}
