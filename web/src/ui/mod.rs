//! The components.
//!
//! [`App`] is the page. Each panel is a folder or a file; what several of them use is in
//! [`widgets`]. Components keep almost no state: they select from the view and send commands.

#![allow(
    clippy::shadow_unrelated,
    reason = "`html!` has a variable `node` for each element"
)]

mod actions;
mod app;
mod assignment;
mod attached;
mod backup;
mod branches;
mod caption;
mod changes;
mod class;
mod client;
mod console;
mod dated;
mod drawer;
mod embedded;
mod entries;
mod events;
mod exam;
mod experiment;
mod explain;
mod explanation;
mod explore;
mod form;
mod futures;
mod header;
mod help;
mod inspected;
mod kept;
mod key_line;
mod keys;
mod lab;
mod language;
mod learn;
mod legend;
mod lessons;
mod menu;
mod outline;
mod paper;
mod playback;
mod practice;
mod presenting;
mod prompt;
mod questions;
mod quick_actions;
mod repeat;
mod rules;
mod rules_on_request;
mod search;
mod sessions;
mod share;
mod side_panel;
mod slide;
mod speaker;
mod streams;
mod systems;
mod tables;
mod tasks;
mod teach;
mod time_dialogs;
mod timing;
mod trace;
mod undo;
mod video;
pub(crate) mod views;
mod what_if;
mod widgets;
mod workloads;

pub(crate) use app::{App, AppProps};
#[cfg(all(test, not(target_family = "wasm")))]
pub(crate) use caption::current_caption;
