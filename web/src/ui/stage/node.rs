//! A node. A click crashes or restarts it.

use std::rc::Rc;

use glassraft_core::base::NodeId;
use glassraft_core::base::Role;
use glassraft_core::world::SystemKind;
use yew::prelude::*;

use crate::model::{DisplayState, MenuTarget, PageView, Voice};
use crate::session::{SessionCommand, Store, View, use_store, use_view};
use crate::texts;
use crate::ui::menu::OpenMenu;
use crate::ui::rules;
use crate::ui::widgets::px;
use crate::words::{self, Piece};

use super::appearance::NodeAppearance;
use super::layout::Layout;
use super::measures::StageKind;
use super::named::use_named;
use super::shapes::node_shape;
use super::text_width::text_em;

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
        let look = node.map(|node| NodeAppearance::of(&view.frame, node));
        (look, view.voice, view.setup.system_kind())
    });
    let unknown_role = use_view(move |view| {
        let member = view
            .report()
            .and_then(|report| report.members.get(id.index()));
        let silent = member.filter(|known| known.status.is_none())?;
        let is_leader = view.frame.node(id)?.role().is_some();
        match (silent.is_asked(), is_leader) {
            (true, _) => Some(texts::real_cluster::silent()),
            (false, false) => Some(texts::real_cluster::not_asked()),
            (false, true) => None,
        }
    });
    let is_named = use_view(move |view| is_named(view, id));
    let (store, named) = (use_store(), use_named());
    let (Some(look), Some(center)) = (look, layout.center(id.index(), *lift)) else {
        return html! { <g /> };
    };
    let radius = layout.measures.radius;
    let mut lines = lines(&look, voice, system, layout);
    if *names_only || layout.is_narrow() && radius < LEGIBLE_RADIUS_PX {
        lines.truncate(1);
        if named.terms.contains(&look.term) && !look.state.is_down() {
            lines.push(words::stage::term(voice, system, look.term));
        }
    }
    if let Some(reason) = unknown_role {
        lines.truncate(1);
        lines.push(reason.to_owned());
    }
    let at = (center.x + radius * 0.9, center.y - radius * 0.6);
    let NodeControls {
        onclick,
        onkeydown,
        oncontextmenu,
        onmore,
    } = NodeControls::new(&store, id, at, open_menu);
    html! {
        <g class={classes!("node", "at-node", look.state_name(), is_named.then_some("named"), look.outdated.then_some("outdated"))} tabindex="0" role="button"
            transform={format!("translate({:.1} {:.1})", center.x, center.y)}
            aria-label={spoken(&look, voice, system, &lines, (cut_off_with(layout, id), catalog))}
            data-testid={format!("node-{}", id.number())} data-role={look.state_name()}
            data-term={look.term.to_string()} data-commit={look.commit.to_string()}
            data-applied={look.applied.to_string()} data-last={look.last.to_string()}
            {onclick} {onkeydown} {oncontextmenu}>
            { node_shape(look.state, radius) }
            { label(&lines, &look, radius) }
            { dots(id, radius, onmore) }
        </g>
    }
}

/// What the pointer and the keys do at a node, in every view.
pub(super) struct NodeControls {
    pub(super) onclick: Callback<MouseEvent>,
    pub(super) onkeydown: Callback<KeyboardEvent>,
    pub(super) oncontextmenu: Callback<MouseEvent>,
    /// For the button that opens the menu.
    pub(super) onmore: Callback<MouseEvent>,
}

