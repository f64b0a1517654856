//! What the app's actions do at the shown moment. `web/texts/en/search_actions.ftl` has their names and titles.

use std::rc::Rc;

use glassraft_base::{NodeId, Role};
use glassraft_lessons::lesson::ViewKind;
use glassraft_lessons::questions::{Arrangement, MembershipChange, WhatIf, newcomer};
use glassraft_run::{NodeState, systems};
use glassraft_world::SystemKind;

use crate::browser;
use crate::model::Unavailable::{
    self, Full, InTask, Needless, NoLeader, NoOutsider, NotHere, OtherSystem, Outside, Unfit,
    Unknown,
};
use crate::model::{Destination, PageDialog, PageView, Prompt, Shareable, Tab, Theme, pictures_of};
use crate::session::{
    ChangeCommand, ExploreCommand, LearnCommand, PracticeCommand, SessionCommand, Store,
    TableCommand, View,
};
use crate::texts::Voice;
use crate::ui::cluster::actions::{
    cut_or_heal, is_cut, kill_leader, see_as_follower, step_through_write, write_value,
};
use crate::ui::cluster::views::is_mesh;
use crate::ui::cluster::what_happens_if::offers;
use crate::ui::exam::timing::FIRST_TIMING;
use crate::words::legend::Mark;

/// What opening a result comes to.
#[derive(Debug, PartialEq)]
pub(super) enum Effect {
    Send(SessionCommand),
    /// Send a command whose result cannot be presented, and therefore needs the full page.
    SendInFullPage(SessionCommand),
    /// A question that does not fit the present cluster.
    AskNewCluster(WhatIf),
    Dialog(PageDialog),
    PointAt(Mark),
    ChooseLanguage,
    NewTab(String),
}

pub(super) type Planned<T = Effect> = Result<T, Unavailable>;

/// An action that works on the present screen; `None` if it needs a run in sight.
pub(super) fn of_page(name: &str, view: &View) -> Option<Planned> {
    let screen = match name {
        "dark-theme" => return Some(Ok(Effect::Send(SessionCommand::SetTheme(Theme::Dark)))),
        "light-theme" => return Some(Ok(Effect::Send(SessionCommand::SetTheme(Theme::Light)))),
        "language" => return Some(Ok(Effect::ChooseLanguage)),
        _ if view.report().is_some() => return Some(Err(Outside)),
        "help" => return Some(Ok(Effect::Dialog(PageDialog::Help))),
        "sessions" if view.throttled.cluster.is_some() => return Some(Err(Outside)),
        "sessions" => return Some(Ok(Effect::Dialog(PageDialog::Sessions))),
        "share" | "present"
            if view.screen.name().is_none()
                || name == "share" && view.screen.shareable() != Shareable::Nothing =>
        {
            return Some(show_to_others(name, view));
        }
        "learn" => SessionCommand::Go(Destination::Learn),
        "start-course" => view
            .progress
            .next()
            .map_or(SessionCommand::Go(Destination::Learn), |item| {
                LearnCommand::Open(item).into()
            }),
        "exam" => SessionCommand::Go(Destination::Exam),
        "teach" => SessionCommand::Go(Destination::Teach),
        "table" => TableCommand::Open.into(),
        "changes" => ChangeCommand::ShowAll.into(),
        "timing" => TableCommand::Time(FIRST_TIMING.to_owned()).into(),
        "explore" => ExploreCommand::Show(Rc::default()).into(),
        "practice" => PracticeCommand::Next(None).into(),
        "trace" => SessionCommand::OpenFound(name.to_owned()),
        _ => return None,
    };
    Some(Ok(Effect::SendInFullPage(screen)))
}

/// *Share* and *Present*, where the header has them.
fn show_to_others(name: &str, view: &View) -> Planned {
    match name {
        "share" if view.screen.shareable() != Shareable::Nothing => {
            Ok(Effect::Dialog(PageDialog::Share))
        }
        "present" if view.screen.can_be_presented() => {
            Ok(Effect::Send(SessionCommand::ShowPage(PageView::Presenting)))
        }
        _ => Err(NotHere),
    }
}

