//! Plays a lesson on a cluster of its own.

use std::collections::BTreeMap;
use std::rc::Rc;

use glassraft_base::Micros;
use glassraft_base::stdio::{Failure, OutputLine};
use glassraft_console::{Console, ConsoleEntry, EntryId, notation};
use glassraft_maelstrom::figures::Rating;
use glassraft_run::check::RunObserver;
use glassraft_run::{Run, RunPosition};
use glassraft_world::{Action, ActionError, Setup};

use super::command::Command;
use super::focus::Named;
use super::invitation::{self, Invitation};
use super::markdown::LocatedText;
use super::opening::Opening;
use super::parse::{Lesson, Part, Step};
use super::played_lesson::{PlayedLesson, PlayedPart, PlayedQuestion, PlayedStep};
use super::text::Text;
use super::{LessonError, Names};

/// The maximum virtual time that a lesson can take, in µs.
const MAX_TIME_US: Micros = 600_000_000;

/// The status of an unknown command, as in a shell.
const NOT_FOUND: i32 = 127;

/// The status of a command that was used in a wrong way.
const FAILED: i32 = 1;

/// Commands that only let time pass or check something. The app does not show them.
const UNSHOWN: [&str; 7] = ["until", "expect", "run", "step", "sleep", "wait", "fg"];

/// Plays a lesson step by step.
#[derive(Debug)]
pub struct LessonPlayer {
    lesson: Rc<Lesson>,
    run: Run,
    /// The runs before the last step that began the run anew.
    earlier: Vec<Run>,
    /// Where the step being played began the run anew.
    again: Option<RunPosition>,
    /// The maximum virtual time that the run can take, in µs.
    limit: Micros,
    console: Console,
    names: Names,
    intro: Vec<Text>,
    start: RunPosition,
    steps: Vec<PlayedStep>,
    /// What each pause so far declares.
    focus: Vec<Named>,
    /// What the learner may do, by the number of the pause.
    invitations: BTreeMap<usize, Invitation>,
    /// The line of the `invite` whose command comes next.
    invited_at: Option<usize>,
    remember: Option<Text>,
    stage: Stage,
    /// How many commands of the present part were started.
    started: usize,
    /// The command that has to end before the next one starts.
    waiting: Option<(usize, EntryId)>,
    /// The commands of the present step that are shown.
    shown: Vec<EntryId>,
    /// The first client command of the present part that its program did not understand.
    mistake: Option<LessonError>,
    /// See [`Self::failure_rating`].
    rating: Option<Rating>,
}

/// A part of a lesson that is played without a pause.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Stage {
    Preparation,
    /// The step after those that were played, up to its pause.
    Step,
    /// The answer to the question of the last step that was played.
    Reveal,
}

impl LessonPlayer {
    /// Starts the lesson's cluster.
    ///
    /// # Errors
    /// The settings are impossible.
    pub fn new(lesson: Lesson) -> Result<Self, LessonError> {
        let run = lesson.opening.start(lesson.setup.clone(), lesson.seed)?;
        let mut player = Self::on(run, Names::default(), lesson);
        if player.lesson.preparation.is_empty() {
            player.end_preparation()?;
        }
        Ok(player)
    }

    /// Plays nothing but console lines, on a run that has begun and with a new console.
    pub(crate) fn of_lines(run: Run, names: Names, lines: Vec<Command>) -> Self {
        Self::on(run, names, Lesson::of_lines(lines))
    }

    /// The run, and the names that were defined.
    pub(crate) fn into_parts(self) -> (Run, Names) {
        (self.run, self.names)
    }

    /// The console in which the lines are typed.
    pub(crate) fn console(&self) -> &Console {
        &self.console
    }

    fn on(run: Run, names: Names, lesson: Lesson) -> Self {
        Self {
            lesson: Rc::new(lesson),
            start: RunPosition::of(&run),
            run,
            earlier: Vec::new(),
            again: None,
            limit: MAX_TIME_US,
            console: Console::new(),
            names,
            intro: Vec::new(),
            steps: Vec::new(),
            focus: Vec::new(),
            invitations: BTreeMap::new(),
            invited_at: None,
            remember: None,
            stage: Stage::Preparation,
            started: 0,
            waiting: None,
            shown: Vec::new(),
            mistake: None,
            rating: None,
        }
    }

    /// The run so far.
    #[must_use]
    pub fn run(&self) -> &Run {
        &self.run
    }

    /// The checks of the run.
    #[must_use]
    pub fn observer(&self) -> &RunObserver {
        self.console.observer()
    }

    /// The steps played so far.
    #[must_use]
    pub fn steps(&self) -> &[PlayedStep] {
        &self.steps
    }

