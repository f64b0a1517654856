//! Reads an assignment from its Markdown file (`docs/assignments/README.md`).

use glassraft_base::stdio::{clean_text, nearest};
use glassraft_lessons::lesson::{LessonError, paragraphs};
use glassraft_lessons::task::{Task, TaskSource, built_in_tasks, without_solution};
use glassraft_practice::Kind;

use crate::assignment::{Assignment, Identifier, PARAMETER, unpack};
use crate::part::{Part, Points, Subject};
use crate::sections::{Line, filled, joined, named, sections, split_at_rule, without_last_rule};

/// The maximum size of an assignment's file.
const MAX_BYTES: usize = 128 * 1024;

/// The most tasks and questions together.
const MAX_PARTS: usize = 20;

/// The most that a part can be worth.
const MAX_POINTS: Points = Points(100_000);

const NO_SETTINGS: &str =
    "an assignment begins with the lines `---', `assignment: TITLE' and `---'";

const HEADINGS: &str =
    "each part begins with `# Task: NAME', `# Task' or `# Questions: KIND, KIND'";

/// Whether a text is meant as an assignment. It can have errors.
#[must_use]
pub fn is_assignment(text: &str) -> bool {
    let clean = clean_text(text);
    let mut lines = clean.trim_start().lines().map(str::trim);
    lines.next() == Some("---")
        && lines
            .take_while(|line| *line != "---")
            .any(|line| named(line).0 == "assignment")
}

fn error(line: usize, reason: impl Into<String>) -> LessonError {
    LessonError {
        line,
        reason: reason.into(),
    }
}

impl Assignment {
    /// Reads an assignment.
    ///
    /// # Errors
    /// The first line that is invalid, or what is missing.
    pub fn parse(text: &str) -> Result<Self, LessonError> {
        let clean = clean_text(text);
        if clean.strip_suffix('\n').unwrap_or(&clean).len() > MAX_BYTES {
            return Err(error(
                1,
                format!("an assignment can be at most {MAX_BYTES} bytes long"),
            ));
        }
        let all = sections(&clean);
        let mut assignment = Self::with_head(&all[0])?;
        for section in &all[1..] {
            assignment.add_section(section)?;
        }
        if assignment.parts.is_empty() {
            return Err(error(1, format!("the assignment is empty; {HEADINGS}")));
        }
        Ok(assignment)
    }

    /// Reads the link that the class gets. `None` if the fragment is no such link.
    ///
    /// # Errors
    /// The link is damaged, or the assignment is invalid.
    pub fn from_fragment(fragment: &str) -> Option<Result<Self, String>> {
        let text = unpack(fragment, PARAMETER)?;
        Some(text.and_then(|it| Self::parse(&it).map_err(|invalid| invalid.to_string())))
    }

