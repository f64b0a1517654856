//! Reads a lesson from its Markdown file.

use std::borrow::Cow;

use pulldown_cmark::HeadingLevel;

use glassraft_base::stdio::clean_text;
use glassraft_experiments::Experiment;
use glassraft_world::{DurationRange, Setup, SystemKind};

use super::chart::read_experiment;
use super::command::{Command, commands, take_picture};
use super::markdown::{self, Answer, Block, BlockKind, LocatedText};
use super::opening::Opening;
use super::settings::{Header, change_start, read_systems};
use super::{LessonError, ViewKind};

/// The longest lesson, in bytes.
pub const MAX_LESSON_BYTES: usize = 64 * 1024;

/// The maximum number of steps in a lesson.
pub(super) const MAX_STEPS: usize = 40;

/// The maximum number of answers to a question: A to H.
const MAX_ANSWERS: usize = 8;

/// A lesson that was read, but not played.
#[derive(Debug)]
pub struct Lesson {
    pub(super) title: String,
    pub(super) minutes: u32,
    /// The sections of the Raft paper that the lesson covers.
    paper: Vec<String>,
    /// The systems that the lesson can play on.
    systems: Vec<SystemKind>,
    /// The systems that the part being read is about; `None` for all.
    only: Option<Vec<SystemKind>>,
    pub(super) setup: Setup,
    pub(super) opening: Opening,
    pub(super) seed: u64,
    /// The latency of all links, if it is not that of the system.
    latency: Option<DurationRange>,
    /// Whether the programs know their nodes as n0, n1 …, as with Maelstrom's `--node-count`.
    pub counts_from_zero: bool,
    /// The view at the start.
    pub(super) picture: Option<ViewKind>,
    is_for_beginners: bool,
    /// Whether any step has a `focus` line.
    pub(super) has_focus: bool,
    /// The text before the first step.
    pub(super) intro: Vec<LocatedText>,
    /// What is played before the lesson begins.
    pub(super) preparation: Vec<Command>,
    pub(super) steps: Vec<Step>,
    /// The sentence to remember.
    pub(super) remember: Option<LocatedText>,
}

/// A step: what is shown and run up to its pause, and maybe a question.
#[derive(Debug)]
pub(super) struct Step {
    pub(super) heading: LocatedText,
    /// The start of the new run, if the run begins anew for this step.
    pub(super) again: Option<(Setup, Opening)>,
    pub(super) part: Part,
    pub(super) question: Option<ParsedQuestion>,
}

/// Texts, and the console lines that the run executes for them.
#[derive(Debug, Default)]
pub(super) struct Part {
    pub(super) text: Vec<LocatedText>,
    pub(super) commands: Vec<Command>,
    /// The `focus` lines, which are read at the pause instead of being run.
    pub(super) focus: Vec<Command>,
    /// The view from this part on.
    pub(super) picture: Option<ViewKind>,
    /// The experiment whose chart takes the place of the view at this pause alone.
    pub(super) chart: Option<Experiment>,
}

/// A question at the pause of a step.
#[derive(Debug)]
pub(super) struct ParsedQuestion {
    pub(super) text: LocatedText,
    pub(super) answers: Vec<LocatedText>,
    /// Why each answer is wrong, if the lesson says so.
    pub(super) reasons: Vec<Option<LocatedText>>,
    /// The index of the right answer.
    pub(super) right: usize,
    /// The part after the class has answered, which explains the answer.
    pub(super) reveal: Part,
}

impl Lesson {
    /// Reads a lesson, to play it on its first system.
    ///
    /// # Errors
    /// The first line that a lesson cannot have, or what is missing.
    pub fn parse(source: &str) -> Result<Self, LessonError> {
        Self::parse_on(source, None)
    }

