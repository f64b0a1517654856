//! Derives a variant of a task for each student.
//!
//! A variant is the same task with another seed, and with its nodes, keys and values renamed. The seed decides who
//! wins an election, so candidates are drawn until one starts in the same state as the task, apart from the names.
//!
//! Links that students have handed in depend on every draw and every comparison here, in `vary.rs` and in
//! `likeness.rs`, so none of them can change.

use std::rc::Rc;

use rand::RngCore as _;
use rand_pcg::Pcg32;

use crate::lesson::{Names, Renaming, Text};
use glassraft_base::{Behaviour, Micros, NodeId};
use glassraft_run::Run;

use super::attempt::Attempt;
use super::judge::Judge;
use super::likeness::{are_alike, recast};
use super::parse::Task;
use super::vary::Vary;

/// Candidates are always played under this behaviour, so that a later one cannot change the choice.
const CHOSEN_UNDER: Behaviour = Behaviour(8);

/// The maximum number of seeds that are tried.
const MAX_SEEDS: u64 = 200;

/// A long preparation is tried with fewer seeds, so that they produce about this number of events at most.
const MAX_EVENTS: u64 = 300_000;

/// How much earlier or later a variant may start if a goal looks at the clock.
const MAX_SHIFT_US: Micros = 100_000;

impl Task {
    /// The variant with this number, which no run of another variant fits. It depends only on the number and on
    /// what [`Self::has_same_rules`] compares, and it is the same on every platform and in every release.
    #[must_use]
    pub fn variant(&self, number: u64) -> Self {
        let original = self
            .original
            .clone()
            .unwrap_or_else(|| Rc::new(self.clone()));
        let base = original.with_extras();
        let mut variant = base.varied(&choose(&base.without_texts(), number));
        variant
            .settings
            .push(("variant".to_owned(), number.to_string()));
        variant.original = Some(original);
        variant
    }

    /// Rewrites console lines or a sentence about the task's file with the nodes, keys and values of this variant.
    #[must_use]
    pub fn renamed(&self, text: &str) -> String {
        self.renaming.text(text)
    }

    /// The task with the parts that only its variants have.
    fn with_extras(&self) -> Self {
        let mut task = self.clone();
        let extras = std::mem::take(&mut task.extras);
        task.goals.extend(extras.goals);
        task.hints.extend(extras.hints);
        if !extras.solution.is_empty() {
            task.solution = extras.solution;
            task.solution_line = extras.solution_line;
        }
        // `{random}` usually depends on the number of its line, and thus on the text above it.
        let mut names = Names::default();
        for (index, command) in task.preparation.iter_mut().enumerate() {
            command.text = names.draw(&command.text, (task.seed, index));
            if let Some(definition) = command.text.strip_prefix("let ") {
                // The definition matters here only if it redefines `random`. Errors in it are reported when the line is played.
                names.define(definition).ok();
            }
        }
        task
    }

    /// The task without its texts. A text can fail to get its facts, which must not influence the choice of a variant.
    fn without_texts(&self) -> Self {
        let mut task = self.clone();
        (task.intro, task.hints, task.why, task.remark, task.solution) = Default::default();
        for goal in &mut task.goals {
            goal.label.text = Text::default();
        }
        task
    }

    /// The variant for a choice. Texts other than the title are renamed when they get their facts, so that they keep their translations.
    fn varied(&self, choice: &Choice) -> Self {
        let renaming = Renaming::new(choice.cast.clone(), choice.words.clone());
        let mut task = self.clone();
        let commands = task.preparation.iter_mut().chain(&mut task.solution);
        let lines =
            commands.flat_map(|command| command.prompt.iter_mut().chain([&mut command.text]));
        let conditions = task.goals.iter_mut().flat_map(|goal| &mut goal.conditions);
        for text in lines
            .chain(conditions.map(|(_, text)| text))
            .chain([&mut task.title])
        {
            *text = renaming.text(text);
        }
        Self {
            seed: choice.seed,
            signature: choice.signature,
            renaming: Rc::new(renaming),
            ..task
        }
    }

    /// The task at the moment at which the student takes over; `None` if it cannot be prepared.
    fn start(&self) -> Option<Attempt> {
        let (run, prepared) = self.prepare_under(CHOSEN_UNDER).ok()?;
        let mut judge = Judge::new(prepared.into());
        judge.observe(&run);
        Some(Attempt { run, judge })
    }
}

/// How a variant differs from its task.
#[derive(Clone, Debug, Default)]
struct Choice {
    seed: u64,
    signature: Option<u64>,
    cast: Vec<NodeId>,
    words: Vec<(String, String)>,
}

fn choose(task: &Task, number: u64) -> Choice {
    let mut random = Pcg32::new(number, 0);
    let signed = Choice {
        seed: task.seed,
        signature: Some(random.next_u64()),
        ..Choice::default()
    };
    let Some(model) = task.start() else {
        return signed;
    };
    let vary = task
        .vary
        .clone()
        .unwrap_or_else(|| Vary::usual(task.system()));
    let words = vary.replacements(random.next_u32(), random.next_u32());
    // A table of logs names its nodes by their places, and the number of an event depends on the seed.
    let moves_nodes = vary.nodes && task.opening.nodes().is_none() && !task.goals_mention("logs");
    let seeds = if vary.seed && !task.goals_mention("event") {
        (MAX_EVENTS / model.run.frame().events.max(1)).min(MAX_SEEDS)
    } else {
        0
    };
    let drawn = (0..seeds).map(|_| Choice {
        // With 48 bits, no two students share a seed, and it is still exact as a number in JSON.
        seed: random.next_u64() >> 16,
        signature: None,
        cast: shuffled(if moves_nodes { task.setup.nodes } else { 0 }, &mut random),
        words: words.clone(),
    });
    let reworded = Choice {
        words: words.clone(),
        ..signed.clone()
    };
    let mut candidates = drawn.chain([reworded]);
    candidates
        .find_map(|choice| fitted(task, &model, choice))
        .unwrap_or(signed)
}

/// The first nodes in a random order. `rand` does not promise that its own shuffle stays the same.
fn shuffled(count: u8, random: &mut Pcg32) -> Vec<NodeId> {
    let mut lots: Vec<_> = NodeId::first(count)
        .map(|node| (random.next_u32(), node))
        .collect();
    lots.sort();
    lots.into_iter().map(|(_, node)| node).collect()
}

/// The candidate with the cast that suits its seed; `None` if it does not start as the model does.
fn fitted(task: &Task, model: &Attempt, mut choice: Choice) -> Option<Choice> {
    let mut start = task.varied(&choice).start()?;
    let cast = recast(model.run.frame(), start.run.frame(), &choice.cast)?;
    if cast != choice.cast {
        choice.cast = cast;
        start = task.varied(&choice).start()?;
    }
    let names = &start.judge.task().names;
    let fits = are_alike(model.run.frame(), start.run.frame(), names.renaming())
        && names.correspond_to(&model.judge.task().names)
        && (!task.goals_mention("time")
            || start.run.now().abs_diff(model.run.now()) <= MAX_SHIFT_US)
        && start.judge.solved().is_none()
        && (is_at_rest(&start.run) || start.waited().judge.solved().is_none());
    fits.then_some(choice)
}

/// Whether a cluster has a leader and has had no fault, so that no seed lets anything else happen while a student waits.
fn is_at_rest(run: &Run) -> bool {
    let mut actions = run.recording().actions.iter();
    run.frame().leader().is_some() && actions.all(|recorded| recorded.action.is_by_client())
}
