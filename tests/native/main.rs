//! The native tests that cross the crates. Each module covers one subject.
#![cfg(not(target_arch = "wasm32"))]

mod console;
mod diagnosis;
mod etcd;
mod experiments;
mod explanation;
mod lessons;
mod logs;
mod paper_raft;
mod practice;
mod share;
mod simulation;
mod systems;
mod tasks;
