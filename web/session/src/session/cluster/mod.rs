//! What the user does with the run under *Cluster*, and what its views ask of it.

mod actions;
pub(crate) mod captions;
pub(crate) mod client_form;
mod completion;
pub(crate) mod event_list;
mod events;
pub(crate) mod first_run;
mod forwarded;
mod futures;
pub(crate) mod futures_state;
#[cfg(all(test, not(target_family = "wasm")))]
mod futures_tests;
pub(crate) mod guidance;
pub(crate) mod live;
pub(crate) mod programs;
pub(crate) mod replies;
mod seen_by_node;
mod sequence;
pub(crate) mod time;
mod undo;
pub(crate) mod undo_stack;
#[cfg(all(test, not(target_family = "wasm")))]
mod undo_tests;
mod what_happens_if;
mod why;
mod why_forecast;
pub(crate) mod why_state;
#[cfg(all(test, not(target_family = "wasm")))]
mod why_tests;
