//! Plays console lines on a task, as a student would: its solution, for example.

use crate::lesson::{self, Command, LessonError, LessonPlayer};
use glassraft_base::Micros;
use glassraft_run::Run;

use super::judge::Judge;
use super::parse::{Task, about_task};

/// How long a run continues after its last action, in µs. The slowest system needs about a minute for a failover.
pub const AFTERMATH_US: Micros = 120_000_000;

/// A run of a task, with its verdict.
#[derive(Debug)]
pub struct Attempt {
    /// The run, up to about the moment at which the task was solved, or two minutes after the last line.
    pub run: Run,
    pub judge: Judge,
}

impl Attempt {
    /// Lets the run continue until the task is solved, or for [`AFTERMATH_US`].
    pub(super) fn waited(mut self) -> Self {
        let end = self.run.now() + AFTERMATH_US;
        let mut has_ended = false;
        loop {
            self.judge.observe(&self.run);
            if has_ended || self.judge.solved().is_some() || self.judge.has_given_up() {
                return self;
            }
            has_ended = self.run.advance_to(end, || true);
        }
    }
}

impl Task {
    /// Prepares the task, and types console lines. They can use the names of the preparation.
    ///
    /// # Errors
    /// The task cannot be prepared, or a line fails that is not a client's.
    pub fn attempt(&self, lines: &str) -> Result<Attempt, LessonError> {
        self.play(lesson::commands(self.system(), 1, lines))
    }

    /// Checks that doing nothing does not solve the task, and that its solution does. Returns the run of the solution.
    ///
    /// # Errors
    /// Doing nothing solves the task, the solution is missing or does not solve it, or the task cannot be played.
    pub fn check(&self) -> Result<Attempt, LessonError> {
        if self.play(Vec::new())?.judge.solved().is_some() {
            let line = self.goals.first().map_or(1, |goal| goal.label.line);
            return Err(LessonError::new(line, "doing nothing solves the task"));
        }
        if self.solution.is_empty() {
            let reason = "the solution is missing: add console lines below `## Solution'";
            return Err(LessonError::new(self.solution_line.max(1), reason));
        }
        let attempt = self.play(self.solution.clone())?;
        if attempt.judge.solved().is_none() {
            let reason = format!(
                "the solution does not solve the task; {}",
                attempt.judge.missing()
            );
            return Err(LessonError::new(self.solution_line, reason));
        }
        attempt.judge.unknown_fact.clone().map_or(Ok(attempt), Err)
    }

    /// The lines of the solution as a student would type them, with their prompts and without any `{name}`, such as
    /// `n3$ kill n1`.
    ///
    /// # Errors
    /// The task cannot be prepared, or a line fails that is not a client's.
    pub fn solution_lines(&self) -> Result<Vec<String>, LessonError> {
        let (start, prepared) = self.prepare()?;
        let mut player = LessonPlayer::of_lines(start, prepared.names, self.solution.clone());
        while !player.advance(|| false).map_err(about_task)? {}
        let entries = player.console().entries();
        Ok(entries
            .map(|entry| format!("{}$ {}", entry.node, entry.line))
            .collect())
    }

    fn play(&self, lines: Vec<Command>) -> Result<Attempt, LessonError> {
        let (start, prepared) = self.prepare()?;
        let mut player = LessonPlayer::of_lines(start, prepared.names.clone(), lines);
        let mut judge = Judge::new(prepared.into());
        while !player.advance(|| true).map_err(about_task)? {
            judge.observe(player.run());
        }
        let (run, _) = player.into_parts();
        Ok(Attempt { run, judge }.waited())
    }
}
