//! The view of a session that the app draws: immutable, and cheap to clone. It is published only when something has happened.

use std::borrow::Cow;
use std::collections::VecDeque;
use std::rc::Rc;

use glassraft_base::{Micros, NodeId};
use glassraft_console::{ConsoleEntry, EntryId};
use glassraft_experiments::Experiment;
use glassraft_explanation::knowledge::Knowledge;
use glassraft_explanation::narration::{Caption, Situation};
use glassraft_explanation::outcome::Standing;
use glassraft_lessons::lesson::{Invitation, StudentAction, ViewKind};
use glassraft_lessons::questions::WhatIf;
use glassraft_run::check::Explanation;
use glassraft_run::{
    Branch, BranchId, ChainEnd, ClusterReport, EventClass, EventField, Frame, NodeState, Overview,
    RaftStep, StepBy, StepKind,
};
use glassraft_share::Start;
use glassraft_world::promises::Promise;
use glassraft_world::{EventId, Setup, SystemKind};

use crate::browser;
use crate::model::{
    Day, Draft, Exercise, Forecast, FuturesCommand, Inspection, Notice, PageView, Progress, Prompt,
    Quiz, QuizQuestion, Screen, SearchRequest, Speed, Tab, TableDraft, TableTopic, Theme, Undoable,
    ViewChoice, reads_like_question,
};
use crate::texts::{Phrase, Voice};

use super::cluster::captions::latest_sentence::TimedCaption;
use super::cluster::captions::stop_and_story::Insight;
use super::cluster::client_form::FormState;
use super::cluster::replies::ClientReply;
use super::cluster::time::branch_comparison::BranchFindings;
use super::cluster::time::timeline::TimelineWindow;
use super::cluster::time::wait::WaitStatus;
use super::cluster::undo_stack::Ending;
use super::cluster::why_state::WhyState;
use super::learn::lab_trace::OpenTrace;
use super::learn::lesson_view::LessonView;
use super::learn::task_progress::TaskView;

/// Everything that the app shows.
#[derive(Clone)]
pub struct View {
    /// How much of the app is shown.
    pub page: PageView,
    /// The view in which the run is drawn.
    pub picture: ViewKind,
    /// The views that the user and the lesson have chosen.
    pub view_choice: ViewChoice,
    pub screen: Screen,
    /// The screen to which closing the current one leads.
    pub(super) came_from: Screen,
    /// What is asked in place of the sentence above the view.
    pub prompt: Option<Rc<Prompt>>,
    /// The client's form.
    pub form: Rc<FormState>,
    /// What a lecture means for the run.
    pub projection: Projection,
    /// The table of logs that the screen edits or asks about.
    pub(super) table: Option<Rc<TableDraft>>,
    pub why: WhyState,
    /// The trace of a lab that was opened last.
    pub trace: Option<OpenTrace>,
    /// The words with which the search is open, or what an address has asked it to do.
    pub search: Option<SearchRequest>,
    /// The chosen tool, while the drawer is open.
    pub drawer: Option<Tab>,
    /// Whether routine messages are drawn, too.
    pub shows_all: bool,
    /// Whether the user steps through a write, so that the arrow keys do not return to a lesson.
    pub steps_through: bool,
    /// What the user has chosen to see of a test of programs.
    pub inspection: Option<Inspection>,
    /// Whether *Previous run* leads anywhere.
    pub has_former: bool,
    /// The number of the run that the last clean start began.
    pub fresh_run: Option<u64>,
    /// The number of nodes and the seed of the run.
    pub start: Start,
    pub setup: Rc<Setup>,
    /// The number of runs that the app showed before.
    pub runs: u64,
    /// What identifies the run for as long as it is kept, also while the user is elsewhere.
    pub run_key: u64,
    pub playing: bool,
    /// Whether playing has stopped by itself at an outcome, so that the next action lets it go on.
    pub is_held: bool,
    pub speed: Speed,
    /// The kind of event that a step goes to; `None` if the steps go by phases.
    pub step_kind: Option<StepKind>,
    /// Whether the newest moment is shown.
    pub live: bool,
    /// Whether work goes on in the background.
    pub busy: bool,
    /// How far a long run has been replayed, while there is nothing else to show of it.
    pub replay: Option<ReplayStatus>,
    /// The time at which this view was made. The [`Clock`](super::Clock) has the present one.
    pub now: Micros,
    /// The state of the cluster at that time.
    pub frame: Frame,
    /// Recent replies to clients, oldest first.
    pub replies: Rc<VecDeque<ClientReply>>,
    /// The entries of the console, oldest first.
    pub entries: Rc<Vec<Rc<ConsoleEntry>>>,
    /// The command that waits for a typed line.
    pub input_reader: Option<EntryId>,
    /// The files of the console with their sizes in bytes.
    pub files: Rc<Vec<(String, usize)>>,
    pub notice: Option<Rc<Notice>>,
    pub voice: Voice,
    pub theme: Theme,
    /// The tag of the language of all texts.
    pub language: &'static str,
    /// Whether the user prefers steps to continuous motion.
    pub reduced_motion: bool,
    /// What the student has done in this browser.
    pub progress: Rc<Progress>,
    pub today: Day,
    /// The quiz that is under way, or the result of the last one.
    pub quiz: Option<Rc<Quiz>>,
    pub throttled: Rc<ThrottledView>,
}

