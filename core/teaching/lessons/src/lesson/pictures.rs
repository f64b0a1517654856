//! Which view or chart a lesson shows at each of its pauses.

use glassraft_experiments::Experiment;

use super::parse::{Lesson, Step};
use super::{Pause, ViewKind};

impl Lesson {
    /// The view at the start; `None` if the lesson does not choose one.
    #[must_use]
    pub fn picture(&self) -> Option<ViewKind> {
        self.picture
    }

    /// The view at a pause; `None` if the lesson has not chosen one up to there.
    #[must_use]
    pub fn picture_at(&self, pause: &Pause) -> Option<ViewKind> {
        let wanted = (pause.step, pause.answered);
        let earlier = self.choices().take_while(|(at, _)| *at <= wanted);
        earlier.fold(self.picture, |shown, (_, chosen)| chosen.or(shown))
    }

    /// The view at each of the [pauses](super::PlayedLesson::pauses).
    #[must_use]
    pub fn pictures(&self) -> Vec<Option<ViewKind>> {
        let mut shown = self.picture;
        let at_pauses = self.choices().map(|(_, chosen)| {
            shown = chosen.or(shown);
            shown
        });
        at_pauses.collect()
    }

    /// For each pause, the experiment whose chart takes the place of the view.
    pub fn charts(&self) -> impl Iterator<Item = Option<&Experiment>> {
        self.steps
            .iter()
            .flat_map(Step::parts)
            .map(|part| part.chart.as_ref())
    }

    /// For each pause its step, whether it follows an answer, and the view that its part chooses.
    fn choices(&self) -> impl Iterator<Item = ((usize, bool), Option<ViewKind>)> {
        self.steps.iter().enumerate().flat_map(|(index, step)| {
            let question = step.question.as_ref();
            let answer = question.map(|asked| ((index, true), asked.reveal.picture));
            [((index, false), step.part.picture)]
                .into_iter()
                .chain(answer)
        })
    }
}
