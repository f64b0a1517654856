//! One exercise on one program.

use std::collections::BTreeSet;
use std::path::Path;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, PoisonError, RwLock};
use std::time::{Duration, Instant};

use anyhow::{Context as _, ensure};
use glassraft_lessons::lesson::{Lesson, LessonError, exercises};
use glassraft_maelstrom::figures::Figure;
use glassraft_world::SystemKind;

use crate::built_in::Names;
use crate::input;
use crate::programs::{Failure, Processes, ProgramCommand, ProgramPlayer};

use super::submissions::Submission;

/// The prefix of the name of a built-in challenge, which its number follows.
const CHALLENGE: &str = "challenge-";

/// How often the memory of the programs is measured.
const MEMORY_INTERVAL: Duration = Duration::from_millis(500);

/// A lesson that is played on a student's program.
#[derive(Clone)]
pub(super) struct Exercise {
    /// The name of the exercise, such as `3d` for a challenge.
    pub(super) name: String,
    source: String,
    /// Whether the exercise needs the whole computer, because it limits a latency that other programs would increase.
    pub(super) runs_alone: bool,
}

impl Exercise {
    fn new(name: &str, source: &str) -> Result<Self, LessonError> {
        let lesson = Lesson::parse_on(source, Some(SystemKind::Maelstrom))?;
        Ok(Self {
            name: name.to_owned(),
            source: source.to_owned(),
            runs_alone: lesson.limits(Figure::MedianLatency) || lesson.limits(Figure::MaxLatency),
        })
    }

