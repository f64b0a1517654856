//! Marks what a class has handed in for an assignment.

use std::fmt;
use std::rc::Rc;

use glassraft_base::shorten;
use glassraft_lessons::task::TaskSource;

use crate::assignment::Assignment;
use crate::homework::{Earned, Naming, Results, Roster, Student};
use crate::marker::{self, Marker};
use crate::marks::{Mark, Status, StudentMarks};
use crate::newest_link::{MAX_QUOTED_CHARS, Newest, newest};
use crate::ownership::{Claim, Owners};
use crate::part::Points;
use crate::review::{Dialect, Likeness, Person, Review, SeenRuns};
use crate::work::Work;

/// The most characters that a cell of Excel holds. A longer link is left out of the table.
const MAX_CELL_CHARS: usize = 32_000;

/// The table of students by parts. It is filled in slices, so that the app stays responsive.
pub struct Gradebook {
    assignment: Assignment,
    roster: Roster,
    owners: Owners,
    /// For each part, the runs that were judged so far.
    seen: Vec<SeenRuns>,
    rows: Vec<StudentMarks>,
    current: Option<Current>,
    /// The replay of the current student's next part, once that has begun.
    playing: Option<Review>,
}

/// The student who is being marked.
struct Current {
    work: Work,
    row: StudentMarks,
    /// The index of the next part.
    part: usize,
}

impl Current {
    /// Moves on to the next part, and notes why this one could not be marked, if so.
    fn end_part(&mut self, marked: Result<(), String>) {
        if let Err(reason) = marked {
            self.row.status = Status::Error;
            self.row.note_on(self.part, &reason);
        }
        self.part += 1;
    }
}

/// Prints only the rows, because a replay is too long to print.
impl fmt::Debug for Gradebook {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Gradebook")
            .field("rows", &self.rows)
            .finish_non_exhaustive()
    }
}

impl Gradebook {
    /// A table that has no rows yet.
    #[must_use]
    pub fn new(assignment: Assignment, roster: Roster) -> Self {
        let claims = roster.students.iter().map(|student| Claim {
            person: Rc::new(Person::new(student.line, &student.name, &student.identity)),
            is_unlisted: student.is_unlisted,
            may_be_garbled: student.naming == Naming::MayBeGarbled,
            typed: newest(&assignment, student)
                .ok()
                .map(|found| found.work.student().to_owned()),
        });
        Self {
            owners: Owners::new(claims.collect()),
            seen: assignment
                .parts
                .iter()
                .map(|_| SeenRuns::default())
                .collect(),
            assignment,
            roster,
            rows: Vec::new(),
            current: None,
            playing: None,
        }
    }

    /// Marks until `over_budget` returns true. Returns whether all rows are done.
    pub fn advance(&mut self, over_budget: impl FnMut() -> bool) -> bool {
        marker::advance(self, over_budget)
    }

    /// The assignment by which the links are marked.
    #[must_use]
    pub fn assignment(&self) -> &Assignment {
        &self.assignment
    }

    /// The number of rows at the end, which is that of the students in the input.
    #[must_use]
    pub fn total(&self) -> usize {
        self.roster.students.len()
    }

    /// The rows that are done, in the order of the input.
    #[must_use]
    pub fn rows(&self) -> &[StudentMarks] {
        &self.rows
    }

    /// False if the input lacks the names or numbers that students have typed, so that their links count unconfirmed.
    #[must_use]
    pub fn confirms_names(&self) -> bool {
        self.owners.can_confirm
    }