/// An action about the run.
pub(super) fn of_run(name: &str, store: &Store) -> Planned {
    let view = store.view();
    let run = &view.throttled;
    let system = view.setup.system;
    let tool = |tab| Ok(Effect::SendInFullPage(SessionCommand::ShowTab(tab)));
    let picture = |wanted: ViewKind| {
        pictures_of(system)
            .find(|offered| *offered == wanted)
            .map(SessionCommand::ShowView)
            .ok_or(OtherSystem)
    };
    let speed = |steps| {
        Some(view.speed.shifted(steps))
            .filter(|shifted| *shifted != view.speed)
            .map(SessionCommand::SetSpeed)
            .ok_or(Needless)
    };
    let nothing_to_undo = if run.cluster.is_some() {
        Outside
    } else {
        Needless
    };
    let command = match name {
        "share" | "present" => return show_to_others(name, &view),
        "console" => return tool(Tab::Console),
        // A projector has the faults below the questions.
        "faults" if view.page == PageView::Presenting => {
            Ok(SessionCommand::Ask(Some(Prompt::WhatIf)))
        }
        "faults" => return tool(Tab::Lab),
        "details" => return tool(Tab::Tables),
        "events" | "time-travel" => return tool(Tab::Events),
        "watches" if system == SystemKind::Etcd => return tool(Tab::Tables),
        "watches" => Err(OtherSystem),
        "view-cluster" => picture(ViewKind::Cluster),
        "view-logs" => picture(ViewKind::Logs),
        "view-sequence" => picture(ViewKind::Sequence),
        "view-roles" => picture(ViewKind::Roles),
        "view-node" if view.seen_by().is_some() => Err(Needless),
        "view-node" => see_as_follower(&view).ok_or(OtherSystem),
        "explain-marks" => return Ok(Effect::Dialog(PageDialog::Tour)),
        "enlarge" if view.picture != ViewKind::Cluster => Err(NotHere),
        "enlarge" => Ok(SessionCommand::EnlargeCatalogs(true)),
        "library-story" => (system == SystemKind::Etcd)
            .then_some(SessionCommand::SetVoice(Voice::Library))
            .ok_or(OtherSystem),
        "step" => Ok(SessionCommand::Step),
        "step-back" => Ok(SessionCommand::StepBack),
        "play" => Ok(SessionCommand::TogglePlay),
        "outcome" => view
            .can_skip()
            .then_some(SessionCommand::SkipToOutcome)
            .ok_or(Needless),
        "faster" => speed(1),
        "slower" => speed(-1),
        "undo" => run
            .undoable
            .map(|_| SessionCommand::Undo)
            .ok_or(nothing_to_undo),
        "redo" => run
            .redoable
            .map(|_| SessionCommand::Redo)
            .ok_or(nothing_to_undo),
        _ => outside_tasks(on_cluster(name, store), &view),
    };
    command.map(Effect::Send)
}

/// Points at a mark or a control of the legend.
pub(super) fn point_at(id: &str, view: &View) -> Planned {
    let mark = Mark::from_id(id).ok_or(Unknown)?;
    view.report()
        .map_or(Ok(Effect::PointAt(mark)), |_| Err(Outside))
}

/// A question of the class.
pub(super) fn what_if(name: &str, view: &View) -> Planned {
    let question = WhatIf::ALL
        .iter()
        .find(|question| question.name() == name)
        .ok_or(Unknown)?;
    let ends_fault = matches!(
        question,
        WhatIf::Restart | WhatIf::Resume | WhatIf::Heal | WhatIf::UsualTiming
    );
    match outside_tasks(ask(*question, view), view) {
        Err(Unfit | OtherSystem) if !ends_fault && !browser::is_served_live() => {
            Ok(Effect::AskNewCluster(*question))
        }
        planned => planned.map(Effect::Send),
    }
}

fn outside_tasks(planned: Planned<SessionCommand>, view: &View) -> Planned<SessionCommand> {
    if view.throttled.task.is_some() && planned != Err(Unknown) {
        Err(InTask)
    } else {
        planned
    }
}

fn ask(question: WhatIf, view: &View) -> Planned<SessionCommand> {
    match view.setup.system {
        _ if view.report().is_some() => Err(Outside),
        _ if offers(view).contains(&question) => {
            Ok(SessionCommand::Arrange(Arrangement::Question(question)))
        }
        _ if question.is_portable() => Err(Unfit),
        _ if view.throttled.cluster.is_some() => Err(Outside),
        SystemKind::Etcd | SystemKind::Raft => Err(Unfit),
        _ => Err(OtherSystem),
    }
}