    /// What the views keep in sight at each pause so far; `None` if the lesson has no `focus` line.
    #[must_use]
    pub fn focus(&self) -> Option<&[Named]> {
        self.lesson.has_focus.then_some(&self.focus[..])
    }

    /// What the learner may do at the pauses so far, by their numbers.
    #[must_use]
    pub fn invitations(&self) -> &BTreeMap<usize, Invitation> {
        &self.invitations
    }

    /// The number of the step that is being played, from 1; 0 for the preparation.
    #[must_use]
    pub fn step_number(&self) -> usize {
        match self.stage {
            Stage::Preparation if self.steps.is_empty() => 0,
            Stage::Preparation | Stage::Step => self.steps.len() + 1,
            Stage::Reveal => self.steps.len(),
        }
    }

    /// Whether the last step has asked its question, and its answer is being played.
    #[must_use]
    pub fn is_at_question(&self) -> bool {
        self.stage == Stage::Reveal
    }

    /// The first run, and the lesson as far as it was played.
    #[must_use]
    pub fn into_played(self) -> (Run, PlayedLesson) {
        let (mut runs, lesson) = self.into_runs();
        (runs.swap_remove(0), lesson)
    }

    /// Returns all runs and the part of the lesson that has been played. There are several runs if a step has started a new one.
    #[must_use]
    pub fn into_runs(mut self) -> (Vec<Run>, PlayedLesson) {
        let lesson = PlayedLesson {
            title: Text::plain(&self.lesson.title),
            intro: self.intro,
            start: self.start,
            steps: self.steps,
            remember: self.remember,
        };
        self.earlier.push(self.run);
        (self.earlier, lesson)
    }

    /// Plays on until `over_budget` returns true. Returns whether the lesson has ended.
    ///
    /// # Errors
    /// A condition does not hold, a command fails, or a name is not defined.
    pub fn advance(&mut self, over_budget: impl FnMut() -> bool) -> Result<bool, LessonError> {
        self.advance_to(MAX_TIME_US, over_budget)
    }

    /// Plays on up to a time of the run, or until `over_budget` returns true. Returns whether the lesson has ended.
    ///
    /// # Errors
    /// A condition does not hold, a command fails, or a name is not defined.
    pub fn advance_to(
        &mut self,
        at: Micros,
        over_budget: impl FnMut() -> bool,
    ) -> Result<bool, LessonError> {
        self.rating = None;
        let result = self.play(at.min(self.limit), over_budget);
        // What failed after a client command with a typo did so because of it.
        result.map_err(|error| self.mistake.take().unwrap_or(error))
    }

    /// If the last advance failed only because figures are not below their limits, the worst of their ratings.
    /// [`Rating::Uncertain`] means that a busy computer may have caused the failure.
    #[must_use]
    pub fn failure_rating(&self) -> Option<Rating> {
        self.rating
    }

    /// Takes an action in the run: what a program on a node has done.
    ///
    /// # Errors
    /// The action is impossible now.
    pub fn act(&mut self, action: Action) -> Result<(), ActionError> {
        self.run.act(action).map(drop)
    }

    /// Lets time pass before the lesson begins.
    pub fn wait(&mut self, at: Micros) {
        self.console.advance_to(&mut self.run, at, || false);
    }

    /// Skips the rest of the current step, or of the preparation.
    pub fn skip_step(&mut self) {
        self.waiting = None;
        if self.stage == Stage::Step
            && let Some(step) = self.lesson.steps.get(self.steps.len())
        {
            self.steps.push(PlayedStep {
                heading: step.heading.text.clone(),
                again: self.again.take(),
                part: PlayedPart {
                    text: Vec::new(),
                    entries: Vec::new(),
                    end: RunPosition::of(&self.run),
                    actions: self.run.recording().actions.len(),
                    key: None,
                },
                question: None,
            });
            self.focus.push(Named::default());
        } else if self.stage == Stage::Reveal {
            self.focus.push(Named::default());
        }
        self.end_part(Stage::Step);
    }

    fn play(
        &mut self,
        at: Micros,
        mut over_budget: impl FnMut() -> bool,
    ) -> Result<bool, LessonError> {
        let lesson = Rc::clone(&self.lesson);
        loop {
            if let Some((line, id)) = self.waiting {
                let console = &mut self.console;
                let run = &mut self.run;
                if !console.advance_until_ended(run, id, at, &mut over_budget) {
                    return if self.run.now() < self.limit {
                        Ok(false)
                    } else {
                        Err(LessonError::new(
                            line,
                            "the lesson takes more than 10 minutes of simulated time",
                        ))
                    };
                }
                self.waiting = None;
                self.check_status(line, id)?;
            }
            let played = self.steps.len();
            match self.stage {
                Stage::Preparation => match lesson.preparation.get(self.started) {
                    Some(command) => self.start(command)?,
                    None => self.end_preparation()?,
                },
                Stage::Step => match lesson.steps.get(played) {
                    Some(Step {
                        again: Some(start), ..
                    }) if self.again.is_none() => self.begin_again(start)?,
                    Some(step) => match step.part.commands.get(self.started) {
                        Some(command) => self.start(command)?,
                        None => self.end_step(step)?,
                    },
                    None => {
                        let sentence = lesson.remember.as_ref();
                        self.remember = sentence.map(|text| self.fill(text)).transpose()?;
                        return Ok(true);
                    }
                },
                Stage::Reveal => match &lesson.steps[played - 1].question {
                    Some(question) => match question.reveal.commands.get(self.started) {
                        Some(command) => self.start(command)?,
                        None => self.end_reveal(&question.reveal)?,
                    },
                    None => self.end_part(Stage::Step),
                },
            }
        }
    }

