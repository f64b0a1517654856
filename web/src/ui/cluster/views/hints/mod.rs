//! The labels at a head that say what a click on it does, in every view.

mod click_cue;
mod invitation;
mod node_hint;

pub(super) use click_cue::ClickCue;
pub(super) use invitation::{InvitationLabel, shown_invitation};
pub(super) use node_hint::{FreePlaces, HintRoom, node_hint};
