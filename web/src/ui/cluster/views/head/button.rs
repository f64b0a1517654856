//! A head as a control. A click crashes or restarts its node, except on the button that opens the node's menu.

use glassraft_base::{NodeId, Role};
use glassraft_component::component;
use glassraft_lessons::lesson::StudentAction;
use glassraft_world::{EventId, SystemKind};
use yew::prelude::*;

use crate::model::{DisplayState, MenuTarget};
use crate::session::{View, use_store, use_view};
use crate::texts::{self, Voice};
use crate::ui::cluster::views::appearance::{NodeAppearance, role};
use crate::ui::cluster::views::lesson_focus::{Named, use_named};
use crate::ui::cluster::views::node_controls::NodeControls;
use crate::words;

use super::label::NodeLabel;
use super::parts::CardHead;
use super::place::HeadPlace;

#[derive(PartialEq, Properties)]
pub(crate) struct HeadProps {
    pub(crate) node: NodeId,
    pub(crate) place: HeadPlace,
    /// Which nodes are on its side of a partition, for screen readers.
    #[prop_or_default]
    pub(crate) side: Option<String>,
    /// What the node's disk has kept and what its catalog says, for screen readers.
    #[prop_or_default]
    pub(crate) catalog: String,
    pub(crate) open_menu: Callback<MenuTarget>,
}

#[component]
pub(crate) fn Head(props: &HeadProps) -> Html {
    let HeadProps {
        place,
        side,
        catalog,
        open_menu,
        ..
    } = props;
    let id = props.node;
    let center = place.center;
    let (look, voice, system) =
        use_view(move |view| (appearance(view, id), view.voice, view.setup.system));
    let unknown_role = use_view(move |view| unknown_role(view, id));
    let toggles = use_view(move |view| toggles(view, id));
    let crash = use_view(move |view| recent_crash(view, id));
    let store = use_store();
    let named = use_named();
    let Some(look) = look else {
        return html! { <g /> };
    };
    let (role, term) = match unknown_role {
        Some(reason) => (Some(reason.to_owned()), None),
        None => introduced(role_and_term(&look, voice, system), &look, &named),
    };
    let label = NodeLabel::new(&look, role, term, place);
    let mut said = description(&look, voice, system, &label, (side.clone(), catalog));
    if toggles {
        said.extend(words::views::click_hint(look.state).map(str::to_owned));
    }
    let shape = match look.state {
        DisplayState::Up(_) if named.hides_roles => DisplayState::Up(Role::Follower),
        state => state,
    };
    let NodeControls {
        onclick,
        onkeydown,
        oncontextmenu,
        onmore,
    } = NodeControls::new(&store, id, open_menu);
    let head = CardHead {
        look: &look,
        shape,
        label: &label,
        place,
        crash,
    };
    html! {
        <g class={classes!(head.classes(), "at-node")} data-testid={format!("head-{}", id.number())} data-head={id.number().to_string()}
            transform={format!("translate({:.1} {:.1})", center.x, center.y)} {onclick} {oncontextmenu}>
            { head.background() }
            <g class={classes!("node", look.state_name(), look.outdated.then_some("outdated"))} tabindex="0" role="button"
                aria-label={texts::series(said).text()}
                data-testid={format!("node-{}", id.number())} data-role={look.state_name()}
                data-term={look.term.to_string()} data-commit={look.commit.to_string()}
                data-applied={look.applied.to_string()} data-last={look.last.to_string()} {onkeydown}>
                { head.node() }
            </g>
            { head.texts() }
            { head.menu_button(onmore) }
        </g>
    }
}

/// Whether a click crashes or restarts the node, and does nothing else that a lesson has invited the learner to.
fn toggles(view: &View, id: NodeId) -> bool {
    view.invitation_at(id).is_none_or(|it| {
        matches!(
            it.student_action,
            StudentAction::Crash | StudentAction::Restart
        )
    })
}

/// The event in which a node has just crashed, unless it has restarted since.
fn recent_crash(view: &View, id: NodeId) -> Option<EventId> {
    let mishap = view.frame.mishaps().find(|own| own.node == id)?;
    view.frame
        .node(id)?
        .role()
        .is_none()
        .then_some(mishap.event)
}

/// How a node looks at the shown moment; `None` if there is no such node.
fn appearance(view: &View, id: NodeId) -> Option<NodeAppearance> {
    let mut look = NodeAppearance::of(&view.frame, view.frame.node(id)?);
    // The terms of different clusters say nothing about each other.
    if view.report().is_some_and(|report| report.is_mixed()) {
        look.outdated = false;
    }
    Some(look)
}

/// The role and the term of a node. Nothing is guessed of a student's program.
fn role_and_term(
    look: &NodeAppearance,
    voice: Voice,
    system: SystemKind,
) -> (Option<String>, Option<String>) {
    let is_program = system == SystemKind::Maelstrom;
    let is_unknown = is_program && !look.reports_role;
    let has_role = !(is_unknown && matches!(look.state, DisplayState::Up(_)));
    let has_term = !(is_unknown || is_program && look.term == 0 || system == SystemKind::Redis);
    (
        has_role.then(|| role(look, voice, system)),
        has_term.then(|| words::views::term(voice, system, look.term)),
    )
}

/// Leaves out the role or the term if a lesson has yet to introduce it.
fn introduced(
    (role, term): (Option<String>, Option<String>),
    look: &NodeAppearance,
    named: &Named,
) -> (Option<String>, Option<String>) {
    let is_down = look.state.is_down();
    if named.hides_roles {
        (if is_down { role } else { None }, None)
    } else if named.hides_terms {
        (role, None)
    } else {
        (role, term)
    }
}

/// What stands in place of the role of a real cluster's member that has not reported its status.
fn unknown_role(view: &View, id: NodeId) -> Option<&'static str> {
    let member = view.report()?.members.get(id.index());
    let silent = member.filter(|known| known.status.is_none())?;
    let is_leader = view.frame.node(id)?.role().is_some();
    (!is_leader).then(|| words::real_cluster::unknown_role(silent))
}

/// Describes a node for screen readers, starting with its visible text.
fn description(
    look: &NodeAppearance,
    voice: Voice,
    system: SystemKind,
    label: &NodeLabel,
    (side, catalog): (Option<String>, &str),
) -> Vec<String> {
    let has_role = system != SystemKind::Maelstrom || look.reports_role;
    let mut said = vec![label.texts().join(" ")];
    let state = words::views::role(voice, system, look.state);
    for role in [&*role(look, voice, system), state] {
        if has_role && !said.iter().any(|part| part.contains(role)) {
            said.push(role.to_owned());
        }
    }
    said.extend(side);
    if has_role {
        said.extend((!catalog.is_empty()).then(|| catalog.to_owned()));
        said.push(words::views::spoken_log(system, look.facts()));
    }
    said
}
