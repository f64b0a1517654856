//! Reads a task from its Markdown file.

use std::rc::Rc;

use pulldown_cmark::HeadingLevel;

use crate::lesson::{
    self, Block, BlockKind, Command, LOGS, Lesson, LessonError, LocatedText, MAX_LESSON_BYTES,
    NUMBER_OF_NODES, NamedValue, Opening, Renaming, Text, ViewKind,
};
use glassraft_base::stdio::clean_text;
use glassraft_run::systems;
use glassraft_world::{Setup, SystemKind};

use super::action_kind::Allowed;
use super::vary::Vary;

/// The maximum number of goals, of conditions in a goal, and of hints.
const MAX_PARTS: usize = 8;

const NAMES: [&str; 10] = [
    "title", "system", "nodes", LOGS, "seed", "settings", "picture", "allow", "forbid", "vary",
];

const GOAL: &str = "goal";
const DECISIVE_GOAL: &str = "decisive goal";
const VARIANT_GOAL: &str = "variant goal";
const WHY: &str = "why it worked";

const HEADINGS: &str = "the headings of a task are `## Goal: LABEL', `## Decisive goal: LABEL', \
                        `## Variant goal: LABEL', `## Hint', `## Why it worked', `## Remark' and `## Solution'";

const NO_SETTINGS: &str =
    "the settings are missing: a task begins with the lines `---', `title: …' and `---'";

/// A task that was read, but not prepared.
#[derive(Clone, Debug, Default)]
pub struct Task {
    pub(super) title: String,
    pub(super) setup: Setup,
    pub(super) opening: Opening,
    pub(super) seed: u64,
    pub(super) allowed: Allowed,
    pub(super) picture: Option<ViewKind>,
    pub(super) intro: Vec<LocatedText>,
    /// What is played before the student takes over.
    pub(super) preparation: Vec<Command>,
    pub(super) goals: Vec<Goal>,
    pub(super) hints: Vec<LocatedText>,
    pub(super) why: Vec<LocatedText>,
    pub(super) remark: Option<LocatedText>,
    pub(super) solution: Vec<Command>,
    /// The line of the solution's heading.
    pub(super) solution_line: usize,
    /// The names and values of the settings, as they are written.
    pub(super) settings: Vec<(String, String)>,
    /// What differs between the variants; `None` if the file does not say.
    pub(super) vary: Option<Vary>,
    pub(super) extras: Extras,
    /// The task of which this is a variant.
    pub(super) original: Option<Rc<Task>>,
    /// This variant's names. They have been applied to the title, the console lines and the conditions, but not to the other texts.
    pub(super) renaming: Rc<Renaming>,
    /// What tells the runs of variants apart if they have to share a seed.
    pub(super) signature: Option<u64>,
}

/// The parts of a file that only its variants use.
#[derive(Clone, Debug, Default)]
pub(super) struct Extras {
    pub(super) goals: Vec<Goal>,
    pub(super) hints: Vec<LocatedText>,
    /// The variants' solution, which replaces the task's own unless it is empty.
    pub(super) solution: Vec<Command>,
    pub(super) solution_line: usize,
}

#[derive(Clone, Debug)]
pub(super) struct Goal {
    pub(super) label: LocatedText,
    pub(super) is_decisive: bool,
    /// The conditions, which all have to hold. Each has its line, and can have `{names}`.
    pub(super) conditions: Vec<(usize, String)>,
}

/// The part of the file that is being read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Section {
    Intro,
    Goal,
    Hint,
    Why,
    Remark,
    Solution,
    VariantGoal,
    VariantHint,
    VariantSolution,
}

/// Whether a text is meant as a task and not as a lesson. It can have errors.
#[must_use]
pub fn is_task(text: &str) -> bool {
    let has_heading = |name: &str| {
        let mut headings = text
            .split(['\n', '\r'])
            .filter_map(|line| line.strip_prefix('#'));
        headings.any(|heading| section_name(heading.trim_start_matches('#')) == name)
    };
    has_heading(DECISIVE_GOAL)
        || (has_heading(GOAL) || has_heading(WHY)) && Lesson::parse(text).is_err()
}