/// The parts that are updated only a few times a second, and after each command. Users could not
/// read faster changes, and drawing these parts is expensive.
#[derive(Clone)]
pub struct ThrottledView {
    pub frame: Frame,
    pub now: Micros,
    /// What is most worth knowing about the cluster.
    pub situation: Rc<Situation>,
    /// The step of the present stop, or else the latest one in which a node of the raft crate changed or decided something.
    pub step: Option<Rc<RaftStep>>,
    /// The narrator's latest sentence.
    pub caption: Option<Rc<TimedCaption>>,
    pub timeline: Rc<TimelineWindow>,
    /// The number of events in the active branch, shown or not.
    pub recorded: u64,
    /// The number of the oldest events that are no longer recorded.
    pub dropped: u64,
    /// The number of user actions in the active branch.
    pub actions: usize,
    /// How many of the first actions are the app's own.
    pub prepared: usize,
    /// The questions that fit the shown moment, the most obvious first.
    pub questions: Vec<WhatIf>,
    /// The “What happens if …” question whose script still has actions to perform.
    pub running_question: Option<WhatIf>,
    /// The “What happens if …” question whose script has performed all its actions, unless the user has acted since.
    pub answered_question: Option<WhatIf>,
    /// What is offered about the futures of the shown moment, and their count once the user has asked.
    pub futures: Vec<FuturesCommand>,
    pub forecast: Option<Rc<Forecast>>,
    pub undoable: Option<Undoable>,
    pub redoable: Option<Undoable>,
    /// The action that the user has undone and replaced with another, together with its outcome, so that the two can be compared.
    pub other_ending: Option<Ending>,
    /// The promises, each with its first violation.
    pub promises: Vec<(Promise, Option<Violation>)>,
    /// The promises whose checks have reached a limit in this run.
    pub undecided: Vec<Promise>,
    /// Why a student's program has broken a promise, before or after the shown moment.
    pub explanation: Option<Rc<Explanation>>,
    /// What one node knows, if nothing else is to be shown.
    pub knowledge: Option<Rc<Knowledge>>,
    /// The caption of the view that shows only one node's knowledge.
    pub perception: Option<Phrase>,
    /// What explains the shown moment.
    pub insight: Rc<Insight>,
    /// Where things stand at the shown moment, unless that would give something away or cannot be told.
    pub standing: Option<Rc<Standing>>,
    /// The client operations that were judged up to the shown moment.
    pub judged: JudgedOperations,
    /// Whether some events left the record before they were checked.
    pub unchecked: bool,
    pub branches: Rc<Vec<Branch>>,
    /// The active branch.
    pub branch: BranchId,
    pub wait_status: WaitStatus,
    /// Whether the user has acted, and the run has not moved since.
    pub has_just_acted: bool,
    pub findings: Rc<BranchFindings>,
    /// The lesson that is open.
    pub lesson: Option<LessonView>,
    /// The task that is open.
    pub task: Option<Rc<TaskView>>,
    /// The cluster of the process that the app follows.
    pub cluster: Option<FollowedCluster>,
}

