//! A lecture that is being given: its plan, how far it has come, and whether it is on time.

use std::rc::Rc;

use glassraft_lessons::lecture::{
    BuiltInLecture, Content, Lecture, LecturePlace, LectureSource, Part,
};
use glassraft_lessons::lesson::{BuiltInLesson, LessonError};

/// What the keys of a slide remote move through, apart from the pauses of a lesson.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Talk {
    pub plan: Option<Plan>,
    /// Whether the lesson's takeaway has the place of its last pause.
    pub shows_takeaway: bool,
    /// The lessons of the course from which *Next* has led here without a plan, so that *Back* can return to them.
    pub earlier: Vec<&'static BuiltInLesson>,
}

/// A lecture, and the place that it has reached. It is cheap to clone and to compare.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Plan {
    pub lecture: Rc<Lecture>,
    pub built_in: Option<&'static BuiltInLecture>,
    /// The fragment of a URL that opens the lecture at its title slide.
    pub fragment: Rc<String>,
    /// The place that the lecture has reached, whose part always exists. A takeaway counts as the pause after the last.
    pub place: LecturePlace,
    /// The number of the run that goes with this part; `None` while the lecturer improvises.
    pub run: Option<u64>,
    /// When the lecturer left the title slide, in ms since the Unix epoch.
    pub started_ms: Option<u64>,
}

/// How a lecture keeps to its timetable, in minutes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Punctuality {
    Ahead(u64),
    OnTime,
    Behind(u64),
}

impl Plan {
    pub fn new(source: &LectureSource, place: LecturePlace) -> Result<Self, LessonError> {
        let lecture = Lecture::parse(source.text())?;
        let part = place.part.min(lecture.parts().len() - 1);
        let fragment = source.to_fragment().expect("every lecture fits in a link");
        Ok(Self {
            lecture: Rc::new(lecture),
            built_in: match source {
                LectureSource::BuiltIn(named) => Some(named),
                LectureSource::Text(_) => None,
            },
            fragment: Rc::new(fragment),
            place: LecturePlace { part, ..place },
            run: None,
            started_ms: None,
        })
    }

    pub fn part(&self) -> &Part {
        &self.lecture.parts()[self.place.part]
    }

    pub fn is_at_slide(&self) -> bool {
        matches!(self.part().content, Content::Slide(_))
    }

    /// The index of the part that follows, unless the lecture ends with this one.
    pub fn next_part(&self) -> Option<usize> {
        Some(self.place.part + 1).filter(|next| *next < self.lecture.parts().len())
    }

    /// Sets the clock so that the current part begins on time. At the title slide, it waits for the lecture to begin.
    pub fn reset_clock(&mut self, now_ms: u64) {
        let planned_ms = u64::from(self.part().planned_s.start) * 1_000;
        self.started_ms = (self.place.part > 0).then(|| now_ms.saturating_sub(planned_ms));
    }

    /// The lecture is on time while the clock is within a minute of the span that is planned for the current part.
    pub fn punctuality(&self, elapsed_s: u64) -> Punctuality {
        let planned = &self.part().planned_s;
        let ahead = u64::from(planned.start).saturating_sub(elapsed_s) / 60;
        match (ahead, elapsed_s.saturating_sub(planned.end.into()) / 60) {
            (0, 0) => Punctuality::OnTime,
            (0, behind) => Punctuality::Behind(behind),
            _ => Punctuality::Ahead(ahead),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_clock_is_compared_with_the_span_of_the_current_part() {
        let source = LectureSource::Text("# Title\n## One (10 min)\n## Two (5 min)".to_owned());
        let mut plan = Plan::new(&source, LecturePlace { part: 2, pause: 0 }).unwrap();
        assert_eq!(plan.punctuality(7 * 60), Punctuality::Ahead(3));
        assert_eq!(plan.punctuality(10 * 60 - 59), Punctuality::OnTime);
        assert_eq!(plan.punctuality(15 * 60 + 59), Punctuality::OnTime);
        assert_eq!(plan.punctuality(17 * 60), Punctuality::Behind(2));
        plan.reset_clock(1_000_000);
        assert_eq!(plan.started_ms, Some(400_000));
    }
}