/// What a heading says before its colon, in small letters and with ordinary spaces.
pub(super) fn section_name(heading: &str) -> String {
    let (name, _) = heading.split_once(':').unwrap_or((heading, ""));
    Vec::from_iter(name.split_whitespace())
        .join(" ")
        .to_lowercase()
}

/// An error of the reader or the player of lessons, in the words of a task.
pub(super) fn about_task(mut error: LessonError) -> LessonError {
    for article in ["a ", "the ", "every "] {
        let old = format!("{article}lesson ");
        let new = format!("{article}task ");
        error.reason = error.reason.replace(&old, &new);
    }
    error
}

impl Task {
    /// Reads a task. Its conditions are read by [`Self::prepare`], because they can use facts of the run.
    ///
    /// # Errors
    /// The first line that a task cannot have, or what is missing.
    pub fn parse(source: &str) -> Result<Self, LessonError> {
        if source.len() > MAX_LESSON_BYTES {
            let reason = format!("a task can be at most {MAX_LESSON_BYTES} bytes long");
            return Err(LessonError::new(1, reason));
        }
        let read = lesson::blocks(&lesson::with_plain_blanks(&clean_text(source)));
        let mut blocks = read.map_err(about_task)?.into_iter();
        let mut task = match blocks.next() {
            Some(Block {
                line,
                kind: BlockKind::Settings(settings),
            }) => Self::with_settings(line, &settings)?,
            _ => return Err(LessonError::new(1, NO_SETTINGS)),
        };
        let mut section = Section::Intro;
        for Block { line, kind } in blocks {
            let added = match kind {
                BlockKind::Heading(HeadingLevel::H2, heading) => {
                    task.begin(heading).map(|next| section = next)
                }
                BlockKind::Heading(..) => Err(HEADINGS.to_owned()),
                BlockKind::Paragraph(text) => task.add_text(section, text),
                BlockKind::Console(lines) => task.add_lines(section, line + 1, &lines),
                BlockKind::Settings(_) => Err("settings belong at the start of the file".into()),
                BlockKind::Answers(_) => Err("a task cannot ask questions".into()),
            };
            added.map_err(|reason| LessonError::new(line, reason))?;
        }
        task.check_parts()?;
        task.check_varied_words()?;
        Ok(task)
    }

    /// The title.
    #[must_use]
    pub fn title(&self) -> &str {
        &self.title
    }

    /// The title as the file has it, even in a variant.
    pub(super) fn written_title(&self) -> &str {
        &self.original.as_deref().unwrap_or(self).title
    }

    /// The task's own goals, and those that only its variants have.
    fn all_goals(&self) -> impl Iterator<Item = &Goal> {
        self.goals.iter().chain(&self.extras.goals)
    }

    /// All texts of the task that a translation can replace.
    #[must_use]
    pub fn texts(&self) -> Vec<Text> {
        let labels = self.all_goals().map(|goal| &goal.label);
        let hints = self.hints.iter().chain(&self.extras.hints);
        let later = hints.chain(&self.why).chain(&self.remark);
        let all = self.intro.iter().chain(labels).chain(later);
        let texts = all.map(|located| located.text.clone());
        [Text::plain(self.written_title())]
            .into_iter()
            .chain(texts)
            .collect()
    }

    /// The system that the task plays on.
    #[must_use]
    pub fn system(&self) -> SystemKind {
        self.setup.system
    }

    /// The view in which the task opens; `None` if it does not choose one.
    #[must_use]
    pub fn picture(&self) -> Option<ViewKind> {
        self.picture
    }

    /// Reads the `name: value` lines at the start of the file.
    fn with_settings(first: usize, settings: &str) -> Result<Self, LessonError> {
        let mut named = lesson::named_values(first, settings, &NAMES);
        // The table and the system bring the defaults for the others.
        named.sort_by_key(|setting| (setting.name != LOGS, setting.name != "system"));
        let mut task = Self {
            seed: 1,
            ..Self::default()
        };
        for NamedValue { line, name, value } in named {
            task.settings.push((name.to_owned(), value.clone()));
            if name == LOGS {
                task.opening.read_table(line, &value)?;
                task.set_system(SystemKind::Raft);
                task.picture = Some(ViewKind::Logs);
                continue;
            }
            task.set(name, &value)
                .map_err(|reason| LessonError::new(line, reason))?;
        }
        Ok(task)
    }

