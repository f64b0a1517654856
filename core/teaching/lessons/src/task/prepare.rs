//! Plays a task up to the moment at which the student takes over.

use std::rc::Rc;

use crate::lesson::{LessonError, LessonPlayer, LocatedText, Names, Text, Translation, ViewKind};
use glassraft_base::{Behaviour, MAX_NODES, NodeId};
use glassraft_console::Objective;
use glassraft_run::{Frame, Recording, Run, RunPosition};
use glassraft_world::{Action, ClockChange, Setup};

use super::action_kind::Allowed;
use super::parse::{Goal, Task, about_task};

/// A task whose texts and conditions have the facts of its run.
#[derive(Clone, Debug, PartialEq)]
pub struct PreparedTask {
    pub title: Text,
    /// What the student is asked to do.
    pub intro: Vec<Text>,
    /// The labels of the goals.
    pub goals: Vec<Text>,
    /// The index of the goal that the task is about.
    pub decisive: usize,
    pub hints: Vec<Text>,
    /// What else there is to say once the task is solved.
    pub remark: Option<Text>,
    /// The moment at which the student takes over.
    pub start: RunPosition,
    /// The run up to `start`.
    pub(super) preparation: Recording,
    /// For each goal, all that has to hold.
    pub(super) objectives: Vec<Vec<Objective>>,
    pub(super) allowed: Allowed,
    /// Why the solution works. These texts get their facts when the task is solved.
    pub(super) why: Vec<LocatedText>,
    pub(super) names: Names,
    picture: Option<ViewKind>,
    prompt: NodeId,
}

impl PreparedTask {
    /// Whether the student may use a kind of action, named as in the setting `allow:`.
    #[must_use]
    pub fn allows(&self, kind: &str) -> bool {
        self.allowed.has_named(kind)
    }

    /// The view in which the task opens; `None` if it does not choose one.
    #[must_use]
    pub fn picture(&self) -> Option<ViewKind> {
        self.picture
    }

    /// The node at whose prompt the hints and the solution begin. In a variant, it need not be the first running node.
    #[must_use]
    pub fn prompt(&self) -> NodeId {
        self.prompt
    }

    /// Translates the task's texts, except those on why it worked, which are a part of the solution.
    pub fn translate(&mut self, translation: &Translation) {
        let lists = [&mut self.intro, &mut self.goals, &mut self.hints];
        let listed = lists.into_iter().flatten();
        for text in listed.chain(&mut self.remark).chain([&mut self.title]) {
            translation.apply(text);
        }
    }
}

impl Task {
    /// Plays the preparation. Returns the run at the moment at which the student takes over.
    ///
    /// # Errors
    /// A line of the preparation fails, a condition is invalid, or a name is not defined.
    pub fn prepare(&self) -> Result<(Run, PreparedTask), LessonError> {
        self.prepare_under(Behaviour::PRESENT)
    }

    /// Prepares the task for a run that exists, and under the behaviour of that run.
    ///
    /// # Errors
    /// Fails like [`Self::prepare`], and also if the run does not begin with the setup, the seed and the preparation of the task.
    pub fn prepare_for(&self, recording: &Recording) -> Result<PreparedTask, LessonError> {
        let (_, prepared) = self.prepare_under(recording.setup.behaviour)?;
        let own = &prepared.preparation;
        let start = prepared.start;
        let first_deed = recording.actions.get(own.actions.len());
        let is_same = (&recording.setup, recording.seed) == (&own.setup, own.seed)
            && recording.actions.starts_with(&own.actions)
            && first_deed.is_none_or(|student_action| {
                student_action.step >= start.step && student_action.at >= start.at
            });
        if is_same {
            Ok(prepared)
        } else {
            Err(LessonError::new(
                1,
                "the run does not begin with the task's preparation",
            ))
        }
    }

    pub(super) fn prepare_under(
        &self,
        behaviour: Behaviour,
    ) -> Result<(Run, PreparedTask), LessonError> {
        let (run, names) = self.play_preparation(behaviour)?;
        let frame = run.frame();
        let fill = |text: &LocatedText| names.fill_located(text, frame).map_err(about_task);
        let labels = self.goals.iter().map(|goal| fill(&goal.label));
        let objectives = self
            .goals
            .iter()
            .map(|goal| objectives(goal, &names, frame));
        let decisive = self.goals.iter().position(|goal| goal.is_decisive);
        let prepared = PreparedTask {
            title: Text::renamed(self.written_title(), &self.renaming),
            intro: self.intro.iter().map(fill).collect::<Result<_, _>>()?,
            goals: labels.collect::<Result<_, _>>()?,
            objectives: objectives.collect::<Result<_, _>>()?,
            decisive: decisive.unwrap_or_default(),
            hints: self.hints.iter().map(fill).collect::<Result<_, _>>()?,
            remark: self.remark.as_ref().map(fill).transpose()?,
            start: RunPosition::of(&run),
            preparation: run.recording().clone(),
            allowed: self.allowed.clone(),
            why: self.why.clone(),
            prompt: names.prompt_node(frame),
            names,
            picture: self.picture,
        };
        Ok((run, prepared))
    }

    fn play_preparation(&self, behaviour: Behaviour) -> Result<(Run, Names), LessonError> {
        let setup = Setup {
            behaviour,
            ..self.setup.clone()
        };
        let mut run = self.opening.start(setup, self.seed)?;
        if let Some(signature) = self.signature {
            sign(&mut run, signature)?;
        }
        let names = Names::with(Rc::clone(&self.renaming));
        let mut player = LessonPlayer::of_lines(run, names, self.preparation.clone());
        loop {
            let has_ended = player.advance(|| true).map_err(about_task)?;
            // A judge reads the run from its first event, so the trace must not have dropped any.
            if player.run().trace().dropped() > 0 {
                let most = player.run().trace().limits().max_events;
                let reason = format!("the preparation can produce at most {most} events");
                return Err(LessonError::new(1, reason));
            }
            if has_ended {
                return Ok(player.into_parts());
            }
        }
    }
}

/// Puts a number into the recording of a run without changing its course: a clock gets some rates, and is set right
/// again before any time has passed.
fn sign(run: &mut Run, signature: u64) -> Result<(), LessonError> {
    let node = glassraft_console::prompt_node(run.frame());
    let [a, b, c, d, ..] = signature.to_le_bytes();
    for rate in [[a, b], [c, d], [0, 0]].map(u16::from_le_bytes) {
        let change = ClockChange::Rate(rate.into());
        run.act(Action::Clock { node, change })
            .map_err(|error| LessonError::new(1, error.to_string()))?;
    }
    Ok(())
}

fn objectives(goal: &Goal, names: &Names, frame: &Frame) -> Result<Vec<Objective>, LessonError> {
    // A goal can name a node that has yet to join.
    let all_nodes = Frame::new(MAX_NODES);
    let parsed = goal.conditions.iter().map(|(line, text)| {
        let filled = names.fill(text, frame);
        let objective = filled.and_then(|words| Objective::parse_line(&words, &all_nodes));
        objective.map_err(|reason| about_task(LessonError::new(*line, reason)))
    });
    parsed.collect()
}
