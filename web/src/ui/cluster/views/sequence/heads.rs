//! The beginnings of the lanes: who they belong to. A click on a node's head crashes or restarts it.

use std::rc::Rc;

use glassraft_component::component;
use glassraft_explanation::narration::{recent_keys, writes_need_keys};
use glassraft_explanation::sequence::Party;
use icondata_lu::LuLaptop;
use yew::prelude::*;

use crate::model::MenuTarget;
use crate::session::{View, use_view};
use crate::ui::cluster::views::geometry::Area;
use crate::ui::cluster::views::head::{Head, HeadPlace, TimerRing};
use crate::ui::cluster::views::hints::{ClickCue, HintRoom, InvitationLabel};
use crate::ui::cluster::views::text_width::text_em;
use crate::ui::cluster::views::wrapped_text::line;
use crate::ui::shared::widgets::{drawn_icon, px};
use crate::words::KnownKeys;

use super::layout::Layout;
use super::wording;

/// The greatest height of a client's or a service's head, and the size of a client's icon, in em.
const GUEST_EM: f64 = 2.8;
const ICON_EM: f64 = 1.4;

/// The longest key above the heads.
const MAX_KEY_CHARS: usize = 9;

#[derive(PartialEq, Properties)]
pub(super) struct HeadsProps {
    pub(super) layout: Rc<Layout>,
    pub(super) is_usable: bool,
    pub(super) open_menu: Callback<MenuTarget>,
}

#[component]
pub(super) fn Heads(props: &HeadsProps) -> Html {
    let layout = &props.layout;
    let (voice, _) = use_view(|view| (view.voice, view.language));
    let named = use_view(View::named_nodes);
    let key = use_view(only_key);
    let mut room = HintRoom {
        size: layout.size,
        heads: Vec::new(),
    };
    let mut guests = Vec::new();
    for party in &layout.lanes {
        let Some(y) = layout.y(*party) else {
            continue;
        };
        match *party {
            Party::Node(node) => room.heads.push((node, layout.head(y))),
            guest => {
                let name = wording::party(voice, guest, layout.shares_lane);
                guests.push(guest_head(&name, guest.is_client(), &layout.head(y)));
            }
        }
    }
    html! {
        <>
            <g>{ key.map(|own| line("sole-key", &own, (layout.left / 2.0, layout.top() / 2.0), layout.font(0.9), layout.left)) }</g>
            <g>{ for guests }</g>
            <g>
                for &(node, place) in &room.heads {
                    <g key={node.number()} class={named.contains(&node).then_some("named")}>
                        <Head {node} {place} open_menu={&props.open_menu} /><TimerRing {node} {place} />
                    </g>
                }
            </g>
            if props.is_usable { <InvitationLabel room={room.clone()} /><ClickCue {room} /> }
        </>
    }
}

/// The key of the values on the lanes, which do not name it themselves as long as it is the only one.
fn only_key(view: &View) -> Option<String> {
    let frame = &view.throttled.frame;
    if writes_need_keys(frame) {
        return None;
    }
    Some(KnownKeys::of(frame).label(&recent_keys(frame, 1).pop()?, MAX_KEY_CHARS))
}

fn guest_head(name: &str, is_client: bool, place: &HeadPlace) -> Html {
    let HeadPlace {
        area, font, least, ..
    } = *place;
    let card = Area::around(area.middle(), area.width, area.height.min(GUEST_EM * font));
    let icon = (ICON_EM * font).min(card.height * 0.8);
    let beside_icon = card.right() - place.center.x - icon;
    let has_icon = is_client && (text_em(name) + 0.5) * font <= beside_icon;
    let room = if has_icon { beside_icon } else { card.width };
    let size = (room / (text_em(name) + 0.5)).min(font).max(least);
    html! {
        <g class="guest-head">
            <rect class="head-card" x={px(card.x)} y={px(card.y)} width={px(card.width)} height={px(card.height)} rx={px(place.rounding)} />
            if has_icon { { drawn_icon(LuLaptop, (place.center.x, place.center.y), icon) } }
            { line("guest-name", name, (card.right() - room / 2.0, place.center.y), size, room) }
        </g>
    }
}
