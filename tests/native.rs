//! The native tests that cross the crates. Each module covers one subject.
#![cfg(not(target_arch = "wasm32"))]

mod catalog;
mod check;
mod chosen_views;
mod clients;
mod console;
mod consul;
mod etcd;
mod external;
mod faults;
mod governance;
mod kubernetes;
mod leases;
mod maelstrom;
mod membership;
mod narration;
mod pauses;
mod questions;
mod redis;
mod requests;
mod restarts;
mod restore;
mod rules;
mod scenes;
mod scripts;
mod share;
mod snapshots;
mod soak;
mod streams;
mod structure;
mod systems;
mod tasks;
mod time;
mod translations;
mod world;
mod zookeeper;