    /// The rows that are done, as CSV for Excel and for learning platforms. The input's identifying columns come first.
    #[must_use]
    pub fn to_spreadsheet(&self) -> String {
        let dialect = Dialect::like(self.roster.delimiter);
        let number =
            |points: Option<Points>| points.map(|it| dialect.decimal(it.0)).unwrap_or_default();
        let mut table = vec![Vec::new(); self.rows.len() + 1];
        let mut add = |heading: &str, cell: &dyn Fn(&Student, &StudentMarks) -> String| {
            table[0].push(heading.to_owned());
            for (index, row) in self.rows.iter().enumerate() {
                table[index + 1].push(cell(&self.roster.students[index], row));
            }
        };
        for (column, heading) in self.roster.headings.iter().enumerate() {
            add(heading, &|student, _| {
                student.identity.get(column).cloned().unwrap_or_default()
            });
        }
        if self
            .roster
            .students
            .iter()
            .any(|it| it.naming == Naming::FromLink || it.identity.iter().all(String::is_empty))
        {
            add("Handed in by", &|_, row| row.name.clone());
        }
        add("Grade", &|_, row| number(row.grade()));
        let parts = self.assignment.parts.iter().enumerate();
        for (index, part) in parts.clone() {
            let heading = format!(
                "{}. {} (of {})",
                index + 1,
                part.title(),
                number(Some(part.points))
            );
            add(&heading, &|_, row| number(row.marks[index].points));
        }
        for (index, _) in parts.filter(|(_, part)| part.explain.is_some()) {
            add(&format!("Explanation {}", index + 1), &|_, row| {
                row.marks[index].explanation.clone()
            });
        }
        add("Status", &|_, row| row.status.name().to_owned());
        add("Notes", &|_, row| row.notes.join("; "));
        add("Line", &|_, row| row.line.to_string());
        add("Link", &|_, row| {
            if row.link.len() <= MAX_CELL_CHARS {
                row.link.clone()
            } else {
                String::new()
            }
        });
        dialect.write(&table)
    }

    /// The grade of each student, for a platform's gradebook.
    #[must_use]
    pub fn results(&self) -> Results {
        let mut roster = self.roster.clone();
        let mut earned = vec![Earned::Undecided; self.total()];
        for ((row, student), own) in self.rows.iter().zip(&mut roster.students).zip(&mut earned) {
            student.name.clone_from(&row.name);
            *own = match (row.grade(), Work::from_fragment(&row.link)) {
                (Some(points), Some(Ok(work))) => Earned::Points(points.0, work.recency().0),
                (_, None) if row.status != Status::Error => Earned::Missing,
                _ => Earned::Undecided,
            };
        }
        Results {
            title: self.assignment.title.clone(),
            out_of: Some(self.assignment.points().0),
            roster,
            earned,
        }
    }

    fn begin_student(&mut self) {
        let student = &self.roster.students[self.rows.len()];
        let found = newest(&self.assignment, student);
        let (status, note) = match &found {
            Ok(_) => self.owners.judge(self.rows.len()),
            Err((status, reason)) => match self.owners.stray_link(self.rows.len()) {
                Some(note) if *status == Status::Missing => (Status::Unconfirmed, Some(note)),
                _ => (*status, Some(reason.clone())),
            },
        };
        let mut row = StudentMarks {
            line: student.line,
            name: student.name.clone(),
            status,
            marks: vec![Mark::default(); self.assignment.parts.len()],
            notes: Vec::from_iter(note),
            link: String::new(),
        };
        let Ok(Newest { work, link, damage }) = found else {
            return self.rows.push(row);
        };
        link.clone_into(&mut row.link);
        if row.name.is_empty() {
            work.student().clone_into(&mut row.name);
        }
        if status == Status::Copy {
            return self.rows.push(row);
        }
        if student.links.len() > 1 {
            row.notes.push(format!(
                "of {} links, the newest one with work on this assignment was marked",
                student.links.len()
            ));
        }
        row.notes
            .extend(damage.map(|reason| format!("another link may be newer, but {reason}")));
        let parts = self.assignment.parts.iter();
        let variants: Vec<u64> = parts
            .map(|part| self.assignment.variant(work.student(), part))
            .collect();
        if work.attempted().any(|variant| !variants.contains(&variant)) {
            row.notes.push("some work does not count, because it was done under another name, or for a part that has since been changed or removed".to_owned());
        }
        self.current = Some(Current { work, row, part: 0 });
    }

