//! What a student has done: finished lessons, solved tasks, work on assignments, and the questions that come back.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use glassraft_assignments::Work;
use glassraft_lessons::lesson::{BuiltInLesson, built_in_lessons};
use glassraft_lessons::task::BuiltInTask;
use glassraft_practice::{Feedback, Record, Value};
use serde::{Deserialize, Serialize};

use super::path::{Item, parsed};
use super::quiz::QuizQuestion;

/// A question no longer comes back after so many right answers, each on another day.
const RIGHT_ANSWERS: u8 = 2;

/// The maximum number of tasks whose shown hints are kept. The oldest is forgotten first.
const MAX_HINTED_TASKS: usize = 100;

/// The maximum number of assignments whose work is kept. The one that was left longest ago is forgotten first.
const MAX_WORKS: usize = 50;

/// The maximum number of half-answered questions of assignments that are kept. The oldest is forgotten first.
const MAX_UNFINISHED: usize = 50;

/// Titles that built-in tasks had in earlier releases, each with the name of its task. Hints are stored by title.
const FORMER_TITLES: [(&str, &str); 9] = [
    ("A disk is lost", "a-disk-is-lost"),
    ("An error, and yet written", "an-error-yet-written"),
    ("An old answer", "an-old-answer"),
    ("Each crashes once", "each-crashes-once"),
    ("One read fails, one does not", "one-read-fails"),
    ("Two primaries say OK", "redis-has-two-primaries"),
    ("Three copies, and lost", "three-copies-and-lost"),
    ("Two nodes are left", "two-nodes-are-left"),
    ("ZooKeeper reads the past", "zookeeper-reads-the-past"),
];

/// A day of the user's calendar, counted from 1 January 1970.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Day(pub u64);

/// The pause at which a student has left a lesson.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Place {
    /// The index of the pause.
    pub pause: usize,
    /// The index of the step to which the pause belongs.
    pub step: usize,
}

/// Something that a student has just done.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Advance {
    /// The student has come to a pause of a lesson that is not its last.
    Reached(&'static BuiltInLesson, Place),
    Finished(&'static BuiltInLesson),
    Answered {
        question: QuizQuestion,
        is_right: bool,
    },
    /// The student has answered a generated question.
    Practised(Rc<glassraft_practice::Question>, Feedback),
    Solved(&'static BuiltInTask),
    /// The student has asked for another hint for the task with this title.
    Hinted(String),
    /// The student has begun or changed this work on an assignment.
    Worked(Rc<Work>),
    /// The student has entered these values into the parts of an assignment's question, which has this variant.
    Entered(u64, Vec<Option<Value>>),
    /// The student has loaded the progress of another device.
    Loaded(Rc<Progress>),
}

/// A question that was answered wrongly.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Mistake {
    lesson: String,
    step: usize,
    /// The day of the last answer that counted.
    day: Day,
    /// The number of right answers since the last wrong one.
    right: u8,
}

/// Lessons and tasks are known by the names of their files. The browser stores this with its field names, so they must
/// not change.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Progress {
    /// The lessons that were played to their ends. They are stored apart from the rest.
    #[serde(skip)]
    pub finished: BTreeSet<String>,
    /// The answers to generated questions. They are stored apart, too.
    #[serde(skip)]
    pub practice: Record,
    /// The work on assignments, with the latest at the end. It is stored apart, too.
    #[serde(skip)]
    pub works: Vec<Work>,
    /// Whether the browser has refused to store some of the progress, so that only this page has it.
    #[serde(skip)]
    pub is_unstored: bool,
    solved: BTreeSet<String>,
    /// The lessons that were begun and not finished.
    places: BTreeMap<String, Place>,
    /// The lesson that was played last.
    last: Option<String>,
    /// The questions that were answered wrongly, oldest first.
    mistakes: Vec<Mistake>,
    /// The titles of tasks, oldest first, each with the number of its shown hints.
    hints: Vec<(String, usize)>,
    /// The half-answered questions of assignments by their variants, oldest first. A work holds only complete answers.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    unfinished: Vec<(u64, Vec<Option<Value>>)>,
}