/// What a lecture means for the run. The lecture itself is the store's.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Projection {
    pub(super) shows_slide: bool,
    pub(super) asks_without_picture: bool,
    pub(super) is_improvising: bool,
    /// Whether the present part of the lecture is a question of the lecturer's own.
    pub is_own_vote: bool,
}

/// The progress of a replay that the user has to wait for.
#[derive(Clone, Debug, PartialEq)]
pub struct ReplayStatus {
    /// The time that the replay has reached, and the time at which it ends.
    pub at: Micros,
    pub end: Micros,
    /// The present state of the live cluster whose run is replayed.
    pub overview: Option<Rc<Overview>>,
}

/// The cluster of a process, as the app follows it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FollowedCluster {
    /// Whether the user may act on the cluster.
    pub may_act: bool,
    /// The number of events up to which the app is known to have the same run.
    pub confirmed: u64,
    /// Whether the app still repeats what happened before it was opened.
    pub is_behind: bool,
    /// What the members report, if the cluster is a real one.
    pub report: Option<Rc<ClusterReport>>,
}

impl ThrottledView {
    /// Whether all nodes are paused or down.
    pub fn stands_still(&self) -> bool {
        let mut nodes = self.frame.nodes.iter();
        nodes.all(|node| !matches!(node.state, NodeState::Up(_)))
    }
}

impl View {
    /// The number of nodes at the shown moment, including removed ones.
    pub fn nodes(&self) -> u8 {
        u8::try_from(self.frame.nodes.len()).unwrap_or(u8::MAX)
    }

    /// The nodes that have not been removed from the cluster.
    pub fn members(&self) -> impl Iterator<Item = NodeId> {
        let nodes = self.frame.nodes.iter();
        nodes
            .filter(|node| node.state != NodeState::Removed)
            .map(|node| node.node)
    }

    /// The number of [`Self::members`], which a new run like this one starts with.
    pub fn cluster_size(&self) -> u8 {
        u8::try_from(self.members().count().max(1)).unwrap_or(u8::MAX)
    }

    /// What a small step goes to. In the Logs view, whatever a node decides is a change.
    pub fn step_by(&self) -> StepBy {
        match (self.picture, self.step_kind.unwrap_or(StepKind::Change)) {
            (ViewKind::Logs, StepKind::Change) => StepBy::Raft,
            (_, kind) => kind.into(),
        }
    }

    /// Adds the view of the run and the `PageView` to a fragment without them.
    pub(crate) fn address_of(&self, fragment: &str, page: PageView) -> String {
        page.add_to(&self.view_choice.add_to(fragment, self.setup.system))
    }

    /// Shows the whole app again, but not in a frame of another page.
    pub(crate) fn leave_presentation(&mut self) {
        if self.page == PageView::Presenting {
            self.page = PageView::Full;
        }
    }

    /// The table of logs, while its editor covers the run.
    pub fn edited_table(&self) -> Option<Rc<TableDraft>> {
        if self.screen != Screen::Table {
            return None;
        }
        self.table.clone()
    }

    /// The table that a lesson asks about at its present step, and the topic if the answer is known by now.
    pub fn voted_table(&self) -> Option<(Rc<TableDraft>, Option<TableTopic>)> {
        if self.screen != Screen::TableVote {
            return None;
        }
        let draft = self.table.as_ref()?;
        // The run must not show through while the lesson is still being prepared.
        let lesson = self.throttled.lesson.as_ref();
        let pause = lesson.map(|lesson| lesson.pauses[lesson.current]);
        let topic = *draft.voted.get(pause.map_or(0, |pause| pause.step))?;
        Some((
            Rc::clone(draft),
            pause.is_some_and(|pause| pause.answered).then_some(topic),
        ))
    }

    /// The practice question, unless a lesson has its place.
    pub fn open_exercise(&self) -> Option<Rc<Exercise>> {
        if self.screen.shows_run() {
            return None;
        }
        self.exercise().cloned()
    }

    /// The practice question that is drawn in place of the run: on its own, or at the first pause of its lesson.
    pub fn posed_question(&self) -> Option<Rc<glassraft_practice::Question>> {
        let exercise = self.exercise()?;
        let lesson = self.throttled.lesson.as_ref();
        let is_posed =
            exercise.lesson.is_none() || lesson.is_none_or(|it| it.current == 0 && !it.left);
        is_posed.then(|| Rc::clone(&exercise.question))
    }

