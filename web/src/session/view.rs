//! The view of a session that the page draws: immutable, and cheap to clone.

use std::borrow::Cow;
use std::collections::VecDeque;
use std::rc::Rc;

use glassraft_base::{Micros, NodeId};
use glassraft_console::{ConsoleEntry, EntryId};
use glassraft_explanation::narration::{Sentence, Situation};
use glassraft_lessons::questions::WhatIf;
use glassraft_lessons::scene::Picture;
use glassraft_run::check::Explanation;
use glassraft_run::{
    Branch, BranchId, ChainEnd, ClusterReport, EventClass, EventField, Frame, NodeState, RaftStep,
    StepBy, StepKind,
};
use glassraft_share::RunStart;
use glassraft_world::promises::Promise;
use glassraft_world::{EventId, Setup};

use crate::browser;
use crate::model::{
    ClassReport, Day, Draft, Exercise, Forecast, FuturesCommand, Inspection, Notice, PageView,
    PictureChoice, Progress, Prompt, Question, Quiz, Screen, SearchRequest, Speed, Tab, TableDraft,
    TableTopic, Theme, Undoable, reads_like_question,
};
use crate::texts::Voice;

use super::captions::Caption;
use super::class::ClassState;
use super::comparison::BranchFindings;
use super::exam::ExamState;
use super::insight::Insight;
use super::lecture::LectureState;
use super::open_trace::OpenTrace;
use super::replies::ClientReply;
use super::scene_view::SceneView;
use super::task_progress::TaskView;
use super::timeline::TimelineWindow;
use super::wait::WaitStatus;

/// Everything that the page shows.
#[derive(Clone)]
pub(crate) struct View {
    /// How much of the page is shown.
    pub(crate) page: PageView,
    /// The view in which the run is drawn.
    pub(crate) picture: Picture,
    /// Who wants to see which view.
    pub(crate) picture_choice: PictureChoice,
    pub(crate) screen: Screen,
    /// Where closing that screen leads.
    pub(super) came_from: Screen,
    pub(crate) lecture: LectureState,
    pub(crate) class: ClassState,
    pub(crate) exam: ExamState,
    /// The trace of a lab that was opened last.
    pub(crate) trace: Option<OpenTrace>,
    /// The words with which the search is open, or what an address has asked it to do.
    pub(crate) search: Option<SearchRequest>,
    /// The chosen tool, while the drawer is open.
    pub(crate) drawer: Option<Tab>,
    /// Whether routine messages are drawn, too.
    pub(crate) shows_all: bool,
    /// Whether the user steps through a write, so that the arrow keys do not return to a lesson.
    pub(crate) steps_through: bool,
    /// What the user has chosen to see of a test of programs.
    pub(crate) inspection: Option<Inspection>,
    /// Whether the run before the last clean start is kept.
    pub(crate) has_former: bool,
    /// The number of the run that the last clean start began.
    pub(crate) fresh_run: Option<u64>,
    /// The number of nodes and the seed of the run.
    pub(crate) start: RunStart,
    pub(crate) setup: Rc<Setup>,
    /// The number of runs that this page showed before.
    pub(crate) runs: u64,
    pub(crate) playing: bool,
    pub(crate) speed: Speed,
    /// The kind of event that a step goes to.
    pub(crate) step_kind: StepKind,
    /// Whether the newest moment is shown.
    pub(crate) live: bool,
    /// Whether work goes on in the background.
    pub(crate) busy: bool,
    /// The shown time.
    pub(crate) now: Micros,
    /// The newest time.
    pub(crate) end: Micros,
    /// The start of the timeline's window.
    pub(crate) window_start: Micros,
    /// The state of the cluster at the shown time.
    pub(crate) frame: Frame,
    /// Recent replies to clients, oldest first.
    pub(crate) replies: Rc<VecDeque<ClientReply>>,
    /// The entries of the console, oldest first.
    pub(crate) entries: Rc<Vec<Rc<ConsoleEntry>>>,
    /// The command that waits for a typed line.
    pub(crate) input_reader: Option<EntryId>,
    /// The files of the console with their sizes in bytes.
    pub(crate) files: Rc<Vec<(String, usize)>>,
    pub(crate) notice: Option<Rc<Notice>>,
    pub(crate) voice: Voice,
    pub(crate) theme: Theme,
    /// The tag of the language of all texts.
    pub(crate) language: &'static str,
    /// Whether the user prefers steps to continuous motion.
    pub(crate) reduced_motion: bool,
    /// What the student has done in this browser.
    pub(crate) progress: Rc<Progress>,
    pub(crate) today: Day,
    /// The quiz that is under way, or the result of the last one.
    pub(crate) quiz: Option<Rc<Quiz>>,
    pub(crate) throttled: Rc<ThrottledView>,
}