    /// Reads a lesson, to play it on one of its systems.
    ///
    /// # Errors
    /// The first line that a lesson cannot have, or what is missing.
    pub fn parse_on(source: &str, system: Option<SystemKind>) -> Result<Self, LessonError> {
        if source.len() > MAX_LESSON_BYTES {
            let reason = format!("a lesson can be at most {MAX_LESSON_BYTES} bytes long");
            return Err(LessonError::new(1, reason));
        }
        let source = clean_text(source);
        let source = &*with_plain_blanks(&source);
        let mut lesson = Self::of_lines(Vec::new());
        let is_settings = |block: &Block| matches!(block.kind, BlockKind::Settings(_));
        let blocks = markdown::blocks(source);
        let has_settings = match &blocks {
            Ok(blocks) => blocks.iter().any(is_settings),
            // Without a second line of `---', the first one is the error.
            Err(error) => source.starts_with("---") && error.line > 1,
        };
        if !has_settings {
            return Err(LessonError::new(1, NO_SETTINGS));
        }
        for block in blocks? {
            let is_settings = is_settings(&block);
            lesson.add(block)?;
            if is_settings {
                let system = system.unwrap_or(lesson.systems[0]);
                lesson.setup = lesson.setup_of(system);
            }
        }
        if lesson.title.is_empty() {
            return Err(LessonError::new(1, NO_TITLE));
        }
        if lesson.steps.is_empty() {
            return Err(LessonError::new(
                1,
                "a lesson needs at least one step: `## Heading'",
            ));
        }
        lesson.steps.iter().try_for_each(Step::check)?;
        lesson.read_restarts()?;
        match (system, lesson.setup.system) {
            (Some(SystemKind::Maelstrom), _)
                if !lesson.systems.contains(&SystemKind::Maelstrom) =>
            {
                Err(LessonError::new(1, NOT_FOR_PROGRAMS))
            }
            (None, SystemKind::Maelstrom) => Err(LessonError::new(1, NEEDS_PROGRAM)),
            _ => Ok(lesson),
        }
    }

    /// A lesson that has nothing but a preparation.
    pub(super) fn of_lines(preparation: Vec<Command>) -> Self {
        Self {
            title: String::new(),
            minutes: 0,
            paper: Vec::new(),
            systems: vec![SystemKind::Etcd],
            only: None,
            setup: Setup::default(),
            opening: Opening::default(),
            seed: 1,
            latency: None,
            counts_from_zero: false,
            picture: None,
            is_for_beginners: false,
            has_focus: false,
            intro: Vec::new(),
            preparation,
            steps: Vec::new(),
            remember: None,
        }
    }

    /// The title.
    #[must_use]
    pub fn title(&self) -> &str {
        &self.title
    }

    /// The systems that the lesson can play on.
    #[must_use]
    pub fn systems(&self) -> &[SystemKind] {
        &self.systems
    }

    /// How long a class needs for the lesson, in minutes.
    #[must_use]
    pub fn minutes(&self) -> u32 {
        self.minutes
    }

    /// The sections of the Raft paper that the lesson covers, such as `5.4.2`.
    #[must_use]
    pub fn paper_sections(&self) -> &[String] {
        &self.paper
    }

    /// Whether the lesson says that its readers know only the terms that it and the lessons before it introduce.
    #[must_use]
    pub fn is_for_beginners(&self) -> bool {
        self.is_for_beginners
    }

    /// The number of steps in the lesson.
    #[must_use]
    pub fn step_count(&self) -> usize {
        self.steps.len()
    }

    /// The indices of the steps that ask a question.
    pub fn steps_with_question(&self) -> impl Iterator<Item = usize> {
        let steps = self.steps.iter().enumerate();
        steps.filter_map(|(index, step)| step.question.is_some().then_some(index))
    }

    /// The seed of the lesson's random numbers.
    #[must_use]
    pub fn seed(&self) -> u64 {
        self.seed
    }

    /// The lesson with other random numbers.
    #[must_use]
    pub fn with_seed(self, seed: u64) -> Self {
        Self { seed, ..self }
    }

    /// The setup on one of the systems. If the lesson has several, they all get the same network and disks, so that these
    /// cannot cause a difference between them.
    fn setup_of(&self, system: SystemKind) -> Setup {
        let mut setup = Setup {
            nodes: self.setup.nodes,
            options: self.setup.options.clone(),
            ..Setup::of_system(system)
        };
        if self.systems.len() > 1 {
            let shared = Setup::default();
            setup.network = shared.network;
            setup.disk = shared.disk;
        }
        if let Some(range) = self.latency {
            let latency = &mut setup.network.latency;
            latency.min_us = range.min_us;
            latency.max_us = range.max_us;
        }
        setup
    }

    fn adopt(&mut self, header: Header) {
        self.title = header.title;
        self.minutes = header.minutes;
        self.paper = header.paper;
        self.systems = header.systems;
        self.setup = header.setup;
        self.opening = header.opening;
        self.seed = header.seed;
        self.latency = header.latency;
        self.counts_from_zero = header.counts_from_zero;
        self.picture = header.picture;
        self.is_for_beginners = header.is_for_beginners;
        self.remember = header.remember;
    }

