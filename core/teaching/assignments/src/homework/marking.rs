//! Replays the hand-ins of a class, one after the other.

use std::fmt;
use std::rc::Rc;

use glassraft_base::shorten;
use glassraft_lessons::task::{Task, TaskSource};

use crate::marker::{self, Marker};
use crate::review::{Dialect, Likeness, Person, Review, SeenRuns};

use super::choice;
use super::row::{HEADINGS, Row, Verdict};
use super::{Earned, Results, Roster, Student};

/// The longest list of actions in a note.
const MAX_ACTIONS_CHARS: usize = 70;

/// The check of a class's links to a single task. It works in slices, so that the app stays responsive.
pub struct Marking {
    task: Task,
    origin: String,
    roster: Roster,
    /// For each row, the index of its student and its link, which is empty if nothing was handed in.
    hand_ins: Vec<(usize, String)>,
    /// The replay of the first link that has no row yet.
    playing: Option<Review>,
    rows: Vec<Row>,
    /// For each row, the share of the task that was reached, in hundredths. `None` if the teacher has to decide.
    credits: Vec<Option<u32>>,
    seen: SeenRuns,
}

/// What was found out about a link.
struct Finding {
    verdict: Verdict,
    actions: Option<usize>,
    credit: Option<u32>,
    note: String,
}

impl Finding {
    fn without_run(verdict: Verdict, note: impl fmt::Display) -> Self {
        Self {
            verdict,
            actions: None,
            credit: (verdict == Verdict::Open).then_some(0),
            note: note.to_string(),
        }
    }

    fn error(reason: impl fmt::Display) -> Self {
        Self::without_run(Verdict::Error, reason)
    }
}

/// Prints only the rows and their total number, because a replay is too long to print.
impl fmt::Debug for Marking {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Marking")
            .field("total", &self.total())
            .field("rows", &self.rows)
            .finish_non_exhaustive()
    }
}

impl Marking {
    /// Reads a list or a table of hand-ins. Without a task, it takes the one that most links name.
    ///
    /// # Errors
    /// The text has no link or too many, the links do not tell the task, or the task is invalid.
    pub fn new(text: &str, task: Option<TaskSource>) -> Result<Self, String> {
        Self::of(Roster::from_text(text)?, task)
    }

    /// Begins to check hand-ins that have already been read.
    ///
    /// # Errors
    /// The links do not tell the task, or the task is invalid.
    pub fn of(roster: Roster, task: Option<TaskSource>) -> Result<Self, String> {
        let (source, origin) = match task {
            Some(given) => (given, "as given".to_owned()),
            None => choice::most_named(&roster.students)?,
        };
        let parsed = Task::parse(source.text()).and_then(|read| read.prepare().map(|_| read));
        let valid = parsed.map_err(|error| format!("the task is invalid: {error}"))?;
        let mut seen = SeenRuns::default();
        if let Ok(model) = valid.check() {
            seen.set_model(model.run.recording(), &model.judge);
        }
        let mut hand_ins = Vec::new();
        for (index, student) in roster.students.iter().enumerate() {
            let none = student.links.is_empty().then(String::new);
            hand_ins.extend(
                student
                    .links
                    .iter()
                    .cloned()
                    .chain(none)
                    .map(|link| (index, link)),
            );
        }
        Ok(Self {
            task: valid,
            origin,
            roster,
            hand_ins,
            playing: None,
            rows: Vec::new(),
            credits: Vec::new(),
            seen,
        })
    }

    /// Replays links until `over_budget` returns true. Returns whether all rows are done.
    pub fn advance(&mut self, over_budget: impl FnMut() -> bool) -> bool {
        marker::advance(self, over_budget)
    }

    /// The number of rows at the end.
    #[must_use]
    pub fn total(&self) -> usize {
        self.hand_ins.len()
    }

    /// The rows that are done, in the order of the file.
    #[must_use]
    pub fn rows(&self) -> &[Row] {
        &self.rows
    }

    /// The title of the task by which the links are judged.
    #[must_use]
    pub fn title(&self) -> Option<&str> {
        Some(self.task.title())
    }

    /// Where the task comes from: `two-crashes, named by 58 of 60 links`.
    #[must_use]
    pub fn origin(&self) -> &str {
        &self.origin
    }

    /// The rows that are done, as CSV for scripts. The input's other identifying columns follow the first six.
    #[must_use]
    pub fn to_csv(&self) -> String {
        Dialect::Plain.write(&self.table())
    }

    /// The rows that are done, as CSV in the form that Excel expects, with partial credit between 0 and 1 in a last column.
    #[must_use]
    pub fn to_spreadsheet(&self) -> String {
        let dialect = Dialect::like(self.roster.delimiter);
        let credits = self
            .credits
            .iter()
            .map(|credit| credit.map(|it| dialect.decimal(it)).unwrap_or_default());
        let mut table = self.table();
        for (row, cell) in table
            .iter_mut()
            .zip(["credit".to_owned()].into_iter().chain(credits))
        {
            row.push(cell);
        }
        dialect.write(&table)
    }

    /// The credit of each student's newest link. If the input has no dates, links that earn different credit leave it open.
    #[must_use]
    pub fn results(&self) -> Results {
        let mut earned = vec![None; self.roster.students.len()];
        for (((student, _), row), credit) in self.hand_ins.iter().zip(&self.rows).zip(&self.credits)
        {
            let own = match credit {
                _ if row.verdict == Verdict::Open && row.actions.is_none() => Earned::Missing,
                Some(share) => Earned::Points(*share, 0),
                None => Earned::Undecided,
            };
            let is_open = self.roster.students[*student].date.is_none()
                && earned[*student].is_some_and(|earlier| earlier != own);
            earned[*student] = Some(if is_open { Earned::Undecided } else { own });
        }
        Results {
            title: self.task.title().to_owned(),
            out_of: None,
            roster: self.roster.clone(),
            earned: earned
                .into_iter()
                .map(|own| own.unwrap_or(Earned::Undecided))
                .collect(),
        }
    }