    /// Whether the client's form has been opened.
    pub fn asks_for_request(&self) -> bool {
        self.prompt
            .as_ref()
            .is_some_and(|prompt| **prompt == Prompt::Request)
    }

    /// The last typed write with its error, if it has failed by the shown moment.
    pub fn failed_write(&self) -> Option<(&Draft, &str)> {
        let sent = self.form.sent.as_ref()?;
        let error = if self.setup.system == SystemKind::Maelstrom {
            // Frames do not follow the requests to a student's program, but its run has no other branches either.
            let mut entries = self.entries.iter();
            let own = entries.find(|entry| Some(entry.id) > sent.after_line)?;
            if own.exit? == 0 {
                return None;
            }
            &own.output.last()?.text
        } else {
            &sent.request(&self.frame)?.failure.as_ref()?.text
        };
        Some((&sent.draft, error))
    }

    /// What the form holds. The text of a write that has failed comes back.
    pub fn draft(&self) -> &Draft {
        self.failed_write()
            .map_or(&self.form.draft, |(draft, _)| draft)
    }

    /// Whether all of "What happens if …" is open.
    pub fn lists_questions(&self) -> bool {
        self.prompt
            .as_ref()
            .is_some_and(|open| **open == Prompt::WhatIf)
    }

    /// The latest line of the console, if it reads like a question.
    pub fn typed_question(&self) -> Option<&str> {
        let entry = self.entries.last()?;
        reads_like_question(entry).then_some(&entry.line)
    }

    /// Whether *Next* moves on through what the user has begun in a lesson, instead of returning to the lesson. On a projector it does
    /// so only until an outcome is shown, even a provisional one, because a remote has no other key and some elections never end.
    pub fn steps_on_beside_lesson(&self) -> bool {
        if self.page != PageView::Presenting {
            return self.steps_through;
        }
        self.throttled.insight.awaits_outcome || self.throttled.running_question.is_some()
    }

    /// Whether *Back* moves through what the user has begun in a lesson, instead of returning to the lesson.
    pub fn steps_back_beside_lesson(&self) -> bool {
        self.steps_through || self.page == PageView::Presenting && self.can_skip()
    }

    /// Whether stories end with an outcome in this system.
    pub fn has_outcomes(&self) -> bool {
        self.setup.system != SystemKind::Maelstrom
    }

    /// Whether there is an outcome to skip to.
    pub fn can_skip(&self) -> bool {
        self.throttled.insight.awaits_outcome
            || self.outcome().is_some_and(|outcome| {
                outcome.is_provisional() || self.throttled.running_question.is_some()
            })
    }

    /// Whether the run is paused at the outcome of a story, which is its last step.
    pub fn is_at_end_of_story(&self) -> bool {
        !self.playing && self.outcome().is_some() && !self.can_skip()
    }

    /// Whether the user has acted in a paused run, in which nothing follows by itself.
    pub fn has_acted_in_pause(&self) -> bool {
        !self.playing && self.throttled.has_just_acted
    }

    /// What a learner who reads a lesson alone may now do in the picture, instead of pressing *Next*.
    pub fn invitation(&self) -> Option<Invitation> {
        let lesson = self.throttled.lesson.as_ref()?;
        let reads_alone =
            self.page == PageView::Full && self.question().is_none() && self.seen_by().is_none();
        if reads_alone && lesson.arrived && !lesson.left {
            lesson.invitation
        } else {
            None
        }
    }

    /// The invitation that a click on a node accepts. A power failure concerns every node.
    pub fn invitation_at(&self, node: NodeId) -> Option<Invitation> {
        self.invitation()
            .filter(|it| it.node == node || it.student_action == StudentAction::PowerFailure)
    }

    /// Whether the user has neither acted nor moved through the run, so that the app still introduces it.
    pub fn is_untouched(&self) -> bool {
        let run = &self.throttled;
        let is_as_prepared = run.actions == run.prepared && run.branches.len() == 1;
        is_as_prepared && self.live && !run.insight.has_stepped && self.frame.loaded_at().is_none()
    }