    fn start(&mut self, command: &Command) -> Result<(), LessonError> {
        self.started += 1;
        let error = |reason: String| LessonError::new(command.line, reason);
        if command.is_invitation() {
            self.invited_at = Some(command.line);
            return Ok(());
        }
        let frame = self.run.frame();
        let drawn = self
            .names
            .draw(&command.text, (self.lesson.seed, command.line));
        let text = self.names.fill(&drawn, frame).map_err(error)?;
        if let Some(definition) = text.strip_prefix("let ") {
            return self.names.define(definition).map_err(error);
        }
        let node = match &command.prompt {
            Some(prompt) => {
                let name = self.names.fill(prompt, frame).map_err(error)?;
                let node = frame
                    .nodes
                    .iter()
                    .find(|node| node.node.to_string() == name);
                node.ok_or_else(|| error(format!("there is no node `{name}'")))?
                    .node
            }
            None => self.names.prompt_node(frame),
        };
        self.console.set_prompt_chosen(command.prompt.is_some());
        let earlier_actions = self.run.recording().actions.len();
        let id = self.console.submit(&mut self.run, node, &text);
        self.note_invitation(earlier_actions)?;
        let system = self.run.setup().system;
        if !UNSHOWN.contains(&command.name()) || glassraft_console::is_client_line(system, &text) {
            self.shown.push(id);
        }
        let is_job = self
            .console
            .entry(id)
            .is_some_and(|entry| entry.job.is_some());
        if !is_job {
            self.waiting = Some((command.line, id));
        }
        Ok(())
    }

    /// If an `invite` waits for its command, offers the actions after the `earlier` ones at the last pause.
    fn note_invitation(&mut self, earlier: usize) -> Result<(), LessonError> {
        let Some(line) = self.invited_at.take() else {
            return Ok(());
        };
        let has_pause = !self.focus.is_empty() && self.stage != Stage::Preparation;
        if !has_pause || self.again.is_some() {
            return Err(LessonError::new(line, invitation::NEEDS_PAUSE));
        }
        let recorded = &self.run.recording().actions[earlier..];
        let actions = Vec::from_iter(recorded.iter().map(|taken| &taken.action));
        let offer = Invitation::to(&actions, self.run.frame().nodes.len())
            .ok_or_else(|| LessonError::new(line, invitation::NEEDS_DEED))?;
        match self.invitations.insert(self.focus.len() - 1, offer) {
            Some(_) => Err(LessonError::new(line, invitation::ONLY_ONE)),
            None => Ok(()),
        }
    }

    /// Fails if a command failed that has to succeed.
    fn check_status(&mut self, line: usize, id: EntryId) -> Result<(), LessonError> {
        let Some(entry) = self.console.entry(id) else {
            return Ok(());
        };
        // A client may fail: its status is part of what the lesson shows. All other commands have to succeed.
        let name = entry.line.split_whitespace().next().unwrap_or_default();
        let system = self.run.setup().system;
        let is_client = glassraft_console::ends_with_client(system, &entry.line)
            || ["wait", "fg"].contains(&name);
        if name == "wait"
            && let Some(hint) = sleep_instead(entry)
        {
            return Err(LessonError::new(line, hint));
        }
        if is_client && self.mistake.is_none() {
            let is_refusal =
                |printed: &&OutputLine| printed.failure == Some(Failure::UnknownCommand);
            let refusal: Vec<&OutputLine> = entry.output.iter().filter(is_refusal).collect();
            self.mistake = match refusal[..] {
                [] => None,
                [only] => Some(LessonError::new(line, &only.text)),
                // Some clients answer with a whole page of help.
                _ => Some(LessonError::new(
                    line,
                    format!("unknown command: {}", entry.line),
                )),
            };
        }
        let is_accepted = entry.exit == Some(0) || is_client && entry.exit != Some(NOT_FOUND);
        if is_accepted && !self.console.has_unmet_expectation(id) {
            return Ok(());
        }
        if self.mistake.is_none() {
            self.rating =
                glassraft_console::rate_failure(&entry.line, &self.run, self.console.observer());
        }
        Err(LessonError::new(line, messages(entry)))
    }