    fn table(&self) -> Vec<Vec<String>> {
        let mut table = vec![HEADINGS.map(str::to_owned).to_vec()];
        table.extend(self.rows.iter().map(Row::cells));
        for (column, heading) in self.roster.headings.iter().enumerate() {
            let is_name = |student: &Student| student.identity.get(column) == Some(&student.name);
            if HEADINGS.contains(&heading.as_str()) || self.roster.students.iter().all(is_name) {
                continue;
            }
            table[0].push(heading.clone());
            for (index, row) in table[1..].iter_mut().enumerate() {
                row.push(
                    self.hand_in(index)
                        .0
                        .identity
                        .get(column)
                        .cloned()
                        .unwrap_or_default(),
                );
            }
        }
        table
    }

    fn hand_in(&self, row: usize) -> (&Student, &str) {
        let (student, link) = &self.hand_ins[row];
        (&self.roster.students[*student], link)
    }

    fn add_row(&mut self, found: &Finding) {
        let (student, link) = self.hand_in(self.rows.len());
        self.rows.push(Row {
            line: student.line,
            name: student.name.clone(),
            link: link.to_owned(),
            verdict: found.verdict,
            actions: found.actions,
            // Parts of the note come from the link, and a terminal prints it.
            note: found.note.replace(char::is_control, " "),
        });
        self.credits.push(found.credit);
    }

    /// Starts to replay the next link, unless its verdict is clear without that.
    fn begin(&self) -> Result<Review, Finding> {
        let (student, link) = self.hand_in(self.rows.len());
        match (link, &student.problem) {
            ("", Some(problem)) => Err(Finding::error(problem)),
            ("", None) => Err(match student.doubt() {
                Some(doubt) => Finding {
                    credit: None,
                    ..Finding::without_run(Verdict::Open, doubt)
                },
                None => Finding::without_run(Verdict::Open, "no link was handed in"),
            }),
            _ => self.review(link),
        }
    }

    fn review(&self, fragment: &str) -> Result<Review, Finding> {
        if choice::is_of_assignment(fragment) {
            return Err(Finding::error("the link belongs to an assignment"));
        }
        // A link that names no task may still hold a run of this task, so it is judged as one.
        let Some(read) = TaskSource::from_fragment(fragment) else {
            return Review::begin(&self.task, fragment).map_err(Finding::error);
        };
        let (source, run) = read.map_err(Finding::error)?;
        if let Ok(linked) = Task::parse(source.text())
            && linked.has_same_rules(&self.task)
        {
            let note = "the link contains the task but no run; use `Hand in'";
            let attempt = run.ok_or_else(|| Finding::without_run(Verdict::Open, note))?;
            // The value of `{random}` depends on its line number in the task, which a correction of the prose can change. A run
            // that does not fit the teacher's version of the task is therefore tried with the version in the link.
            let begun =
                Review::begin(&self.task, attempt).or_else(|_| Review::begin(&linked, attempt));
            return begun.map_err(Finding::error);
        }
        Err(match source {
            TaskSource::BuiltIn(other) => {
                Finding::error(format!("the link is for a different task: {}", other.name))
            }
            TaskSource::Text(_) => Finding::error(
                "the link contains a task whose settings, preparation or goals differ from those that were set",
            ),
        })
    }

    fn conclude(&mut self, review: &Review) -> Finding {
        let judge = review.judge();
        let (student, _) = self.hand_in(self.rows.len());
        let person = Rc::new(Person::new(student.line, &student.name, &student.identity));
        let likeness = self
            .seen
            .add(self.rows.len(), &person, review.recording(), judge);
        let student_actions: Vec<&str> = judge
            .counted_actions()
            .iter()
            .map(|student_action| student_action.text.as_str())
            .collect();
        let (verdict, account) = match judge.solved() {
            Some(_) => (
                Verdict::Solved,
                shorten(&student_actions.join(", "), MAX_ACTIONS_CHARS),
            ),
            None => (Verdict::Open, judge.missing()),
        };
        let mut notes = vec![account];
        notes.extend(likeness.map(|it| it.to_string()));
        notes.extend(review.behaviour_note());
        Finding {
            verdict,
            actions: Some(student_actions.len()),
            credit: Some(judge.credit().share_of(100)),
            note: notes.join("; "),
        }
    }
}

impl Marker for Marking {
    fn is_done(&self) -> bool {
        self.rows.len() == self.total()
    }

    fn playing(&mut self) -> &mut Option<Review> {
        &mut self.playing
    }

    fn begin_next(&mut self) -> Option<Review> {
        self.begin().inspect_err(|found| self.add_row(found)).ok()
    }

    fn end_replay(&mut self, replayed: Result<&Review, String>) {
        let found = replayed.map_or_else(Finding::error, |review| self.conclude(review));
        self.add_row(&found);
    }

    fn compare_rows(&mut self) {
        for (index, likeness) in self.seen.twins() {
            let row = &mut self.rows[index];
            self.credits[index] = None;
            if matches!(likeness, Likeness::Copy(_)) {
                // The teacher decides on the credit, and needs to know what the run would earn.
                row.note = format!("{}: {}", row.verdict.name(), row.note);
                row.verdict = Verdict::Copy;
            }
            row.note += &format!("; {likeness}");
        }
    }
}