impl NodeControls {
    /// `at` is where the menu opens.
    pub(super) fn new(
        store: &Store,
        id: NodeId,
        at: (f64, f64),
        open_menu: &Callback<OpenMenu>,
    ) -> Self {
        let store = store.clone();
        let toggle = Callback::from(move |()| store.send(SessionCommand::ToggleNode(id)));
        let onclick = toggle.reform(|_: MouseEvent| ());
        let menu = OpenMenu::new(MenuTarget::Node(id), at);
        let more = open_menu.reform(move |()| menu);
        let oncontextmenu = more.reform(|event: MouseEvent| event.prevent_default());
        let onmore = more.reform(|event: MouseEvent| event.stop_propagation());
        let onkeydown = Callback::from(move |event: KeyboardEvent| {
            // Letters have the same meaning everywhere.
            let opens_menu = match event.key().as_str() {
                "Enter" | " " => event.shift_key(),
                "ContextMenu" => true,
                _ => return,
            };
            event.prevent_default();
            event.stop_propagation();
            if opens_menu {
                more.emit(());
            } else if !event.repeat() {
                toggle.emit(());
            }
        });
        Self {
            onclick,
            onkeydown,
            oncontextmenu,
            onmore,
        }
    }
}

/// Whether the presented sentence names the node.
pub(super) fn is_named(view: &View, node: NodeId) -> bool {
    let narrated = || {
        let caption = view.throttled.caption.as_ref()?;
        Some(words::sentence(
            view.voice,
            view.setup.system_kind(),
            &caption.sentence,
        ))
    };
    view.page == PageView::Presenting && {
        let sentence = rules::headline(view).or_else(narrated);
        sentence.is_some_and(|told| told.0.contains(&Piece::Node(node)))
    }
}

/// The button that opens the menu. Keyboard users open it from the node itself.
pub(super) fn dots(id: NodeId, radius: f64, onclick: Callback<MouseEvent>) -> Html {
    // It must not cover the name of a small node.
    let at = (radius * 0.86).max(radius * 0.5 + 9.5);
    html! {
        <g class="dots" transform={format!("translate({:.1} {:.1})", at, -at)} data-testid={format!("more-{}", id.number())}
            aria-hidden="true" {onclick}>
            <circle class="reach" r="13" />
            <circle class="dots-body" r="8.5" />
            <path class="dots-mark" d="M-4 0h.01M0 0h.01M4 0h.01" />
        </g>
    }
}

/// A page with columns of this width has room for three lines in a node.
const ROOMY_PX: f64 = 118.0;

/// A node of this radius has room for a line below its name.
const ROOMY_RADIUS_PX: f64 = 36.0;

/// In a smaller node, a line below the name cannot be read.
const LEGIBLE_RADIUS_PX: f64 = 17.0;

/// From this number of nodes on, they have only names.
const MANY: usize = 10;

/// The texts inside a node: its name, and its role and term as far as there is space.
fn lines(look: &NodeAppearance, voice: Voice, system: SystemKind, layout: &Layout) -> Vec<String> {
    let name = look.node.to_string();
    let width = layout
        .columns
        .iter()
        .map(|column| column.width)
        .fold(0.0, f64::max);
    let role = role(look, voice, system);
    let term = words::stage::term(voice, system, look.term);
    // A node that joins has no term yet.
    let is_running = !look.state.is_down() && look.state != DisplayState::Waiting;
    // Nothing is guessed of a student's program.
    let is_program = system == SystemKind::Maelstrom;
    let is_unknown = is_program && !look.reports_role;
    match layout.columns.len() {
        MANY.. => vec![name],
        _ if is_unknown && matches!(look.state, DisplayState::Up(_)) => vec![name],
        _ if is_unknown || is_program && look.term == 0 => vec![name, role],
        _ if layout.kind == StageKind::Page && width >= ROOMY_PX => vec![name, role, term],
        _ if is_running => vec![name, term],
        _ => vec![name, role],
    }
}

/// What a node is. Leading an old term takes precedence over being paused, which has a sign of its own.
pub(super) fn role(look: &NodeAppearance, voice: Voice, system: SystemKind) -> String {
    if look.outdated {
        return words::stage::outdated(voice, system);
    }
    words::stage::role(voice, system, look.state).to_owned()
}

