//! A node's head, which is the same in every view: its shape, its role in the role's colour, and its term.

mod button;
mod label;
mod parts;
mod place;
mod ring;

pub(super) use button::Head;
pub(super) use label::NodeLabel;
pub(crate) use parts::small_head;
pub(super) use parts::{CardHead, node_of_head};
pub(super) use place::{Corners, Details, Extent, HeadPlace, MIN_MENU_BUTTON_PX};
pub(super) use ring::{TimerRing, ring};