impl Progress {
    /// Takes note of what the student has done.
    pub fn record(&mut self, advance: &Advance, today: Day) {
        match advance {
            Advance::Reached(lesson, place) if !self.finished.contains(lesson.name) => {
                self.places.insert(lesson.name.to_owned(), *place);
                self.last = Some(lesson.name.to_owned());
            }
            Advance::Reached(..) => {}
            Advance::Finished(lesson) => {
                self.finished.insert(lesson.name.to_owned());
                self.places.remove(lesson.name);
                self.last = Some(lesson.name.to_owned());
            }
            Advance::Answered { question, is_right } => self.answer(*question, *is_right, today),
            Advance::Practised(question, feedback) => self.practice.note(question, feedback),
            Advance::Solved(task) => {
                self.solved.insert(task.name.to_owned());
            }
            Advance::Hinted(title) => self.show_hints(title, self.hints(title).saturating_add(1)),
            Advance::Worked(work) => self.add_work(work),
            Advance::Entered(variant, given) => self.enter(*variant, given),
            Advance::Loaded(other) => self.merge(other),
        }
    }

    fn show_hints(&mut self, title: &str, shown: usize) {
        self.hints.retain(|(other, _)| other != title);
        if self.hints.len() >= MAX_HINTED_TASKS {
            self.hints.remove(0);
        }
        self.hints.push((title.to_owned(), shown));
    }

    fn enter(&mut self, variant: u64, given: &[Option<Value>]) {
        self.unfinished.retain(|(other, _)| *other != variant);
        if !given.contains(&None) {
            return;
        }
        if self.unfinished.len() >= MAX_UNFINISHED {
            self.unfinished.remove(0);
        }
        self.unfinished.push((variant, given.to_vec()));
    }

    /// What the student has entered into the question with this variant, if a part is still open.
    pub fn unfinished(&self, variant: u64) -> Option<&[Option<Value>]> {
        let (_, given) = self
            .unfinished
            .iter()
            .find(|(other, _)| *other == variant)?;
        Some(given)
    }

    pub fn add_work(&mut self, work: &Work) {
        let known = self
            .works
            .iter()
            .position(|it| it.is_on(work.title()) && it.is_by(work.student()));
        let mut merged = known.map_or_else(|| work.clone(), |index| self.works.remove(index));
        merged.merge(work);
        if self.works.len() >= MAX_WORKS {
            self.works.remove(0);
        }
        self.works.push(merged);
    }

    /// Merges another record of progress into this one, keeping whichever has come further in each respect.
    pub fn merge(&mut self, other: &Self) {
        self.finished.extend(other.finished.iter().cloned());
        self.solved.extend(other.solved.iter().cloned());
        self.practice.merge(&other.practice);
        self.last = other.last.clone().or(self.last.take());
        for (lesson, theirs) in &other.places {
            if self
                .places
                .get(lesson)
                .is_none_or(|own| own.pause < theirs.pause)
            {
                self.places.insert(lesson.clone(), *theirs);
            }
        }
        for theirs in &other.mistakes {
            match self
                .mistakes
                .iter_mut()
                .find(|own| (&own.lesson, own.step) == (&theirs.lesson, theirs.step))
            {
                Some(own) if own.day < theirs.day => own.clone_from(theirs),
                Some(_) => {}
                None => self.mistakes.push(theirs.clone()),
            }
        }
        for (title, shown) in &other.hints {
            self.show_hints(title, self.hints(title).max(*shown));
        }
        for (variant, given) in &other.unfinished {
            self.enter(*variant, given);
        }
        for work in &other.works {
            self.add_work(work);
        }
    }

    /// A student's work on the assignment with this title.
    pub fn work_of(&self, title: &str, student: &str) -> Option<&Work> {
        self.works
            .iter()
            .find(|work| work.is_on(title) && work.is_by(student))
    }