/// Who is on the same side of a partition.
fn cut_off_with(layout: &Layout, node: NodeId) -> Option<String> {
    let side = |of: NodeId| layout.columns.get(of.index())?.side;
    let own = side(node)?;
    let all = NodeId::first(u8::try_from(layout.columns.len()).unwrap_or(0));
    let others: Vec<NodeId> = all
        .filter(|other| *other != node && side(*other) == Some(own))
        .collect();
    Some(words::stage::cut_off_with(&others))
}

/// The label for screen readers. It starts with the visible text.
fn spoken(
    look: &NodeAppearance,
    voice: Voice,
    system: SystemKind,
    lines: &[String],
    (side, catalog): (Option<String>, &str),
) -> String {
    let has_role = system != SystemKind::Maelstrom || look.reports_role;
    let mut said = vec![lines.join(" ")];
    let state = words::stage::role(voice, system, look.state);
    for role in [&*role(look, voice, system), state] {
        if has_role && !said.iter().any(|part| part.contains(role)) {
            said.push(role.to_owned());
        }
    }
    said.extend(side);
    if has_role {
        said.extend((!catalog.is_empty()).then(|| catalog.to_owned()));
        said.push(words::stage::spoken_log(system, look.facts()));
    }
    said.extend(words::stage::click_hint(look.state).map(str::to_owned));
    texts::series(said).text()
}

/// The texts inside a node. While the user points at it, it says what a click does.
fn label(lines: &[String], look: &NodeAppearance, radius: f64) -> Html {
    let action = words::stage::click_action(look.state);
    // The sizes of the name and of the other lines, and the heights of all, as parts of the radius.
    let (name_part, detail_part, heights) = match lines.len() {
        3 => (0.5, 0.3, [-0.37, 0.11, 0.48]),
        2 => (0.63, 0.42, [-0.26, 0.38, 0.0]),
        _ => (0.72, 0.27, [0.0, 0.62, 0.0]),
    };
    let widest = if look.marks_term { 1.5 } else { 1.72 };
    // A circle is narrower at its third line, and a diamond even more.
    let third = match look.state {
        DisplayState::Up(Role::Candidate | Role::PreCandidate) => 1.2,
        _ => 1.45,
    };
    let rooms = lines.iter().skip(1).zip([widest, third]);
    let fitting = rooms.map(|(line, room)| radius * room / text_em(line).max(1.0));
    let detail = fitting.fold((radius * detail_part).max(9.5), f64::min);
    let line = |(place, text): (usize, &str)| {
        let (class, size) = match place {
            0 => ("name", radius * name_part),
            _ => ("detail", detail),
        };
        // While nodes are in different terms, each wears the colour of its own.
        let is_marked =
            place > 0 && place + 1 == lines.len() && look.marks_term && !look.state.is_down();
        let colour = is_marked.then(|| {
            let (width, height) = ((text_em(text) + 0.4) * size, 1.36 * size);
            let (x, y) = (px(-width / 2.0), px(radius * heights[place] - height / 2.0));
            html! { <rect class="box" {x} {y} width={px(width)} height={px(height)} rx="5" /> }
        });
        let term = is_marked.then(|| format!("worn term-{}", look.term % 8));
        // The space separates the lines for screen readers.
        html! { <><g class={term}>{ colour }<text {class} font-size={px(size)} y={px(radius * heights[place])} dy="0.36em">{ text }</text></g>{ " " }</> }
    };
    let click_lines = action.map(|action| match lines.len() {
        3 => vec![(1, texts::stage::click()), (2, action)],
        2 => vec![(1, action)],
        // Below the name, if there is room.
        _ if radius > ROOMY_RADIUS_PX => vec![(1, action)],
        _ => Vec::new(),
    });
    let click = click_lines.into_iter().flatten().map(|(place, text)| {
        let size = detail.min(radius * 1.72 / text_em(text));
        html! { <text class="click-action" font-size={px(size)} y={px(radius * heights[place])} dy="0.36em">{ text }</text> }
    });
    html! {
        <g class={classes!(action.map(|_| "has-click-action"))}>
            { for lines.iter().map(String::as_str).enumerate().map(line) }
            { for click }
        </g>
    }
}