/// The parts that are updated only a few times a second, and after each command. Users could not
/// read faster changes, and drawing these parts is expensive.
#[derive(Clone)]
pub(crate) struct ThrottledView {
    pub(crate) frame: Frame,
    pub(crate) now: Micros,
    /// What is most worth knowing about the cluster.
    pub(crate) situation: Rc<Situation>,
    /// The step of the present stop, or else the latest one in which a node of the raft crate changed or decided something.
    pub(crate) step: Option<Rc<RaftStep>>,
    /// The sentence above the view.
    pub(crate) caption: Option<Rc<Caption>>,
    /// The sentence for screen readers.
    pub(crate) announcement: Option<Rc<Caption>>,
    pub(crate) timeline: Rc<TimelineWindow>,
    /// The number of events in the active branch, shown or not.
    pub(crate) recorded: u64,
    /// The number of the oldest events that are no longer recorded.
    pub(crate) dropped: u64,
    /// The number of user actions in the active branch.
    pub(crate) actions: usize,
    /// How many of the first actions are the page's own.
    pub(crate) prepared: usize,
    /// The questions that fit the shown moment, the most obvious first.
    pub(crate) questions: Vec<WhatIf>,
    /// The question whose later acts lie ahead.
    pub(crate) running_question: Option<WhatIf>,
    /// What is offered about the futures of the shown moment, and their count once the user has asked.
    pub(crate) futures: Vec<FuturesCommand>,
    pub(crate) forecast: Option<Rc<Forecast>>,
    pub(crate) undoable: Option<Undoable>,
    pub(crate) redoable: Option<Undoable>,
    /// The promises, each with its first violation.
    pub(crate) promises: Vec<(Promise, Option<Violation>)>,
    /// The promises whose checks have reached a limit in this run.
    pub(crate) undecided: Vec<Promise>,
    /// Why a student's program has broken a promise, before or after the shown moment.
    pub(crate) explanation: Option<Rc<Explanation>>,
    /// What explains the shown moment.
    pub(crate) insight: Rc<Insight>,
    /// The client operations that were judged up to the shown moment.
    pub(crate) judged: JudgedOperations,
    /// Whether some events left the record before they were checked.
    pub(crate) unchecked: bool,
    pub(crate) branches: Rc<Vec<Branch>>,
    /// The active branch.
    pub(crate) branch: BranchId,
    pub(crate) wait_status: WaitStatus,
    pub(crate) findings: Rc<BranchFindings>,
    /// The scene that is open.
    pub(crate) scene: Option<SceneView>,
    /// The task that is open.
    pub(crate) task: Option<Rc<TaskView>>,
    /// The cluster of the process that the page follows.
    pub(crate) cluster: Option<FollowedCluster>,
}

/// The cluster of a process, as the page follows it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct FollowedCluster {
    /// Whether the user may act on it.
    pub(crate) may_act: bool,
    /// The number of events up to which the page is known to have the same run.
    pub(crate) confirmed: u64,
    /// Whether the page still repeats what happened before it was opened.
    pub(crate) is_behind: bool,
    /// What the members report, if the cluster is a real one.
    pub(crate) report: Option<Rc<ClusterReport>>,
}

