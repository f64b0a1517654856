//! What a node has in all views alike: its controls, and its highlight when a caption names it.

use glassraft_base::NodeId;
use yew::prelude::*;

use crate::model::{MenuTarget, PageView};
use crate::session::{SessionCommand, Store, View};
use crate::ui::cluster::actions::open_form;

use crate::ui::shared::widgets::px;
use crate::words::{self, Piece};

/// What the pointer and the keys do at a node, in every view.
pub(super) struct NodeControls {
    pub(super) onclick: Callback<MouseEvent>,
    pub(super) onkeydown: Callback<KeyboardEvent>,
    pub(super) oncontextmenu: Callback<MouseEvent>,
    /// The click handler of the button that opens the menu.
    pub(super) onmore: Callback<MouseEvent>,
}

impl NodeControls {
    pub(super) fn new(store: &Store, id: NodeId, open_menu: &Callback<MenuTarget>) -> Self {
        let asking = store.clone();
        let store = store.clone();
        let toggle = Callback::from(move |()| store.send(SessionCommand::ToggleNode(id)));
        let onclick = toggle.reform(|_: MouseEvent| ());
        let more = open_menu.reform(move |()| MenuTarget::Node(id));
        let oncontextmenu = more.reform(|event: MouseEvent| event.prevent_default());
        let onmore = more.reform(|event: MouseEvent| event.stop_propagation());
        let ask = Callback::from(move |()| open_form(&asking, id));
        let onkeydown = Callback::from(move |event: KeyboardEvent| {
            // A node handles no letter keys, so that they mean the same wherever the focus is.
            let action = match event.key().as_str() {
                "Enter" | " " if !event.shift_key() => &toggle,
                "Enter" | " " | "ContextMenu" => &more,
                "ArrowDown" => &ask,
                _ => return,
            };
            event.prevent_default();
            event.stop_propagation();
            if !event.repeat() {
                action.emit(());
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

/// Whether the presented sentence names the node. At the pause of a lesson, that sentence is not shown.
pub(super) fn is_named(view: &View, node: NodeId) -> bool {
    let is_at_pause = view
        .throttled
        .lesson
        .as_ref()
        .is_some_and(|lesson| lesson.arrived && !lesson.left);
    let narrated = || {
        let caption = view.throttled.caption.as_ref()?;
        Some(words::sentence(
            view.voice,
            view.setup.system,
            &caption.sentence,
        ))
    };
    view.page == PageView::Presenting && !is_at_pause && {
        let sentence = view
            .story_caption()
            .or_else(|| view.rule_caption())
            .or_else(narrated);
        sentence.is_some_and(|told| told.0.contains(&Piece::Node(node)))
    }
}

const DOTS_RADIUS_PX: f64 = 8.5;

/// Beside a smaller badge, the button of its menu would take taps that are meant for a node. A long press opens the menu, too.
pub(super) const MENU_RADIUS_PX: f64 = 12.5;

pub(super) const UPPER_RIGHT: (f64, f64) = (1.0, -1.0);

/// The button that opens the menu. Keyboard users open it from the node itself. `towards` is its direction from the
/// centre, such as [`UPPER_RIGHT`].
pub(super) fn dots(
    id: NodeId,
    radius: f64,
    towards: (f64, f64),
    onclick: Callback<MouseEvent>,
) -> Html {
    let (at, scale) = offset_and_scale(radius);
    html! {
        <g class="dots" transform={format!("translate({:.1} {:.1}) scale({scale:.2})", at * towards.0, at * towards.1)}
            data-testid={format!("more-{}", id.number())}
            aria-hidden="true" {onclick}>
            <circle class="reach" r="13" />
            <circle class="dots-body" r={px(DOTS_RADIUS_PX)} />
            <path class="dots-mark" d="M-4 0h.01M0 0h.01M4 0h.01" />
        </g>
    }
}

/// How far a menu's button is from the centre along each axis, and its scale. It must not cover the name of a small node.
fn offset_and_scale(radius: f64) -> (f64, f64) {
    let at = (radius * 0.86).max(radius * 0.5 + DOTS_RADIUS_PX + 1.0);
    (at, (radius / 36.0).clamp(1.0, 2.0))
}