    fn set_system(&mut self, system: SystemKind) {
        self.setup = Setup::of_system(system);
        self.setup.nodes = self.opening.nodes().unwrap_or(self.setup.nodes);
    }

    fn set(&mut self, name: &str, value: &str) -> Result<(), String> {
        let is_not = |expected: &str| format!("`{value}' is not {expected}");
        match name {
            "title" => value.clone_into(&mut self.title),
            "system" => match lesson::read_systems(1, value, &systems::all().collect::<Vec<_>>())
                .as_deref()
            {
                Ok([system]) => {
                    self.opening.check_systems(&[*system])?;
                    self.set_system(*system);
                }
                Ok(_) => return Err("a task can have only one system".to_owned()),
                Err(error) => return Err(error.reason.clone()),
            },
            "nodes" => {
                let nodes = lesson::number_of_nodes(value);
                self.setup.nodes = nodes.ok_or_else(|| is_not(NUMBER_OF_NODES))?;
                self.opening.check_nodes(self.setup.nodes)?;
            }
            "seed" => {
                let seed = value.parse().ok();
                self.seed = seed.ok_or_else(|| is_not("a whole number below 2^64"))?;
            }
            "settings" => {
                let system = self.setup.system;
                let options = &mut self.setup.options;
                let settings = &mut self.opening.settings;
                glassraft_console::parse_settings_of(&[system], value, options, settings)?;
            }
            "picture" => self.picture = Some(ViewKind::read(value, &[self.setup.system])?),
            "allow" => self.allowed.change(value, true)?,
            "forbid" => self.allowed.change(value, false)?,
            "vary" => self.vary = Some(Vary::parse(value)?),
            "" => {}
            _ => {
                let [most @ .., last] = NAMES;
                let known = most.join(", ");
                return Err(format!(
                    "`{name}' is not a task setting; the settings are {known} and {last}"
                ));
            }
        }
        Ok(())
    }

    fn begin(&mut self, heading: LocatedText) -> Result<Section, String> {
        let is_for_variants = label(heading.clone()).is_some_and(|rest| {
            matches!(
                &*section_name(&rest.text.to_string()),
                "variant" | "variants"
            )
        });
        Ok(match &*section_name(&heading.text.to_string()) {
            name @ (GOAL | DECISIVE_GOAL | VARIANT_GOAL) => {
                let is_decisive = name == DECISIVE_GOAL;
                if is_decisive && self.goals.iter().any(|goal| goal.is_decisive) {
                    return Err("only one goal can be decisive".to_owned());
                }
                let goal = Goal {
                    label: label(heading).ok_or("a goal needs a label: `## Goal: LABEL'")?,
                    is_decisive,
                    conditions: Vec::new(),
                };
                if name == VARIANT_GOAL {
                    push(&mut self.extras.goals, goal, "a task", "variant goals")?;
                    return Ok(Section::VariantGoal);
                }
                push(&mut self.goals, goal, "a task", "goals")?;
                Section::Goal
            }
            "hint" | "hints" if is_for_variants => Section::VariantHint,
            "hint" | "hints" => Section::Hint,
            WHY => Section::Why,
            "remark" => Section::Remark,
            "solution" if is_for_variants => {
                self.extras.solution_line = heading.line;
                Section::VariantSolution
            }
            "solution" => {
                self.solution_line = heading.line;
                Section::Solution
            }
            _ => return Err(HEADINGS.to_owned()),
        })
    }