impl ThrottledView {
    /// Whether all nodes are paused or down.
    pub(crate) fn stands_still(&self) -> bool {
        let mut nodes = self.frame.nodes.iter();
        nodes.all(|node| !matches!(node.state, NodeState::Up(_)))
    }
}

impl View {
    /// The number of nodes at the shown moment.
    pub(crate) fn nodes(&self) -> u8 {
        u8::try_from(self.frame.nodes.len()).unwrap_or(u8::MAX)
    }

    /// What a step goes to. In the Logs view, whatever a node decides is a change.
    pub(crate) fn step_by(&self) -> StepBy {
        match (self.picture, self.step_kind) {
            (Picture::Logs, StepKind::Change) => StepBy::Raft,
            (_, kind) => kind.into(),
        }
    }

    /// Adds the view of the run and that of the page to a fragment without them.
    pub(crate) fn address_of(&self, fragment: &str, page: PageView) -> String {
        page.add_to(
            &self
                .picture_choice
                .add_to(fragment, self.setup.system_kind()),
        )
    }

    /// Shows the whole page again, but not in a frame of another page.
    pub(crate) fn leave_presentation(&mut self) {
        if self.page == PageView::Presenting {
            self.page = PageView::Full;
        }
    }

    /// The table of logs, while its editor covers the run.
    pub(crate) fn edited_table(&self) -> Option<Rc<TableDraft>> {
        self.exam
            .table()
            .filter(|_| self.screen == Screen::Table)
            .cloned()
    }

    /// The table that a lesson asks about at its present step, and the topic if the answer is known by now.
    pub(crate) fn voted_table(&self) -> Option<(Rc<TableDraft>, Option<TableTopic>)> {
        let draft = self
            .exam
            .table()
            .filter(|_| self.screen == Screen::TableVote)?;
        // The run must not show through while the lesson is still being prepared.
        let scene = self.throttled.scene.as_ref();
        let pause = scene.map(|scene| scene.pauses[scene.current]);
        let topic = *draft.voted.get(pause.map_or(0, |pause| pause.step))?;
        Some((
            Rc::clone(draft),
            pause.is_some_and(|pause| pause.answered).then_some(topic),
        ))
    }

    /// The practice question, unless a lesson has its place.
    pub(crate) fn open_exercise(&self) -> Option<Rc<Exercise>> {
        self.exercise()
            .filter(|_| !self.screen.is_lesson())
            .cloned()
    }

    /// The practice question that is drawn in place of the run: on its own, or at the first pause of its lesson.
    pub(crate) fn posed_question(&self) -> Option<Rc<glassraft_practice::Question>> {
        let exercise = self.exercise()?;
        let scene = self.throttled.scene.as_ref();
        let is_posed =
            exercise.lesson.is_none() || scene.is_none_or(|it| it.current == 0 && !it.left);
        is_posed.then(|| Rc::clone(&exercise.question))
    }

    /// The key and the value that the user is typing.
    pub(crate) fn draft(&self) -> Option<&Draft> {
        match self.lecture.prompt()?.as_ref() {
            Prompt::Write(draft) => Some(draft),
            Prompt::WhatIf | Prompt::Hand(_) => None,
        }
    }

    /// Whether all of "What happens if …" is open.
    pub(crate) fn lists_questions(&self) -> bool {
        self.lecture
            .prompt()
            .is_some_and(|open| **open == Prompt::WhatIf)
    }

    /// The latest line of the console, if it reads like a question.
    pub(crate) fn typed_question(&self) -> Option<&str> {
        let entry = self.entries.last()?;
        reads_like_question(entry).then_some(&entry.line)
    }

    /// Whether nothing was done since a clean start.
    pub(crate) fn is_fresh(&self) -> bool {
        let run = &self.throttled;
        self.fresh_run == Some(self.runs) && run.actions == run.prepared && run.branches.len() == 1
    }

    /// The question that a quiz asks.
    pub(crate) fn question(&self) -> Option<Question> {
        self.quiz.as_ref()?.question()
    }