    /// The work to which a variant belongs.
    pub fn work_with(&self, variant: u64) -> Option<&Work> {
        self.works.iter().rfind(|work| work.has(variant))
    }

    fn answer(&mut self, question: QuizQuestion, is_right: bool, today: Day) {
        let is_same = |mistake: &Mistake| {
            mistake.lesson == question.lesson.name && mistake.step == question.step
        };
        if !is_right {
            self.mistakes.retain(|mistake| !is_same(mistake));
            self.mistakes.push(Mistake {
                lesson: question.lesson.name.to_owned(),
                step: question.step,
                day: today,
                right: 0,
            });
            return;
        }
        self.mistakes.retain_mut(|mistake| {
            if is_same(mistake) && mistake.day < today {
                mistake.day = today;
                mistake.right += 1;
            }
            mistake.right < RIGHT_ANSWERS
        });
    }

    /// Whether the student has done nothing yet.
    pub fn is_empty(&self) -> bool {
        self.finished.is_empty() && self.solved.is_empty() && self.places.is_empty()
    }

    pub fn is_done(&self, item: Item) -> bool {
        match item {
            Item::Lesson(lesson) => self.finished.contains(lesson.name),
            Item::Task(task) => self.solved.contains(task.name),
        }
    }

    /// Where the student has left a lesson that is not finished.
    pub fn place(&self, item: Item) -> Option<Place> {
        let place = self.places.get(item.name()).copied();
        if item.is_task() || self.is_done(item) {
            return None;
        }
        place
    }

    /// What to go on with: the last lesson, or else the next item that is not done. `None` if the path is done.
    pub fn next(&self) -> Option<Item> {
        let last = self.last.as_deref().and_then(Item::lesson);
        let following = last.into_iter().flat_map(Item::following);
        let mut candidates = last.into_iter().chain(following).chain(Item::path());
        candidates.find(|item| !self.is_done(*item))
    }

    /// The number of hints that were shown for the task with this title.
    pub fn hints(&self, title: &str) -> usize {
        let found = self.hints.iter().find(|(other, _)| other == title);
        found.map_or(0, |(_, shown)| *shown)
    }

    /// Moves the hints that were shown for a built-in task under a former title to its current one.
    pub fn follow_titles(&mut self) {
        for (title, _) in &mut self.hints {
            let former = FORMER_TITLES.iter().find(|(former, _)| former == title);
            if let Some(task) = former.and_then(|(_, name)| Item::task(name)) {
                *title = task.english_title();
            }
        }
    }

    /// Whether a question will be asked again.
    pub fn comes_back(&self, question: QuizQuestion) -> bool {
        let mut mistakes = self.mistakes.iter();
        mistakes.any(|mistake| mistake.question() == Some(question))
    }

    /// The questions that come back today, oldest first.
    pub fn due(&self, today: Day) -> Vec<QuizQuestion> {
        let due = self.mistakes.iter().filter(|mistake| mistake.day < today);
        due.filter_map(Mistake::question).collect()
    }

    /// The questions of finished lessons, and those before the place at which a lesson was left.
    pub fn seen_questions(&self) -> Vec<QuizQuestion> {
        let mut questions = Vec::new();
        for lesson in built_in_lessons() {
            let item = Item::Lesson(lesson);
            let end = match self.place(item) {
                Some(place) => place.step,
                None if self.is_done(item) => usize::MAX,
                None => continue,
            };
            let read = parsed(lesson);
            let steps = read.steps_with_question().filter(|step| *step < end);
            questions.extend(steps.map(|step| QuizQuestion { lesson, step }));
        }
        questions
    }
}

impl Mistake {
    /// The question that was answered wrongly; `None` if the lesson no longer asks one at this step.
    fn question(&self) -> Option<QuizQuestion> {
        QuizQuestion::at(&self.lesson, self.step)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::path::lesson_named;

    fn lesson(name: &str) -> &'static BuiltInLesson {
        lesson_named(name).unwrap()
    }

