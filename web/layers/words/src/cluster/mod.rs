//! The words of the destination *Cluster*: its views, panels and menus.

pub mod ask;
pub(crate) mod captions;
pub mod futures;
pub mod knowledge;
pub mod kubernetes;
pub mod legend;
pub mod menu;
pub mod message_fields;
pub mod panel;
pub mod playback;
pub(crate) mod programs;
pub mod promises;
pub(crate) mod real_etcd;
pub mod roles;
pub mod rules;
pub mod standing;
pub mod systems;
pub mod views;
pub mod what_happens_if;
pub mod why;
