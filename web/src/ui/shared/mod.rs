//! What all destinations have in common: the header with its dialogs, the shortcuts, and the widgets.

pub(crate) mod dates;
mod destinations;
pub(crate) mod form;
pub(crate) mod header;
pub(crate) mod help;
pub(crate) mod kept_state;
pub(crate) mod language;
pub(crate) mod notice;
pub(crate) mod search;
pub(crate) mod sessions;
pub(crate) mod share;
pub(crate) mod shortcuts;
pub(crate) mod video;
pub(crate) mod widgets;