    fn with_head(lines: &[Line<'_>]) -> Result<Self, LessonError> {
        let (before, block) = split_at_rule(lines);
        let (settings, [(end, _), intro @ ..]) = split_at_rule(block.get(1..).unwrap_or_default())
        else {
            return Err(error(1, NO_SETTINGS));
        };
        let mut assignment = Self {
            public_text: joined(lines),
            ..Self::default()
        };
        for (line, setting) in filled(settings) {
            assignment
                .set(setting)
                .map_err(|reason| error(line, reason))?;
        }
        if assignment.title.is_empty() || filled(before).next().is_some() {
            return Err(error(1, NO_SETTINGS));
        }
        assignment.intro = paragraphs(&joined(intro)).map_err(|line| {
            error(
                end + line,
                format!("the introduction can contain only paragraphs of text, and {HEADINGS}"),
            )
        })?;
        Ok(assignment)
    }

    fn set(&mut self, setting: &str) -> Result<(), String> {
        let (name, value) = named(setting);
        match (&*name, &*value.to_lowercase()) {
            ("assignment", _) => unquoted(value).clone_into(&mut self.title),
            ("identify", "name") => self.identifier = Identifier::Name,
            ("identify", "number") => self.identifier = Identifier::Number,
            ("identify", "email" | "e-mail") => self.identifier = Identifier::Email,
            ("identify", _) => return Err(format!("`{value}' is not `name', `number' or `email'")),
            _ => {
                return Err(format!(
                    "`{name}' is not a setting of an assignment; the settings are assignment and identify"
                ));
            }
        }
        Ok(())
    }

    fn add_section(&mut self, section: &[Line<'_>]) -> Result<(), LessonError> {
        let (head, own_task) = split_at_rule(without_last_rule(section));
        let (line, heading) = head[0];
        let (word, names) = named(heading);
        let has_task = !own_task.is_empty();
        let text = joined(own_task);
        let lines_before = line + head.len() - 1;
        let subjects = match &*word {
            "task" if has_task => {
                let source = TaskSource::Text(text.clone());
                vec![task(source).map_err(|it| error(lines_before + it.line, it.reason))?]
            }
            "task" => vec![task(
                built_in(names).map_err(|reason| error(line, reason))?,
            )?],
            "question" | "questions" if !has_task => {
                questions(names).map_err(|reason| error(line, reason))?
            }
            _ => return Err(error(line, HEADINGS)),
        };
        for subject in subjects {
            let mut part = Part {
                subject,
                points: Points(100),
                explain: None,
                hints: None,
                lines_before,
            };
            for (number, setting) in filled(&head[1..]) {
                set_part(&mut part, setting).map_err(|reason| error(number, reason))?;
            }
            self.add_part(part).map_err(|reason| error(line, reason))?;
        }
        self.public_text
            .extend([joined(head), without_solution(&text)]);
        Ok(())
    }

    fn add_part(&mut self, mut part: Part) -> Result<(), String> {
        if self.parts.len() == MAX_PARTS {
            return Err(format!(
                "an assignment can have at most {MAX_PARTS} tasks and questions"
            ));
        }
        while self
            .parts
            .iter()
            .any(|it| it.subject.key() == part.subject.key())
        {
            match &mut part.subject {
                Subject::Question(_, earlier) => *earlier += 1,
                Subject::Task(..) => {
                    return Err(
                        "an earlier task has the same settings, preparation and goals".to_owned(),
                    );
                }
            }
        }
        self.parts.push(part);
        Ok(())
    }
}

fn task(source: TaskSource) -> Result<Subject, LessonError> {
    let parsed = Task::parse(source.text())?;
    if let TaskSource::Text(_) = source {
        parsed.prepare()?;
    }
    Ok(Subject::Task(source, Box::new(parsed)))
}

fn built_in(typed: &str) -> Result<TaskSource, String> {
    let name = typed.trim_matches('`').to_lowercase();
    TaskSource::built_in(&name).ok_or_else(|| match nearest(&name, built_in_tasks().map(|it| it.name)) {
        Some(known) => format!("there is no task `{typed}'; did you mean `{known}'?"),
        None => "name a built-in task, as in `# Task: two-crashes', or paste the file of your own below this heading".to_owned(),
    })
}

fn questions(names: &str) -> Result<Vec<Subject>, String> {
    let small = names.to_lowercase();
    let words = small.split(|sign: char| !sign.is_alphanumeric());
    let kinds = words
        .filter(|word| !["", "and"].contains(word))
        .map(Kind::from_key);
    let subjects: Option<Vec<Subject>> = kinds
        .map(|kind| Some(Subject::Question(kind?, 0)))
        .collect();
    subjects.filter(|all| !all.is_empty()).ok_or_else(|| {
        let known: Vec<&str> = Kind::ALL.iter().map(|kind| kind.key()).collect();
        format!("name a kind for each question, as in `# Questions: vote, vote, commit'; the kinds are {}", known.join(", "))
    })
}

fn set_part(part: &mut Part, setting: &str) -> Result<(), String> {
    let (name, value) = named(setting);
    let is_not = |expected: &str| format!("`{value}' is not {expected}");
    match &*name {
        "points" => {
            let expected = format!("a number from 0 to {MAX_POINTS} with at most two decimals");
            part.points = points(value).ok_or_else(|| is_not(&expected))?;
        }
        "hints" => part.hints = Some(value.parse().map_err(|_| is_not("a number of hints"))?),
        "explain" if value.is_empty() => {
            return Err("`explain:' needs the question to ask".to_owned());
        }
        "explain" => part.explain = Some(unquoted(value).to_owned()),
        _ => {
            return Err(format!(
                "`{name}' is not a setting of a part; the settings are points, explain and hints, each on one line"
            ));
        }
    }
    Ok(())
}

fn points(value: &str) -> Option<Points> {
    let (whole, decimals) = value.split_once(['.', ',']).unwrap_or((value, ""));
    let read = Points(format!("{whole}{decimals:0<2}").parse().ok()?);
    (!value.is_empty() && decimals.len() <= 2 && read <= MAX_POINTS).then_some(read)
}

/// A value without its quotes. YAML needs them around a value with a colon, so people add them here too.
fn unquoted(value: &str) -> &str {
    let inner = value
        .strip_prefix('"')
        .and_then(|rest| rest.strip_suffix('"'));
    inner.filter(|text| !text.contains('"')).unwrap_or(value)
}