    fn add(&mut self, block: Block) -> Result<(), LessonError> {
        let Block { line, kind } = block;
        let is_heading = matches!(kind, BlockKind::Heading(..));
        let system = self.setup.system;
        if !is_heading
            && self
                .only
                .as_ref()
                .is_some_and(|only| !only.contains(&system))
        {
            return Ok(());
        }
        match (kind, self.steps.last_mut()) {
            (BlockKind::Settings(settings), None) => self.adopt(Header::read(line, &settings)?),
            (BlockKind::Heading(HeadingLevel::H2, heading), _) => {
                if self.steps.len() == MAX_STEPS {
                    let reason = format!("a lesson can have at most {MAX_STEPS} steps");
                    return Err(LessonError::new(line, reason));
                }
                self.only = None;
                self.steps.push(Step {
                    heading,
                    again: None,
                    part: Part::default(),
                    question: None,
                });
            }
            (BlockKind::Heading(HeadingLevel::H3, names), _) => {
                let names = names.text.to_string();
                self.only = match &*names {
                    "All" => None,
                    names => Some(read_systems(line, names, &self.systems)?),
                };
            }
            (BlockKind::Heading(..), _) => {
                return Err(LessonError::new(
                    line,
                    "a step must begin with `## Heading'",
                ));
            }
            (BlockKind::Paragraph(text), None) => self.intro.push(text),
            (BlockKind::Paragraph(text), Some(step)) => step.last_part().text.push(text),
            (BlockKind::Console(lines), Some(step)) => {
                let part = step.last_part();
                let (focus, mut others): (Vec<_>, Vec<_>) = commands(system, line + 1, &lines)
                    .into_iter()
                    .partition(|command| command.focus().is_some());
                self.has_focus |= !focus.is_empty();
                part.focus.extend(focus);
                part.take_chart(&mut others, &self.systems)?;
                part.commands
                    .extend(take_picture(others, system, &mut part.picture)?);
            }
            (BlockKind::Console(lines), None) => {
                let all = commands(system, line + 1, &lines);
                if let Some(early) = all.iter().find(|command| command.focus().is_some()) {
                    return Err(LessonError::new(early.line, FOCUS_NEEDS_STEP));
                }
                if let Some(early) = all.iter().find(|command| command.chart().is_some()) {
                    return Err(LessonError::new(early.line, CHART_NEEDS_STEP));
                }
                self.preparation
                    .extend(take_picture(all, system, &mut self.picture)?);
            }
            (BlockKind::Answers(answers), Some(step)) => step.ask(line, answers)?,
            (BlockKind::Settings(_), Some(_)) => {
                return Err(LessonError::new(
                    line,
                    "settings belong at the start of the file",
                ));
            }
            (BlockKind::Answers(_), None) => {
                return Err(LessonError::new(
                    line,
                    "a question must be inside a step, which begins with `## Heading'",
                ));
            }
        }
        Ok(())
    }

    /// Reads the lines with which a step begins the run anew.
    fn read_restarts(&mut self) -> Result<(), LessonError> {
        let can_restart = self.systems.len() == 1 && self.systems[0] != SystemKind::Maelstrom;
        for (index, step) in self.steps.iter_mut().enumerate() {
            let reveal = step
                .question
                .iter()
                .flat_map(|question| &question.reveal.commands);
            let mut commands = step.part.commands.iter().chain(reveal).enumerate();
            let found = commands.find_map(|(at, command)| Some((at, command, command.again()?)));
            let Some((at, command, settings)) = found else {
                continue;
            };
            let error = |reason: String| LessonError::new(command.line, reason);
            if index == 0 || at > 0 {
                return Err(error(AGAIN_COMES_FIRST.to_owned()));
            }
            if !can_restart {
                return Err(error(AGAIN_NEEDS_ONE_SYSTEM.to_owned()));
            }
            let mut setup = self.setup.clone();
            let mut opening = self.opening.clone();
            change_start(&mut setup, &mut opening, command.line, settings)?;
            step.again = Some((setup, opening));
            step.part.commands.remove(0);
        }
        Ok(())
    }
}

/// The source with a blank for each no-break or ideographic space in the marks at the start of a line. Some keyboards
/// type one after `##`, and Markdown would take the heading for a paragraph.
pub(crate) fn with_plain_blanks(source: &str) -> Cow<'_, str> {
    const SPACES: [char; 3] = ['\u{a0}', '\u{202f}', '\u{3000}'];
    if !source.contains(SPACES) {
        return source.into();
    }
    let is_mark = |sign: char| SPACES.contains(&sign) || "#>-[x] \t".contains(sign);
    let mut is_code = false;
    let lines = source.split_inclusive('\n').map(|line| {
        is_code ^= line.trim_start().starts_with("```");
        let text = line.trim_start_matches(is_mark);
        match line.strip_suffix(text) {
            Some(marks) if !is_code => marks.replace(SPACES, " ") + text,
            _ => line.to_owned(),
        }
    });
    lines.collect::<String>().into()
}

