//! The bytes of a link: a recording in the format of `postcard`.
//!
//! Links must still open in later versions, so their format does not depend on the types of the
//! world. It has types of its own, and a change of an action does not compile until they are
//! adapted. The parts, in this order:
//!
//! 1. the head: behaviour, seed, settings that differ from the frozen defaults ([`settings`]), the
//!    number of actions, and all texts ([`texts`]);
//! 2. the times and steps of the actions, in columns: the low 16 bits of the time since the last
//!    action in µs (little-endian), the other bits, and the step as its difference from a prediction
//!    ([`predictor`]);
//! 3. the actions themselves ([`format`](mod@format)).
//!
//! Actions are read one by one and checked against the limits at once. A link with a wrong length
//! takes no memory for it.

mod action;
mod bytes;
mod error;
mod format;
mod predictor;
mod recording;
mod request;
mod settings;
mod texts;

pub use error::DecodeError;

pub(super) use recording::{read, write};