    /// Marks the next part, or returns the run that has to be replayed for it.
    fn begin_part(&self, current: &mut Current) -> Result<Option<Review>, String> {
        let index = current.part;
        let work = &current.work;
        let row = &mut current.row;
        let part = &self.assignment.parts[index];
        let variant = self.assignment.variant(work.student(), part);
        work.explanation(variant)
            .trim()
            .clone_into(&mut row.marks[index].explanation);
        let mut review = None;
        if let (Some((_, task)), Some((run, _))) = (part.task(), work.attempt(variant)) {
            review = Some(Review::begin(&task.variant(variant), run)?);
            row.marks[index].link = part.run_fragment(variant, run);
        } else if !work.answer(variant).is_empty()
            && let Some(question) = part.question(variant)
        {
            let answer = question
                .read_answer(work.answer(variant))
                .map_err(|error| error.to_string())?;
            let feedback = question.judge(&answer);
            row.marks[index].points = Some(if feedback.is_right() {
                part.points
            } else {
                Points(0)
            });
            row.marks[index].link = Some(format!("practice={}", question.id()));
            if !feedback.is_right() {
                let given = shorten(&answer.to_string(), MAX_QUOTED_CHARS);
                row.note_on(
                    index,
                    &format!("“{given}” is not the answer to {}", question.id()),
                );
            }
        } else {
            return Ok(None);
        }
        if part.explain.is_some() && row.marks[index].explanation.is_empty() {
            row.note_on(index, "the explanation is missing");
        }
        Ok(review)
    }

    fn conclude_task(&mut self, current: &mut Current, review: &Review) {
        let index = current.part;
        let row = &mut current.row;
        let judge = review.judge();
        let part = &self.assignment.parts[index];
        let credit = judge.credit();
        row.marks[index].points = Some(Points(credit.share_of(part.points.0)));
        if judge.solved().is_none() {
            row.note_on(index, &judge.missing_at_best());
            let variant = self.assignment.variant(current.work.student(), part);
            if let Some((TaskSource::Text(_), task)) = part.task()
                && task.variant(variant).check().is_err()
                && task.check().is_ok()
            {
                row.note_on(index, "the model solution fails on this variant too");
            }
        }
        let person = self.owners.person(self.rows.len());
        let likeness = self.seen[index].add(self.rows.len(), person, review.recording(), judge);
        // A student's repetition of their own run needs no note, because the row already says that they have handed in twice.
        let telling = likeness
            .filter(|it| !matches!(it, Likeness::Repeated(_)) && person.names().next().is_some());
        for note in telling
            .map(|it| it.to_string())
            .into_iter()
            .chain(review.behaviour_note())
        {
            row.note_on(index, &note);
        }
    }
}

impl Marker for Gradebook {
    fn is_done(&self) -> bool {
        self.rows.len() == self.total()
    }

    fn playing(&mut self) -> &mut Option<Review> {
        &mut self.playing
    }

    fn begin_next(&mut self) -> Option<Review> {
        let Some(mut current) = self.current.take() else {
            self.begin_student();
            return None;
        };
        if current.part == self.assignment.parts.len() {
            self.rows.push(current.row);
            return None;
        }
        let review = match self.begin_part(&mut current) {
            Ok(Some(begun)) => Some(begun),
            marked => {
                current.end_part(marked.map(drop));
                None
            }
        };
        self.current = Some(current);
        review
    }

    fn end_replay(&mut self, replayed: Result<&Review, String>) {
        let mut current = self.current.take().expect("a replay belongs to a student");
        let marked = replayed.map(|review| self.conclude_task(&mut current, review));
        current.end_part(marked);
        self.current = Some(current);
    }

    fn compare_rows(&mut self) {
        for (part, seen) in self.seen.iter().enumerate() {
            for (row, likeness) in seen.twins() {
                if self.owners.person(row).names().next().is_some() {
                    self.rows[row].note_on(part, &likeness.to_string());
                }
            }
        }
    }
}