const NO_SETTINGS: &str =
    "the settings are missing: a lesson begins with the lines `---', `title: …' and `---'";

const NEEDS_PROGRAM: &str =
    "this lesson tests your own program; run it with `glassraft lesson --program COMMAND'";

const NOT_FOR_PROGRAMS: &str =
    "this lesson cannot run with your program, because it lacks `system: your program'";

const AGAIN_COMES_FIRST: &str =
    "`again' restarts the run, so it must be the first line of a step other than the first";

const AGAIN_NEEDS_ONE_SYSTEM: &str =
    "`again' works only in lessons with a single system, and not with your own program";

const FOCUS_NEEDS_STEP: &str = "`focus' applies to one pause, so it must be inside a step";

const CHART_NEEDS_STEP: &str = "`chart' applies to one pause, so it must be inside a step";

const CHART_NEEDS_ONE_SYSTEM: &str =
    "`chart' works only in lessons with a single system, and not with your own program";

const NO_TITLE: &str =
    "the title is missing: add `title: …' between the two `---' lines at the start";

impl Part {
    /// Reads the `chart` line among these commands, and removes it.
    fn take_chart(
        &mut self,
        commands: &mut Vec<Command>,
        systems: &[SystemKind],
    ) -> Result<(), LessonError> {
        for (line, typed) in commands
            .iter()
            .filter_map(|it| Some((it.line, it.chart()?)))
        {
            if systems.len() > 1 || systems == [SystemKind::Maelstrom] {
                return Err(LessonError::new(line, CHART_NEEDS_ONE_SYSTEM));
            }
            let experiment =
                read_experiment(typed).map_err(|reason| LessonError::new(line, reason))?;
            if self.chart.replace(experiment).is_some() {
                return Err(LessonError::new(line, "a pause can show only one chart"));
            }
        }
        commands.retain(|command| command.chart().is_none());
        Ok(())
    }
}

impl Step {
    /// The parts of the step, one for each of its pauses.
    pub(super) fn parts(&self) -> impl Iterator<Item = &Part> {
        let reveal = self.question.as_ref().map(|question| &question.reveal);
        [&self.part].into_iter().chain(reveal)
    }

    /// The part that is being read: what follows a question belongs to its answer.
    fn last_part(&mut self) -> &mut Part {
        match &mut self.question {
            Some(question) => &mut question.reveal,
            None => &mut self.part,
        }
    }

    /// Turns the last paragraph into a question with these answers.
    fn ask(&mut self, line: usize, answers: Vec<Answer>) -> Result<(), LessonError> {
        if self.question.is_some() {
            return Err(LessonError::new(line, "a step can ask only one question"));
        }
        let right = right_answer(line, &answers)?;
        let Some(text) = self.part.text.pop() else {
            return Err(LessonError::new(
                line,
                "the answers must be preceded by a question",
            ));
        };
        let (answers, reasons) = answers
            .into_iter()
            .map(|answer| (answer.text, answer.reason))
            .unzip();
        self.question = Some(ParsedQuestion {
            text,
            answers,
            reasons,
            right,
            reveal: Part::default(),
        });
        Ok(())
    }

    /// Checks that the step proves what it says, by an assertion or by the trials of a chart.
    fn check(&self) -> Result<(), LessonError> {
        let mut commands = self.parts().flat_map(|part| &part.commands);
        if commands.any(|command| command.name() == "expect")
            || self.parts().any(|part| part.chart.is_some())
        {
            Ok(())
        } else {
            let reason = "the step checks nothing; it needs an `expect' line";
            Err(LessonError::new(self.heading.line, reason))
        }
    }
}

/// The index of the one answer that is marked as correct, in the list that begins in this line.
pub(crate) fn right_answer(line: usize, answers: &[Answer]) -> Result<usize, LessonError> {
    if !(2..=MAX_ANSWERS).contains(&answers.len()) {
        let reason = format!("a question needs 2 to {MAX_ANSWERS} answers");
        return Err(LessonError::new(line, reason));
    }
    let marked: Vec<usize> = (0..)
        .zip(answers)
        .filter(|(_, answer)| answer.is_right)
        .map(|(index, _)| index)
        .collect();
    let [right] = marked[..] else {
        let reason = match marked.len() {
            0 => "mark one answer as correct with [x]",
            2 => "two answers are marked as correct",
            _ => "several answers are marked as correct",
        };
        return Err(LessonError::new(line, reason));
    };
    Ok(right)
}
