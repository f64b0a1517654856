//! What the app knows about the class, and how commands and reports change that.

use std::rc::Rc;

use crate::model::{ClassOrder, ClassReport, PageView, VotePhase};
use crate::session::learn::lesson_view::LessonView;
use crate::session::view::View;

/// A command about the class.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum ClassCommand {
    /// Let phones connect, and show the code for them.
    Open,
    /// Go on from the screen with the code for the phones.
    Start,
    /// Show the code for the phones again, or hide it.
    ToggleCode,
    /// Ask the present question anew.
    AskAgain,
    /// End the class: no phone can connect any more.
    Close,
}

/// What the store has to do for the class.
#[derive(Debug, PartialEq)]
pub(crate) enum ClassEffect {
    Order(ClassOrder),
    ShowPage(PageView),
    /// Play, unless the lesson waits at a pause.
    Play,
    PreviousPause,
}

/// What a report of the process means for the app.
#[derive(Debug, Default, PartialEq)]
pub(crate) struct News {
    /// Whether the class is open, but the lecturer has yet to go on from its code.
    pub(crate) is_waiting: bool,
    /// Why the class could not be opened.
    pub(crate) refusal: Option<String>,
    /// Whether the votes on the question at which the lesson waits have just been closed.
    pub(crate) is_decided: bool,
}

#[derive(Clone, Default)]
pub struct ClassState {
    report: Option<Rc<ClassReport>>,
    shows_code: bool,
}

impl ClassState {
    /// The class that is open, if a view is presented.
    pub fn presented(&self, view: &View) -> Option<Rc<ClassReport>> {
        if view.page != PageView::Presenting {
            return None;
        }
        self.opened().cloned()
    }

    /// The class that can vote; `None` unless `glassraft class` serves the app.
    pub fn report(&self) -> Option<&Rc<ClassReport>> {
        self.report.as_ref()
    }

    /// The class, while phones can connect.
    pub fn opened(&self) -> Option<&Rc<ClassReport>> {
        self.report().filter(|it| it.address.is_some())
    }

    /// Whether the app is served for a class that is not open yet.
    pub fn can_open(&self) -> bool {
        self.report().is_some_and(|it| it.address.is_none())
    }

    /// Whether the code for the phones is shown again.
    pub fn shows_code(&self) -> bool {
        self.shows_code
    }

    pub(crate) fn execute(
        &mut self,
        command: ClassCommand,
        lesson: Option<&LessonView>,
    ) -> Vec<ClassEffect> {
        use ClassEffect::{Order, Play, PreviousPause, ShowPage};
        match command {
            ClassCommand::Open => {
                self.shows_code = true;
                vec![Order(ClassOrder::Open), ShowPage(PageView::Presenting)]
            }
            ClassCommand::Start => {
                self.shows_code = false;
                vec![Order(ClassOrder::Start), Play]
            }
            ClassCommand::ToggleCode => {
                self.shows_code = !self.shows_code;
                Vec::new()
            }
            ClassCommand::AskAgain if lesson.is_some_and(|it| it.pauses[it.current].answered) => {
                vec![PreviousPause, Order(ClassOrder::AskAgain)]
            }
            ClassCommand::AskAgain => vec![Order(ClassOrder::AskAgain)],
            ClassCommand::Close => {
                self.shows_code = false;
                vec![Order(ClassOrder::Close), ShowPage(PageView::Full)]
            }
        }
    }

    pub(crate) fn receive(&mut self, report: ClassReport, lesson: Option<&LessonView>) -> News {
        let was_open = self.report().is_some_and(|before| {
            before.question == report.question && before.phase != report.phase
        });
        let news = News {
            is_waiting: report.address.is_some() && !report.has_started,
            refusal: if report.address.is_none() {
                report.error.clone()
            } else {
                None
            },
            is_decided: was_open && phase(&report, lesson) == Some(VotePhase::Done),
        };
        self.report = Some(Rc::new(report));
        news
    }

    /// Forgets the class because its process has gone. Returns whether it was open.
    pub(crate) fn disconnect(&mut self) -> bool {
        self.report.take().is_some_and(|it| it.address.is_some())
    }

    /// Whether the class votes on the question at which the lesson waits.
    pub(crate) fn is_voting(&self, lesson: Option<&LessonView>) -> bool {
        let reached = self.report().and_then(|class| phase(class, lesson));
        reached.is_some_and(|it| it != VotePhase::Done)
    }
}

/// How far the class has come with the question at which the lesson waits.
fn phase(class: &ClassReport, shown: Option<&LessonView>) -> Option<VotePhase> {
    let lesson = shown?;
    let waits = lesson.arrived && !lesson.left && !lesson.pauses[lesson.current].answered;
    if !waits {
        return None;
    }
    class.phase_of(&lesson.question_name()?)
}
