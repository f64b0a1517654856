//! The lessons that come with the program: the files of `docs/scenes/`.

use std::ops::RangeInclusive;

/// The seeds with which each built-in lesson is known to hold, besides its own.
pub const CHECKED_SEEDS: RangeInclusive<u64> = 1..=20;

/// A lesson that comes with the program.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BuiltInLesson {
    /// The name of the lesson's file without `.md`, for links and the command line.
    pub name: &'static str,
    /// The text of the lesson's file.
    pub source: &'static str,
}

impl BuiltInLesson {
    /// Whether the nodes break a rule of Raft or etcd.
    #[must_use]
    pub fn breaks_rule(&self) -> bool {
        self.name.starts_with("break-")
    }
}

macro_rules! lessons {
    ($folder:literal: $($name:literal),+ $(,)?) => {
        &[$(BuiltInLesson {
            name: $name,
            source: include_str!(concat!("../../../../../docs/", $folder, "/", $name, ".md")),
        }),+]
    };
}

/// The lessons, in the order of the course.
const LESSONS: &[BuiltInLesson] = lessons!["scenes":
    "one-value-then-five-copies",
    "parts-of-a-cluster",
    "an-election",
    "a-write-becomes-durable",
    "a-stale-read",
    "the-leader-dies",
    "a-slow-follower",
    "a-split-vote",
    "what-a-node-knows",
    "why-a-majority",
    "three-four-five-nodes",
    "which-log-is-newer",
    "a-node-asks-first",
    "minority-cannot-write",
    "what-is-lost-when-a-leader-dies",
    "an-entry-is-overwritten",
    "a-log-is-repaired",
    "counting-copies-is-not-enough",
    "figure-6",
    "figure-7",
    "figure-8",
    "figure-10",
    "figure-11",
    "the-bug-of-2015",
    "figure-12",
    "figure-16",
    "etcd-and-the-paper",
    "read-only-queries",
    "a-timeout-is-not-a-no",
    "a-read-settles-nothing",
    "revisions-and-versions",
    "a-watch-survives-a-crash",
    "a-lock-outlives-its-holder",
    "a-fencing-token",
    "two-transactions-race",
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
];

const EXERCISES: &[BuiltInLesson] = lessons!["exercises":
    "exercise-1",
    "exercise-2",
    "exercise-3",
    "exercise-4",
    "exercise-5",
    "exercise-6",
    "exercise-7",
    "exercise-8",
    "challenge-1",
    "challenge-2",
    "challenge-3a",
    "challenge-3b",
    "challenge-3c",
    "challenge-3d",
    "challenge-3e",
    "challenge-4",
    "challenge-5a",
    "challenge-5b",
    "challenge-5c",
    "challenge-6a",
    "challenge-6b",
    "challenge-6c",
];

/// The exercises for students, which test a program of their own: first ours, then those that follow the challenges
/// of Fly.io (`fly.io/dist-sys`).
pub fn exercises() -> impl Iterator<Item = &'static BuiltInLesson> + Clone {
    EXERCISES.iter()
}

/// The built-in lessons, in the order in which a course would show them.
pub fn built_in_lessons() -> impl Iterator<Item = &'static BuiltInLesson> + Clone {
    LESSONS.iter()
}