    /// Whether nothing was done since a clean start.
    pub fn is_fresh(&self) -> bool {
        let run = &self.throttled;
        self.fresh_run == Some(self.runs) && run.actions == run.prepared && run.branches.len() == 1
    }

    /// The question that a quiz asks.
    pub fn question(&self) -> Option<QuizQuestion> {
        self.quiz.as_ref()?.question()
    }

    /// How far the question of the quiz has come.
    pub fn question_state(&self) -> Option<QuestionState> {
        let question = self.question()?;
        let lesson = self.throttled.lesson.as_ref()?;
        let pause = lesson.pauses[lesson.current];
        Some(if lesson.left || pause.step != question.step {
            QuestionState::Left
        } else if !lesson.arrived {
            QuestionState::Playing
        } else if pause.answered {
            QuestionState::Answered
        } else if lesson.guesses.contains_key(&question.step) {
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

    /// Whether a lecture is open, but something else is shown.
    pub fn is_improvising(&self) -> bool {
        self.projection.is_improvising
    }

    /// Whether a slide of a lecture or the takeaway of a lesson covers the run.
    pub fn shows_slide(&self) -> bool {
        self.projection.shows_slide
    }

    /// Whether the lecturer asks a question that has nothing to do with the run.
    pub fn asks_without_picture(&self) -> bool {
        self.projection.asks_without_picture
    }

    /// The experiment whose chart the lesson shows in place of its run. Until playback reaches the chart's pause, the run is shown.
    pub fn lesson_chart(&self) -> Option<Rc<Experiment>> {
        let lesson = self.throttled.lesson.as_ref().filter(|it| !it.left)?;
        let is_there = self.throttled.frame.events == lesson.pauses[lesson.current].position.events;
        if !is_there {
            return None;
        }
        lesson.charts[lesson.current].clone()
    }

    pub(super) fn form_mut(&mut self) -> &mut FormState {
        Rc::make_mut(&mut self.form)
    }

    /// Whether light letters stand on a dark ground.
    pub fn is_dark(&self) -> bool {
        match self.theme {
            Theme::Auto => browser::prefers_dark(),
            theme => theme == Theme::Dark,
        }
    }

    /// What the members of a real cluster report. `None` if the cluster is simulated.
    pub fn report(&self) -> Option<&Rc<ClusterReport>> {
        self.throttled.cluster.as_ref()?.report.as_ref()
    }
}

/// How far the question of a quiz has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum QuestionState {
    /// The run plays to the question, or to its answer.
    Playing,
    Open,
    /// An answer is chosen, and the run has not shown the right one.
    Guessed,
    Answered,
    /// The student has acted, or moved to another moment.
    Left,
}

/// The client operations that have been checked for linearizability.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct JudgedOperations {
    pub count: u64,
    /// Reads whose clients have allowed an old value.
    pub may_be_old: u64,
    /// Whether the search for an order of the operations was too long.
    pub is_undecided: bool,
}

/// The violation of a promise.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violation {
    /// The first event that violates the promise.
    pub at: EventId,
    pub time: Micros,
    pub evidence: String,
    /// The earlier faults that the guarantees do not cover.
    pub outside_faults: Vec<glassraft_world::OutsideFault>,
}

/// An event in a list.
#[derive(Clone, Debug, PartialEq)]
pub struct EventRow {
    pub id: EventId,
    pub at: Micros,
    pub node: NodeId,
    pub class: EventClass,
    /// The event in the words of the trace.
    pub trace_text: String,
    pub sentence: Caption,
    /// The type that a student's program has given the message of the event.
    pub own_type: Option<Cow<'static, str>>,
    /// The promise that this event is the first to violate.
    pub violated: Option<Promise>,
}

/// Everything about an event.
#[derive(Clone, Debug, PartialEq)]
pub struct EventDetail {
    pub row: EventRow,
    pub kind: &'static str,
    pub fields: Vec<EventField>,
    pub causes: Option<CauseChain>,
    /// The direct effects of this event.
    pub effects: Vec<EventRow>,
    pub has_more_effects: bool,
}

/// Why an event happened.
#[derive(Clone, Debug, PartialEq)]
pub struct CauseChain {
    /// The events from this one back to its first cause.
    pub chain: Vec<EventRow>,
    /// Where the chain ends.
    pub end: ChainEnd,
}