    /// Begins the run anew, with the same random numbers, for the next step.
    fn begin_again(&mut self, (setup, opening): &(Setup, Opening)) -> Result<(), LessonError> {
        let run = opening.start(setup.clone(), self.lesson.seed)?;
        let earlier = std::mem::replace(&mut self.run, run);
        // All runs of a lesson share one time limit.
        self.limit = self.limit.saturating_sub(earlier.now());
        self.earlier.push(earlier);
        self.console = Console::new();
        self.end_part(Stage::Preparation);
        Ok(())
    }

    fn end_preparation(&mut self) -> Result<(), LessonError> {
        self.note_invitation(self.run.recording().actions.len())?;
        let start = RunPosition::of(&self.run);
        if self.earlier.is_empty() {
            self.start = start;
            self.intro = self.fill_all(&self.lesson.intro)?;
        } else {
            self.again = Some(start);
        }
        self.end_part(Stage::Step);
        Ok(())
    }

    fn end_step(&mut self, step: &Step) -> Result<(), LessonError> {
        let part = self.played_part(&step.part)?;
        let question = match &step.question {
            None => None,
            Some(question) => Some(PlayedQuestion {
                text: self.fill(&question.text)?,
                answers: self.fill_all(&question.answers)?,
                reasons: self.fill_reasons(&question.reasons)?,
                right: question.right,
                // A placeholder until the answer has been played.
                reveal: part.clone(),
            }),
        };
        let next = match &question {
            Some(_) => Stage::Reveal,
            None => Stage::Step,
        };
        let heading = self.fill(&step.heading)?;
        self.note_focus(&step.part)?;
        self.steps.push(PlayedStep {
            heading,
            again: self.again.take(),
            part,
            question,
        });
        self.end_part(next);
        Ok(())
    }

    fn end_reveal(&mut self, part: &Part) -> Result<(), LessonError> {
        let reveal = self.played_part(part)?;
        self.note_focus(part)?;
        let step = self.steps.last_mut();
        if let Some(question) = step.and_then(|step| step.question.as_mut()) {
            question.reveal = reveal;
        }
        self.end_part(Stage::Step);
        Ok(())
    }

    fn note_focus(&mut self, part: &Part) -> Result<(), LessonError> {
        // An `invite` at the end of a part has no command.
        self.note_invitation(self.run.recording().actions.len())?;
        let named = Named::declared(&part.focus, &self.names, self.run.frame())?;
        self.focus.push(named);
        Ok(())
    }

    fn end_part(&mut self, next: Stage) {
        self.stage = next;
        self.mistake = None;
        self.started = 0;
        if next != Stage::Reveal {
            self.shown.clear();
        }
    }

    fn played_part(&self, part: &Part) -> Result<PlayedPart, LessonError> {
        let entries = self.shown.iter().filter_map(|id| self.console.entry(*id));
        Ok(PlayedPart {
            text: self.fill_all(&part.text)?,
            entries: entries.cloned().collect(),
            end: RunPosition::of(&self.run),
            actions: self.run.recording().actions.len(),
            key: self.names.get("key").map(str::to_owned),
        })
    }

    fn fill_all(&self, texts: &[LocatedText]) -> Result<Vec<Text>, LessonError> {
        texts.iter().map(|text| self.fill(text)).collect()
    }

    fn fill_reasons(
        &self,
        reasons: &[Option<LocatedText>],
    ) -> Result<Vec<Option<Text>>, LessonError> {
        let reasons = reasons.iter().map(Option::as_ref);
        let fill = |reason: Option<&LocatedText>| reason.map(|text| self.fill(text)).transpose();
        reasons.map(fill).collect()
    }

    /// A text with the facts of the present moment.
    fn fill(&self, text: &LocatedText) -> Result<Text, LessonError> {
        self.names.fill_located(text, self.run.frame())
    }
}

/// What a command printed, without repetitions.
fn messages(entry: &ConsoleEntry) -> String {
    let mut messages: Vec<&str> = Vec::new();
    for line in &entry.output {
        let text = line.text.trim();
        if !text.is_empty() && !messages.contains(&text) {
            messages.push(text);
        }
    }
    messages.join("; ")
}

/// The hint for `wait 2s`, which waits for no job.
fn sleep_instead(entry: &ConsoleEntry) -> Option<String> {
    let time = entry.line.split_whitespace().nth(1)?;
    if entry.exit != Some(FAILED) {
        return None;
    }
    let us = notation::parse_time_us(time)?;
    let seconds = us as f64 / 1e6;
    Some(format!(
        "`wait' waits for background jobs; use `sleep {seconds}' to let {time} pass"
    ))
}
