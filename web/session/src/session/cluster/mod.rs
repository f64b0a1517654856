//! What the user does with the run under *Cluster*, and what its views ask of it.

pub(crate) mod captions;
pub(crate) mod client_form;
pub(crate) mod completion;
pub(crate) mod event_list;
pub(crate) mod events;
pub(crate) mod first_run;
mod futures;
pub(crate) mod futures_state;
#[cfg(all(test, not(target_family = "wasm")))]
mod futures_tests;
pub(crate) mod key_history;
#[cfg(all(test, not(target_family = "wasm")))]
mod limits_tests;
pub(crate) mod live;
pub(crate) mod player;
pub(crate) mod programs;
pub(crate) mod replies;
pub(crate) mod seen_by_node;
pub(crate) mod time;
pub(crate) mod undo;
mod undo_in_recording;
pub(crate) mod undo_stack;
#[cfg(all(test, not(target_family = "wasm")))]
mod undo_tests;
pub(crate) mod what_happens_if;
pub(crate) mod why;
mod why_forecast;
pub(crate) mod why_state;
#[cfg(all(test, not(target_family = "wasm")))]
mod why_tests;
