//! The answer to a question that begins with “Why”, and the list of such questions.
//!
//! Both are about a single moment. A playing run therefore waits while one of them is open, and they close as soon as another moment
//! is shown.

use std::cell::RefCell;
use std::rc::Rc;
use std::task::Poll;

use glassraft_base::NodeId;
use glassraft_reasons::{Answer, Moment, Question, UnknownSubject, latest_request, questions, why};
use glassraft_run::{BranchId, Run};
use glassraft_share::Position;

use super::why_forecast::ForecastSearch;

/// A command about the reasons for the shown moment.
#[derive(Clone, Debug, PartialEq)]
pub enum WhyCommand {
    /// Show the answer to this question.
    Ask(Question),
    /// Ask about the latest request of the client at this node, or at any node.
    AskAboutClient(Option<NodeId>),
    /// List the questions of the shown moment.
    List,
    CloseList,
    /// Close the answer and the list.
    Close,
}

/// What tells a moment from all others that the app can show.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct MomentId {
    /// The number of runs that the app showed before.
    pub(crate) run: u64,
    pub(crate) branch: BranchId,
    pub(crate) position: Position,
}

/// The moment about which the user asks.
#[derive(Clone, Copy)]
pub(crate) struct AskedMoment<'a> {
    pub(crate) id: MomentId,
    pub(crate) moment: Moment<'a>,
    /// The run that a forecast copies; `None` for a live cluster, whose clients a copy would lack.
    pub(crate) run: Option<&'a Run>,
    /// Whether the moment is the newest one of the run.
    pub(crate) is_newest: bool,
}

/// The open answer and the open list of questions.
#[derive(Clone, Default)]
pub struct WhyState {
    answer: Option<Rc<Answer>>,
    /// The search for the answer's forecast, until it has ended. All copies of a view share it.
    search: Option<Rc<RefCell<ForecastSearch>>>,
    /// The node whose client has sent the request that the answer is about.
    client: Option<NodeId>,
    list: Option<Rc<[Answer]>>,
    /// The moment that the answer and the list are about; `None` while both are closed.
    moment: Option<MomentId>,
    /// Whether the run was playing before the user asked.
    has_interrupted: bool,
}

impl WhyState {
    /// The answer that takes the place of the caption.
    pub fn answer(&self) -> Option<&Rc<Answer>> {
        self.answer.as_ref()
    }

    /// Whether a forecast may still be added to the answer.
    pub fn awaits_forecast(&self) -> bool {
        self.search.is_some()
    }

    /// Searches for the answer's forecast until `over_budget` returns `true`, and adds it once it is found.
    pub(crate) fn continue_forecast(&mut self, over_budget: impl Fn() -> bool) {
        let (Some(answer), Some(search)) = (&mut self.answer, &self.search) else {
            return;
        };
        let progress = search.borrow_mut().advance(answer, &over_budget);
        if let Poll::Ready(forecast) = progress {
            Rc::make_mut(answer).forecast = forecast;
            self.search = None;
        }
    }

    /// The node of the client whose latest request the open answer is about.
    pub fn client(&self) -> Option<NodeId> {
        self.client
    }

    /// The questions of the moment with their answers, while they are listed.
    pub fn list(&self) -> Option<&Rc<[Answer]>> {
        self.list.as_ref()
    }

    /// Executes a command, and pauses or resumes the run through `is_playing`.
    pub(crate) fn execute(
        &mut self,
        command: WhyCommand,
        asked: AskedMoment<'_>,
        is_playing: &mut bool,
    ) -> Result<(), UnknownSubject> {
        match command {
            WhyCommand::Ask(question) => self.show_answer(&question, asked)?,
            WhyCommand::AskAboutClient(node) => {
                if let Some(request) = latest_request(asked.moment, node) {
                    self.show_answer(&Question::Request(request), asked)?;
                }
            }
            WhyCommand::List => self.list = Some(questions(asked.moment).into()),
            WhyCommand::CloseList => self.list = None,
            WhyCommand::Close => {
                self.answer = None;
                self.search = None;
                self.list = None;
            }
        }
        if self.answer.is_some() || self.list.is_some() {
            self.moment = Some(asked.id);
            self.has_interrupted |= *is_playing;
            *is_playing = false;
        } else {
            self.close_and_resume(is_playing);
        }
        Ok(())
    }

    /// Closes the answer and the list, and lets the run play on if they have interrupted it.
    pub(crate) fn close_and_resume(&mut self, is_playing: &mut bool) {
        *is_playing |= self.has_interrupted;
        self.close();
    }

    /// Closes the answer and the list, and leaves the run paused.
    pub(crate) fn close(&mut self) {
        *self = Self::default();
    }

    /// Whether the answer or the list is open, but about another moment than this one.
    pub(crate) fn is_outdated_at(&self, shown: MomentId) -> bool {
        self.moment.is_some_and(|own| own != shown)
    }

    fn show_answer(
        &mut self,
        question: &Question,
        asked: AskedMoment<'_>,
    ) -> Result<(), UnknownSubject> {
        let answer = why(asked.moment, question)?;
        let search = asked
            .run
            .and_then(|run| ForecastSearch::new(&answer, run, asked.id.position, asked.is_newest));
        self.search = search.map(|own| Rc::new(RefCell::new(own)));
        let mut nodes = asked.moment.frame.nodes.iter().map(|node| node.node);
        self.client = match question {
            Question::Request(id) => {
                nodes.find(|node| latest_request(asked.moment, Some(*node)) == Some(*id))
            }
            _ => None,
        };
        self.answer = Some(Rc::new(answer));
        self.list = None;
        Ok(())
    }
}
