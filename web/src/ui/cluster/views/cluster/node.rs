//! A node. A click crashes or restarts it.

use std::rc::Rc;

use glassraft_base::{NodeId, Role};
use glassraft_world::SystemKind;
use yew::prelude::*;

use crate::model::DisplayState;
use crate::session::{use_store, use_view};
use crate::texts::{self, Voice};
use crate::ui::cluster::menu::OpenMenu;
use crate::ui::cluster::views::appearance::{NodeAppearance, role};
use crate::ui::cluster::views::lesson_focus::use_named;
use crate::ui::cluster::views::node_controls::{NodeControls, UPPER_RIGHT, dots, is_named};
use crate::ui::cluster::views::shapes::node_shape;
use crate::words;

use super::layout::Layout;
use super::measures::Details;
use super::node_label::NodeLabel;

#[derive(PartialEq, Properties)]
pub(super) struct NodeProps {
    pub(super) node: NodeId,
    pub(super) layout: Rc<Layout>,
    /// How high it stands: 0 for a follower, 1 for a leader.
    pub(super) lift: f64,
    /// Whether it leaves out its role and its term.
    pub(super) names_only: bool,
    /// What its catalog says, for screen readers.
    pub(super) catalog: String,
    pub(super) open_menu: Callback<OpenMenu>,
}

#[component]
pub(super) fn Node(props: &NodeProps) -> Html {
    let NodeProps {
        node: id,
        layout,
        lift,
        names_only,
        catalog,
        open_menu,
    } = props;
    let id = *id;
    let (look, voice, system) = use_view(move |view| {
        let node = view.frame.node(id);
        let mut look = node.map(|node| NodeAppearance::of(&view.frame, node));
        // The terms of different clusters say nothing about each other.
        if let Some(own) = &mut look
            && view.report().is_some_and(|report| report.is_mixed())
        {
            (own.outdated, own.marks_term) = (false, false);
        }
        (look, view.voice, view.setup.system_kind())
    });
    let unknown_role = use_view(move |view| {
        let member = view
            .report()
            .and_then(|report| report.members.get(id.index()));
        let silent = member.filter(|known| known.status.is_none())?;
        let is_leader = view.frame.node(id)?.role().is_some();
        (!is_leader).then(|| words::real_cluster::unknown_role(silent))
    });
    let is_named = use_view(move |view| is_named(view, id));
    let (store, named) = (use_store(), use_named());
    let (Some(look), Some(center)) = (look, layout.center(id.index(), *lift)) else {
        return html! { <g /> };
    };
    let radius = layout.measures.radius;
    let (role, term) = match (unknown_role, details(&look, voice, system)) {
        (Some(reason), _) => (Some(reason.to_owned()), None),
        (None, (state, _)) if named.hides_roles => (state.filter(|_| look.state.is_down()), None),
        (None, (state, _)) if named.hides_terms && !*names_only => (state, None),
        (None, (_, term)) if *names_only => (
            None,
            term.filter(|_| named.terms.contains(&look.term) && !look.state.is_down()),
        ),
        (None, both) => both,
    };
    let label = NodeLabel::new(&look, role, term, layout);
    let shape = match look.state {
        DisplayState::Up(_) if named.hides_roles => DisplayState::Up(Role::Follower),
        state => state,
    };
    // The messages of a raised node would cover its button, unless that faces the edge of the picture.
    let outwards = (center.x - layout.size.width / 2.0).signum();
    let towards = if *lift > 0.0 {
        // Lower down, the button of a small node would cover its term.
        if layout.measures.details == Details::BothInside {
            (1.2 * outwards, 0.6)
        } else {
            (outwards, -1.0)
        }
    } else {
        UPPER_RIGHT
    };
    let at = (center.x + radius * 0.9, center.y - radius * 0.6);
    let NodeControls {
        onclick,
        onkeydown,
        oncontextmenu,
        onmore,
    } = NodeControls::new(&store, id, at, open_menu);
    html! {
        <g class={classes!("node", "at-node", look.state_name(), is_named.then_some("named"), look.outdated.then_some("outdated"))}
            tabindex="0" role="button"
            transform={format!("translate({:.1} {:.1})", center.x, center.y)}
            aria-label={spoken(&look, voice, system, &label.texts(), (cut_off_with(layout, id), catalog))}
            data-testid={format!("node-{}", id.number())} data-role={look.state_name()}
            data-term={look.term.to_string()} data-commit={look.commit.to_string()}
            data-applied={look.applied.to_string()} data-last={look.last.to_string()}
            {onclick} {onkeydown} {oncontextmenu}>
            { node_shape(shape, radius) }
            { label.draw(&look, &layout.measures) }
            if !named.hides_logs { { dots(id, radius, towards, onmore) } }
        </g>
    }
}

/// The role and the term of a node. Nothing is guessed of a student's program.
fn details(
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

/// Who is on the same side of a partition.
fn cut_off_with(layout: &Layout, node: NodeId) -> Option<String> {
    let side = |of: NodeId| layout.columns.get(of.index())?.side;
    let own = side(node)?;
    let all = NodeId::first(u8::try_from(layout.columns.len()).unwrap_or(0));
    let others: Vec<NodeId> = all
        .filter(|other| *other != node && side(*other) == Some(own))
        .collect();
    Some(words::views::cut_off_with(&others))
}

/// The label for screen readers. It starts with the visible text.
fn spoken(
    look: &NodeAppearance,
    voice: Voice,
    system: SystemKind,
    lines: &[&str],
    (side, catalog): (Option<String>, &str),
) -> String {
    let has_role = system != SystemKind::Maelstrom || look.reports_role;
    let mut said = vec![lines.join(" ")];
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
    said.extend(words::views::click_hint(look.state).map(str::to_owned));
    texts::series(said).text()
}
