//! The tasks that come with the program: the files of `docs/tasks/`.

/// A task that comes with the program.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BuiltInTask {
    /// The name of the task's file without `.md`, for links and the command line.
    pub name: &'static str,
    /// The text of the task's file.
    pub source: &'static str,
}

macro_rules! tasks {
    ($($name:literal),+ $(,)?) => {
        &[$(BuiltInTask {
            name: $name,
            source: include_str!(concat!("../../../../../docs/tasks/", $name, ".md")),
        }),+]
    };
}

const TASKS: &[BuiltInTask] = tasks![
    "a-crown-for-n5",
    "two-miss-a-write",
    "an-old-answer",
    "two-crashes",
    "an-error-yet-written",
    "two-leaders",
    "each-crashes-once",
    "gone-from-the-log",
    "only-n5-can-win",
    "two-nodes-are-left",
    "a-new-leader",
    "three-are-enough",
    "n5-catches-up",
    "lights-out",
    "a-follower-topples-n1",
    "a-term-without-a-leader",
    "three-leaders",
    "three-copies-and-lost",
    "one-read-fails",
    "written-twice",
    "back-to-version-one",
    "a-lease-that-lasts",
    "a-sixth-node",
    "room-to-write",
    "a-disk-is-lost",
    "two-are-a-majority",
    "undo-with-a-backup",
    "redis-loses-a-write",
    "redis-has-two-primaries",
    "redis-forgets-everything",
    "zookeeper-reads-the-past",
    "zookeeper-takes-a-lock-away",
    "consul-trusts-an-old-leader",
];

/// The built-in tasks: those of etcd, and then those of the other systems.
pub fn built_in_tasks() -> impl Iterator<Item = &'static BuiltInTask> + Clone {
    TASKS.iter()
}