/// An action that changes or replaces the cluster.
fn on_cluster(name: &str, store: &Store) -> Planned<SessionCommand> {
    let view = store.view();
    let frame = &view.frame;
    let find = |is_wanted: fn(&NodeState) -> bool| {
        frame
            .nodes
            .iter()
            .find(|node| is_wanted(&node.state))
            .map(|node| node.node)
    };
    let line =
        |text: &'static str| move |node: NodeId| SessionCommand::RunLine(node, text.to_owned());
    match name {
        "add-node" => add_node(&view),
        "remove-node" => remove_node(&view),
        "crash-leader" => kill_leader(&view).ok_or(NoLeader),
        "crash-follower" => find(|state| *state == NodeState::Up(Role::Follower))
            .map(SessionCommand::ToggleNode)
            .ok_or(Unfit),
        "restart-nodes" => {
            let is_needed = view.throttled.questions.contains(&WhatIf::Restart);
            if !is_needed {
                return Err(Needless);
            }
            NodeId::new(1).map(line("restart all")).ok_or(Needless)
        }
        "pause-leader" => {
            let leader = frame.leader().ok_or(NoLeader)?;
            let pause = SessionCommand::RunLine(leader.node, format!("pause {}", leader.node));
            matches!(leader.state, NodeState::Up(_))
                .then_some(pause)
                .ok_or(Needless)
        }
        "resume-nodes" => find(|state| matches!(state, NodeState::Paused(_)))
            .map(line("resume all"))
            .ok_or(Needless),
        "partition" if is_cut(frame) => Err(Unfit),
        "partition" => cut_or_heal(&view).ok_or(Unfit),
        "heal" if !is_cut(frame) => Err(Needless),
        "heal" => cut_or_heal(&view).ok_or(Needless),
        "write" | "step-through" | "questions" if is_mesh(&view) => Err(OtherSystem),
        "write" => write_value(store).ok_or(Unfit),
        "step-through" => step_through_write(store).ok_or(Unfit),
        "questions" => Ok(SessionCommand::Ask(Some(Prompt::WhatIf))),
        _ => start_over(name, &view),
    }
}

fn start_over(name: &str, view: &View) -> Planned<SessionCommand> {
    let named = systems::all().find(|system| name.strip_prefix("system-") == Some(system.id()));
    match named {
        None if name != "new-run" => Err(Unknown),
        _ if view.throttled.cluster.is_some() => Err(Outside),
        // A page that is served by a process with a cluster of its own starts no other cluster, even from a lesson.
        _ if browser::is_served_live() => Err(NotHere),
        Some(system) => Ok(SessionCommand::StartFreshOn(system)),
        None if view.setup.system == SystemKind::Maelstrom => Err(OtherSystem),
        None => Ok(SessionCommand::StartFresh),
    }
}

pub(crate) fn add_node(view: &View) -> Planned<SessionCommand> {
    if view.setup.system == SystemKind::Raft {
        // Without an outsider, the question would remove a member in order to add it again.
        let members = &view.frame.leader().ok_or(NoLeader)?.configuration;
        let mut nodes = view.frame.nodes.iter();
        if !nodes.any(|own| matches!(own.state, NodeState::Up(_)) && !members.is_voter(own.node)) {
            return Err(NoOutsider);
        }
    }
    if view.setup.system != SystemKind::Etcd {
        return ask(WhatIf::AddNode, view);
    }
    let node = newcomer(&view.frame).ok_or(Full)?;
    Ok(SessionCommand::Arrange(Arrangement::Members(
        MembershipChange::Add(node, false),
    )))
}

/// The command that removes a member. It prefers one that is down, as an operator would.
fn remove_node(view: &View) -> Planned<SessionCommand> {
    let leader = view.frame.leader().ok_or(NoLeader)?;
    let members = leader
        .configuration
        .voters
        .iter()
        .chain(&leader.configuration.learners);
    let is_down = |member: &NodeId| {
        view.frame
            .node(*member)
            .is_none_or(|node| node.role().is_none())
    };
    let chosen = members
        .copied()
        .filter(|member| *member != leader.node)
        .max_by_key(is_down)
        .ok_or(Unfit);
    match view.setup.system {
        SystemKind::Etcd => Ok(SessionCommand::Arrange(Arrangement::Members(
            MembershipChange::Remove(chosen?),
        ))),
        SystemKind::Raft => Ok(SessionCommand::RunLine(
            leader.node,
            format!("member remove {}", chosen?),
        )),
        _ => Err(OtherSystem),
    }
}