    fn add_text(&mut self, section: Section, text: LocatedText) -> Result<(), String> {
        match section {
            Section::Intro => self.intro.push(text),
            Section::Hint => push(&mut self.hints, text, "a task", "hints")?,
            Section::VariantHint => {
                push(&mut self.extras.hints, text, "a task", "hints for variants")?;
            }
            Section::Why => self.why.push(text),
            Section::Remark if self.remark.is_none() => self.remark = Some(text),
            Section::Remark => return Err("the remark must be a single paragraph".to_owned()),
            Section::Goal | Section::VariantGoal => {
                return Err("a goal's conditions belong in a ```console block".to_owned());
            }
            // Prose in a solution is only for those who read the file.
            Section::Solution | Section::VariantSolution => {}
        }
        Ok(())
    }

    fn add_lines(&mut self, section: Section, first: usize, lines: &str) -> Result<(), String> {
        let commands = || lesson::commands(self.setup.system, first, lines);
        if commands().iter().any(|command| command.picture().is_some()) {
            return Err(
                "a task chooses its view in its settings, as in `picture: logs'".to_owned(),
            );
        }
        let goals = match section {
            Section::VariantGoal => &mut self.extras.goals,
            _ => &mut self.goals,
        };
        match (section, goals.last_mut()) {
            (Section::Intro, _) => self.preparation.extend(commands()),
            (Section::Solution, _) => self.solution.extend(commands()),
            (Section::VariantSolution, _) => self.extras.solution.extend(commands()),
            (Section::Goal | Section::VariantGoal, Some(goal)) => {
                for (line, text) in (first..).zip(lines.lines().map(str::trim)) {
                    if !text.is_empty() && !text.starts_with('#') {
                        let condition = (line, text.to_owned());
                        push(&mut goal.conditions, condition, "a goal", "lines")?;
                    }
                }
            }
            _ => {
                return Err(
                    "only the preparation, the goals and the solution can contain console lines"
                        .to_owned(),
                );
            }
        }
        Ok(())
    }

    /// Refuses a word in `vary` that the task does not use, because it is probably a typing error.
    fn check_varied_words(&self) -> Result<(), LessonError> {
        let is_unused = |word: &&String| {
            let eraser = Renaming::new(Vec::new(), vec![((*word).clone(), String::new())]);
            let conditions = self.all_goals().flat_map(|goal| &goal.conditions);
            let lines = self.preparation.iter().map(|command| &command.text);
            lines
                .chain(conditions.map(|(_, text)| text))
                .all(|text| eraser.text(text) == *text)
        };
        let Some(word) = self
            .vary
            .iter()
            .flat_map(|vary| &vary.words)
            .find(is_unused)
        else {
            return Ok(());
        };
        let reason = format!(
            "`{word}' cannot vary; `vary' takes nothing, seed, nodes, books, and the keys and values \
             of the preparation and the goals"
        );
        Err(LessonError::new(1, reason))
    }

    fn check_parts(&self) -> Result<(), LessonError> {
        if let Some(goal) = self.all_goals().find(|goal| goal.conditions.is_empty()) {
            let reason = "the goal needs a condition in a ```console block";
            return Err(LessonError::new(goal.label.line, reason));
        }
        let missing = if self.title.is_empty() {
            "the title is missing: add `title: …' between the two `---' lines at the start"
        } else if !self.goals.iter().any(|goal| goal.is_decisive) {
            "a task needs one decisive goal: `## Decisive goal: LABEL'"
        } else if self.why.is_empty() {
            "a task needs a paragraph below `## Why it worked'"
        } else {
            return Ok(());
        };
        Err(LessonError::new(1, missing))
    }
}

fn push<T>(parts: &mut Vec<T>, part: T, whole: &str, name: &str) -> Result<(), String> {
    if parts.len() == MAX_PARTS {
        return Err(format!("{whole} can have at most {MAX_PARTS} {name}"));
    }
    parts.push(part);
    Ok(())
}

/// What a heading says after its colon; `None` if that is nothing.
fn label(mut heading: LocatedText) -> Option<LocatedText> {
    let spans = &mut heading.text.spans;
    let first = spans.first_mut()?;
    first.text = first.text.split_once(':')?.1.trim_start().to_owned();
    spans.retain(|span| !span.text.is_empty());
    (!spans.is_empty()).then_some(heading)
}