    /// The exercises of a list with commas, or else all challenges. `3` stands for `3a` to `3e`.
    pub(super) fn list(typed: Option<&str>) -> anyhow::Result<Vec<Self>> {
        let built_in: Vec<Self> = exercises()
            .map(|lesson| Self::new(lesson.name.trim_start_matches(CHALLENGE), lesson.source))
            .collect::<Result<_, _>>()?;
        let Some(names) = typed else {
            return Ok(built_in
                .into_iter()
                .filter(|one| one.name.starts_with(char::is_numeric))
                .collect());
        };
        let mut all = Vec::new();
        for name in names.split([',', ' ']).filter(|name| !name.is_empty()) {
            let short = name.trim_start_matches(CHALLENGE);
            let is_meant = |one: &&Self| {
                one.name == short || one.name.trim_end_matches(char::is_alphabetic) == short
            };
            let count = all.len();
            all.extend(built_in.iter().filter(is_meant).cloned());
            if all.len() == count {
                let path = Path::new(name);
                ensure!(
                    path.is_file(),
                    "--exercises: `{name}' is neither a file nor the name of an exercise, such as 3d or exercise-6{}",
                    Names::EXERCISES
                        .advice(name.as_ref())
                        .map(|advice| format!("; {advice}"))
                        .unwrap_or_default()
                );
                let (_, source) = input::read_file(path.as_os_str())?;
                let stem = path.file_stem().unwrap_or_default().to_string_lossy();
                all.push(Self::new(&stem, &source).with_context(|| name.to_owned())?);
            }
        }
        ensure!(
            !all.is_empty(),
            "--exercises: the list is empty; name at least one exercise, such as 3d"
        );
        Ok(all)
    }
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Limits {
    /// The time limit of one exercise.
    pub(super) time: Duration,
    /// The memory limit of the processes on one node.
    pub(super) memory_mb: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Mark {
    Passed,
    Failed,
    /// The computer was too busy to tell, or a check has reached its limit.
    Uncertain,
    /// There is no program for the exercise, or the program has already failed to start in another exercise.
    NotRun,
}

/// The result of an exercise.
#[derive(Debug)]
pub(super) struct Played {
    pub(super) exercise: String,
    pub(super) mark: Mark,
    /// Why the program has not passed, in one line.
    pub(super) reason: String,
    /// The hints, and the last lines on standard error.
    pub(super) lines: Vec<String>,
    pub(super) time: Duration,
}

/// Plays exercises, from several threads.
pub(super) struct Examiner {
    seed: u64,
    limits: Limits,
    interrupted: Arc<AtomicBool>,
    /// The right to use the computer. An exercise that must run alone takes the write lock.
    computer: RwLock<()>,
    /// How many exercises have begun, and how many have ended.
    begun: AtomicUsize,
    ended: AtomicUsize,
    /// The identities of the launches that do not start.
    broken: Mutex<BTreeSet<String>>,
}

impl Examiner {
    pub(super) fn new(seed: u64, limits: Limits, interrupted: Arc<AtomicBool>) -> Self {
        Self {
            seed,
            limits,
            interrupted,
            computer: RwLock::default(),
            begun: AtomicUsize::new(0),
            ended: AtomicUsize::new(0),
            broken: Mutex::default(),
        }
    }

    pub(super) fn is_interrupted(&self) -> bool {
        self.interrupted.load(Ordering::Relaxed)
    }

    /// Plays an exercise on a program. Returns `None` if the user has interrupted it.
    pub(super) fn play(&self, program: &Submission, exercise: &Exercise) -> Option<Played> {
        let (mut played, was_crowded_out) = self.attempt(program, exercise, exercise.runs_alone);
        // One student's endless loop must not cost another student a mark.
        if was_crowded_out && played.time < self.limits.time && !self.is_interrupted() {
            played = self.attempt(program, exercise, true).0;
        }
        (!self.is_interrupted()).then_some(played)
    }

    /// Plays an exercise once. Also returns whether other exercises may have made its result uncertain.
    fn attempt(&self, program: &Submission, exercise: &Exercise, is_alone: bool) -> (Played, bool) {
        let mut played = Played {
            exercise: exercise.name.clone(),
            mark: Mark::NotRun,
            reason: String::new(),
            lines: Vec::new(),
            time: Duration::ZERO,
        };
        let launch = match program.launch(&exercise.name) {
            Ok(found) => found,
            Err(reason) => return (Played { reason, ..played }, false),
        };
        let _alone = is_alone.then(|| self.computer.write());
        let _beside_others = (!is_alone).then(|| self.computer.read());
        let broken = || self.broken.lock().unwrap_or_else(PoisonError::into_inner);
        if broken().contains(&launch.identity()) {
            "the program does not start".clone_into(&mut played.reason);
            return (played, false);
        }
        let (command, _copy) = match launch.prepare() {
            Ok(prepared) => prepared,
            Err(error) => {
                let mark = Mark::Uncertain;
                let reason = format!("{error:#}");
                return (
                    Played {
                        mark,
                        reason,
                        ..played
                    },
                    false,
                );
            }
        };
        let earlier = self.ended.load(Ordering::Relaxed);
        self.begun.fetch_add(1, Ordering::Relaxed);
        let started = Instant::now();
        let processes = Processes::default();
        let result = self
            .start(exercise, &command, &processes)
            .map_err(|error| Failure::uncertain(format!("{error:#}")))
            .and_then(|mut player| {
                let result = self.follow(&mut player, &processes, started);
                if player.check_start().is_err() {
                    broken().insert(launch.identity());
                }
                played.lines = player.last_lines();
                result
            });
        let had_company = self.begun.load(Ordering::Relaxed) > earlier + 1;
        self.ended.fetch_add(1, Ordering::Relaxed);
        let is_delayed = result.as_ref().is_err_and(|failure| failure.is_delayed);
        played.time = started.elapsed();
        played.reason = result
            .as_ref()
            .err()
            .map(ToString::to_string)
            .unwrap_or_default();
        played.mark = match result {
            Ok(()) => Mark::Passed,
            Err(failure) if failure.is_certain => Mark::Failed,
            Err(_) => Mark::Uncertain,
        };
        (played, had_company && is_delayed)
    }

    fn start(
        &self,
        exercise: &Exercise,
        command: &ProgramCommand,
        processes: &Processes,
    ) -> anyhow::Result<ProgramPlayer> {
        let lesson = Lesson::parse_on(&exercise.source, Some(SystemKind::Maelstrom))?;
        ProgramPlayer::new(lesson.with_seed(self.seed), command, processes.clone())
    }

    /// Plays to the end, or to the first failure.
    fn follow(
        &self,
        player: &mut ProgramPlayer,
        processes: &Processes,
        started: Instant,
    ) -> Result<(), Failure> {
        let Limits { time, memory_mb } = self.limits;
        let mut measured = started;
        while !self.is_interrupted() {
            let result = player.advance();
            if let Some(failure) = player.failure() {
                return Err(failure);
            }
            if result.map_err(|error| player.line_failure(&error))? {
                return player.conclusion().map_or(Ok(()), Err);
            }
            if started.elapsed() >= time {
                return Err(player.overtime(time));
            }
            if measured.elapsed() >= MEMORY_INTERVAL {
                measured = Instant::now();
                if processes.most_memory_mb() > memory_mb {
                    return Err(Failure::certain(format!(
                        "a node takes more than {memory_mb} MB"
                    )));
                }
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_limit_on_a_latency_makes_an_exercise_run_alone() {
        let all = Exercise::list(None).expect("the challenges are valid");
        let alone = all.iter().filter(|one| one.runs_alone);
        assert_eq!(alone.map(|one| &one.name).collect::<Vec<_>>(), ["3d", "3e"]);
        let source = format!(
            "{}\nLater, `max-latency < 600ms` has to hold.\n",
            all[0].source
        );
        assert!(
            !Exercise::new("1", &source)
                .expect("it is a lesson")
                .runs_alone
        );
    }

    #[test]
    fn a_limit_counts_in_any_condition_and_nowhere_else() {
        for (line, runs_alone) in [
            ("expect max-latency < 600ms", true),
            ("retry 5 expect median-latency<{limit}", true),
            ("until {leader} is up and max-latency < 1s within 5s", true),
            ("expect messages-per-operation < 30", false),
            ("expect finished # max-latency < 600ms", false),
            ("expect output max-latency < 600ms", false),
            ("echo 'expect max-latency < 600ms'", false),
        ] {
            let source = format!(
                "---\ntitle: A limit\nsystem: your program\n---\n\n## The end\n\n```console\n{line}\nexpect finished\n```\n"
            );
            let exercise = Exercise::new("limit", &source).expect("it is a lesson");
            assert_eq!(exercise.runs_alone, runs_alone, "{line}");
        }
    }
}
