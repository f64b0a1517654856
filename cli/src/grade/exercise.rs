//! One exercise on one program.

use std::collections::BTreeSet;
use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, PoisonError, RwLock};
use std::time::{Duration, Instant};

use anyhow::{Context as _, bail, ensure};
use glassraft_core::console::NOT_CERTAIN;
use glassraft_core::scene::{Scene, exercises};
use glassraft_core::world::SystemId;

use crate::input;
use crate::programs::{Processes, ProgramPlayer};

use super::submissions::Submission;

/// How the built-in challenges are called before their numbers.
const CHALLENGE: &str = "challenge-";

/// How often the memory of the programs is measured.
const MEMORY_INTERVAL: Duration = Duration::from_millis(500);

/// A scene for a program.
pub(super) struct Exercise {
    /// `3d` for a challenge.
    pub(super) name: String,
    source: String,
}

impl Exercise {
    /// The exercises of a list with commas, or else all challenges. `3` stands for `3a` to `3e`.
    pub(super) fn list(typed: Option<&str>) -> anyhow::Result<Vec<Self>> {
        let built_in = exercises().map(|scene| Self {
            name: scene.name.trim_start_matches(CHALLENGE).to_owned(),
            source: scene.source.to_owned(),
        });
        let Some(names) = typed else {
            return Ok(built_in
                .filter(|one| one.name.starts_with(char::is_numeric))
                .collect());
        };
        let mut all = Vec::new();
        for name in names.split([',', ' ']).filter(|name| !name.is_empty()) {
            let short = name.trim_start_matches(CHALLENGE);
            let is_meant = |one: &Self| {
                one.name == short || one.name.trim_end_matches(char::is_alphabetic) == short
            };
            let count = all.len();
            all.extend(built_in.clone().filter(is_meant));
            if all.len() == count {
                let path = Path::new(name);
                ensure!(
                    path.is_file(),
                    "--exercises: `{name}' is no file, and no exercise such as 3d or exercise-6"
                );
                let (_, source) = input::read_file(path.as_os_str())?;
                Scene::parse_for(&source, Some(SystemId::Maelstrom))
                    .with_context(|| name.to_owned())?;
                let stem = path.file_stem().unwrap_or_default().to_string_lossy();
                all.push(Self {
                    name: stem.into_owned(),
                    source,
                });
            }
        }
        ensure!(!all.is_empty(), "--exercises is empty");
        Ok(all)
    }

    /// Whether it limits a latency, which other programs on the computer would make longer.
    pub(super) fn runs_alone(&self) -> bool {
        self.source.contains("-latency <")
    }
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Limits {
    /// Of one exercise.
    pub(super) time: Duration,
    /// Of the processes on one node.
    pub(super) memory_mb: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Mark {
    Passed,
    Failed,
    /// A latency is too long, perhaps because the computer was busy.
    Uncertain,
    /// There is no program for the exercise, or it has not started in another one.
    NotRun,
}

/// The result of an exercise.
#[derive(Debug)]
pub(super) struct Played {
    pub(super) exercise: String,
    pub(super) mark: Mark,
    /// Why it has not passed, in one line.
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
    /// An exercise that runs alone has it for writing.
    computer: RwLock<()>,
    /// The command lines that do not start.
    broken: Mutex<BTreeSet<String>>,
}

impl Examiner {
    pub(super) fn new(seed: u64, limits: Limits, interrupted: Arc<AtomicBool>) -> Self {
        Self {
            seed,
            limits,
            interrupted,
            computer: RwLock::default(),
            broken: Mutex::default(),
        }
    }

    pub(super) fn is_interrupted(&self) -> bool {
        self.interrupted.load(Ordering::Relaxed)
    }

    /// `None` if the user has interrupted it.
    pub(super) fn play(&self, program: &Submission, exercise: &Exercise) -> Option<Played> {
        let mut played = Played {
            exercise: exercise.name.clone(),
            mark: Mark::NotRun,
            reason: "there is no program for it".to_owned(),
            lines: Vec::new(),
            time: Duration::ZERO,
        };
        let Some(command) = program.command(&exercise.name) else {
            return Some(played);
        };
        let _alone = exercise.runs_alone().then(|| self.computer.write());
        let _beside_others = (!exercise.runs_alone()).then(|| self.computer.read());
        let broken = || self.broken.lock().unwrap_or_else(PoisonError::into_inner);
        if broken().contains(&command) {
            "the program does not start".clone_into(&mut played.reason);
            return Some(played);
        }
        let (started, processes) = (Instant::now(), Processes::default());
        let mut may_be_uncertain = false;
        let result = self
            .start(exercise, &command, &processes)
            .and_then(|mut player| {
                let result = self.follow(&mut player, &processes, started);
                if player.check_start().is_err() {
                    broken().insert(command.clone());
                }
                // The text of any other failure can come from the program.
                may_be_uncertain = exercise.runs_alone() && player.failure().is_none();
                played.lines = player.last_lines(None);
                result
            });
        played.time = started.elapsed();
        played.reason = result
            .as_ref()
            .err()
            .map(ToString::to_string)
            .unwrap_or_default();
        played.mark = match result {
            Ok(()) => Mark::Passed,
            Err(_) if may_be_uncertain && played.reason.contains(NOT_CERTAIN) => Mark::Uncertain,
            Err(_) => Mark::Failed,
        };
        (!self.is_interrupted()).then_some(played)
    }

    fn start(
        &self,
        exercise: &Exercise,
        command: &str,
        processes: &Processes,
    ) -> anyhow::Result<ProgramPlayer> {
        let scene = Scene::parse_for(&exercise.source, Some(SystemId::Maelstrom))?;
        ProgramPlayer::new(scene.with_seed(self.seed), command, processes.clone())
    }

    /// Plays to the end, or to the first failure.
    fn follow(
        &self,
        player: &mut ProgramPlayer,
        processes: &Processes,
        started: Instant,
    ) -> anyhow::Result<()> {
        let Limits { time, memory_mb } = self.limits;
        let mut measured = started;
        while !self.is_interrupted() {
            let result = player.advance();
            if let Some(failure) = player.failure() {
                bail!(failure);
            }
            if result.map_err(|error| anyhow::anyhow!(error.reason.replace('\n', "; ")))? {
                break;
            }
            ensure!(
                started.elapsed() < time,
                "it takes more than {} s",
                time.as_secs()
            );
            if measured.elapsed() >= MEMORY_INTERVAL {
                measured = Instant::now();
                ensure!(
                    processes.most_memory_mb() <= memory_mb,
                    "a node takes more than {memory_mb} MB"
                );
            }
        }
        Ok(())
    }
}