    /// How far that question has come.
    pub(crate) fn question_state(&self) -> Option<QuestionState> {
        let (question, scene) = (self.question()?, self.throttled.scene.as_ref()?);
        let pause = scene.pauses[scene.current];
        Some(if scene.left || pause.step != question.step {
            QuestionState::Left
        } else if !scene.arrived {
            QuestionState::Playing
        } else if pause.answered {
            QuestionState::Answered
        } else if scene.guesses.contains_key(&question.step) {
            QuestionState::Guessed
        } else {
            QuestionState::Open
        })
    }

    /// Ends the quiz, and keeps its result if it has one.
    pub(super) fn end_quiz(&mut self) {
        self.quiz.take_if(|quiz| quiz.answers.is_empty());
        if let Some(quiz) = &mut self.quiz {
            Rc::make_mut(quiz).present = None;
        }
    }

    /// Whether phones vote on what the projector shows.
    pub(crate) fn has_class(&self) -> bool {
        self.presented_class().is_some_and(|class| class.phones > 0)
    }

    /// The class that is open, while the page is presented.
    pub(crate) fn presented_class(&self) -> Option<Rc<ClassReport>> {
        let opened = self.class.opened();
        opened
            .filter(|_| self.page == PageView::Presenting)
            .cloned()
    }

    /// Whether light letters stand on a dark ground.
    pub(crate) fn is_dark(&self) -> bool {
        match self.theme {
            Theme::Auto => browser::prefers_dark(),
            theme => theme == Theme::Dark,
        }
    }

    /// What the members of a real cluster report. `None` if the cluster is simulated.
    pub(crate) fn report(&self) -> Option<&Rc<ClusterReport>> {
        self.throttled.cluster.as_ref()?.report.as_ref()
    }
}

/// How far the question of a quiz has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum QuestionState {
    /// The run plays to the question, or to its answer.
    Playing,
    Open,
    /// An answer is chosen, and the run has not shown the right one.
    Guessed,
    Answered,
    /// The student has acted, or moved to another moment.
    Left,
}

/// Client operations that are linearizable, unless the promise is broken.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct JudgedOperations {
    pub(crate) count: u64,
    /// Reads whose clients have allowed an old value.
    pub(crate) may_be_old: u64,
    /// Whether the search for their order was too long.
    pub(crate) is_undecided: bool,
}

/// The violation of a promise.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Violation {
    /// The first event that violates it.
    pub(crate) at: EventId,
    pub(crate) time: Micros,
    pub(crate) evidence: String,
}

/// An event in a list.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct EventRow {
    pub(crate) id: EventId,
    pub(crate) at: Micros,
    pub(crate) node: NodeId,
    pub(crate) class: EventClass,
    /// The event in the words of the trace.
    pub(crate) trace_text: String,
    pub(crate) sentence: Sentence,
    /// The type that a student's program has given the message of the event.
    pub(crate) own_type: Option<Cow<'static, str>>,
    /// The promise that it violates first.
    pub(crate) violated: Option<Promise>,
}

/// The size of the event list, and the shown event in it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct EventListing {
    pub(crate) total: usize,
    /// The index of the last event at or before the shown moment.
    pub(crate) shown_index: Option<usize>,
    /// The types of the messages of the run.
    pub(crate) types: Vec<Cow<'static, str>>,
}

/// Everything about an event.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct EventDetail {
    pub(crate) row: EventRow,
    pub(crate) kind: &'static str,
    pub(crate) fields: Vec<EventField>,
    pub(crate) causes: Option<CauseChain>,
    /// The events that it caused directly.
    pub(crate) effects: Vec<EventRow>,
    pub(crate) has_more_effects: bool,
}

/// Why an event happened.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct CauseChain {
    /// From the event back to its first cause.
    pub(crate) chain: Vec<EventRow>,
    /// Where the chain ends.
    pub(crate) end: ChainEnd,
}