    fn question() -> QuizQuestion {
        QuizQuestion {
            lesson: lesson("the-leader-dies"),
            step: 1,
        }
    }

    /// The days from 0 to 5 on which the question is due, with these answers: a day, and whether it was right.
    fn due_days(answers: &[(u64, bool)]) -> Vec<u64> {
        let mut progress = Progress::default();
        let is_due = |day: &u64| {
            let is_due = progress.due(Day(*day)) == [question()];
            for (_, is_right) in answers.iter().filter(|(at, _)| at == day) {
                let answer = Advance::Answered {
                    question: question(),
                    is_right: *is_right,
                };
                progress.record(&answer, Day(*day));
            }
            is_due
        };
        (0..=5).filter(is_due).collect()
    }

    #[test]
    fn a_wrong_answer_comes_back_until_it_was_right_on_two_later_days() {
        assert!(due_days(&[(0, true)]).is_empty());
        assert_eq!(due_days(&[(2, false)]), [3, 4, 5]);
        assert_eq!(due_days(&[(0, false), (1, true), (3, true)]), [1, 2, 3]);
        let same_days = [(0, false), (0, true), (1, true), (1, true)];
        assert_eq!(due_days(&same_days), [1, 2, 3, 4, 5]);
        let wrong_again = [(0, false), (1, true), (2, false), (3, true), (4, true)];
        assert_eq!(due_days(&wrong_again), [1, 2, 3, 4]);
    }

    #[test]
    fn the_next_item_is_the_last_lesson_until_it_is_finished() {
        let mut progress = Progress::default();
        assert_eq!(progress.next(), Item::path().next());
        let election = lesson("an-election");
        let place = Place { pause: 2, step: 1 };
        progress.record(&Advance::Reached(election, place), Day(0));
        assert_eq!(progress.next(), Some(Item::Lesson(election)));
        assert_eq!(progress.place(Item::Lesson(election)), Some(place));
        progress.record(&Advance::Finished(election), Day(0));
        // Going back in a finished lesson does not open it again.
        progress.record(&Advance::Reached(election, place), Day(0));
        assert_eq!(progress.next(), Item::lesson("a-write-becomes-durable"));
        assert_eq!(progress.place(Item::Lesson(election)), None);
    }

    #[test]
    fn only_questions_before_the_place_were_seen() {
        let mut progress = Progress::default();
        let reached = |step| Advance::Reached(question().lesson, Place { pause: 0, step });
        progress.record(&reached(1), Day(0));
        assert_eq!(progress.seen_questions(), []);
        progress.record(&reached(2), Day(0));
        assert_eq!(progress.seen_questions(), [question()]);
    }

    #[test]
    fn what_was_stored_opens_also_if_lessons_have_changed() {
        let stored = r#"{
            "solved": ["two-crashes"],
            "places": {"an-election": {"pause": 2, "step": 1}, "removed": {"pause": 0, "step": 0}},
            "last": "removed",
            "mistakes": [
                {"lesson": "the-leader-dies", "step": 1, "day": 3, "right": 1},
                {"lesson": "the-leader-dies", "step": 39, "day": 3, "right": 0},
                {"lesson": "removed", "step": 0, "day": 3, "right": 0}
            ],
            "hints": [["Mine", 2]]
        }"#;
        let progress: Progress = serde_json::from_str(stored).unwrap();
        assert!(progress.is_done(Item::task("two-crashes").unwrap()));
        assert_eq!(progress.due(Day(4)), [question()]);
        assert_eq!(progress.next(), Item::path().next());
        assert_eq!(progress.hints("Mine"), 2);
    }

    #[test]
    fn hints_stay_shown_when_a_task_gets_another_title() {
        for (former, name) in FORMER_TITLES {
            let stored = format!(r#"{{"hints": [["{former}", 2]]}}"#);
            let mut progress: Progress = serde_json::from_str(&stored).unwrap();
            progress.follow_titles();
            let title = Item::task(name).unwrap().english_title();
            assert_eq!(progress.hints(&title), 2, "{name}");
        }
    }
}
