//! An etcd-like cluster in virtual time. Every step of it can be watched and repeated.
//!
//! A run is a pure function of ([`world::Setup`], seed, actions). The world steps from event to
//! event, and each event names its cause. The state to show ([`trace::Frame`]) is folded from the
//! events and nothing else.
//!
//! Begin with the [`prelude`], which has the names that most programs need. `docs/library.md` in the repository
//! explains how to depend on this crate, and `examples/` has two small programs.
//!
//! This crate is the API of the simulation. Apart from a few forwarders for older programs, it only re-exports items of the
//! crates below `core/`, and it does so by name, because whatever else is public in those crates is meant for the rest
//! of Glassraft and may change at any time. A new item is exported only if `docs/library.md` teaches it.
//!
//! The modules, from the lowest layer to the highest:
//!
//! - [`base`]: nodes, roles, clocks: the words that all layers share;
//! - [`stdio`]: what commands print, and their files;
//! - [`bbolt`]: the format of etcd's database file;
//! - [`etcd_api`]: etcd's requests, responses and errors, which events carry;
//! - [`kubernetes`]: objects of Kubernetes, which are values in etcd;
//! - [`logs`]: a table of logs, and what can happen from it;
//! - [`raft_log`]: the log of a node, on a disk that syncs late;
//! - [`world`]: virtual time, network, disks and faults;
//! - [`promises`]: what systems promise, and the verdicts;
//! - [`systems`]: etcd, Redis, ZooKeeper, Consul and students' programs;
//! - [`trace`]: the events of a run, and frames folded from them;
//! - [`check`]: observers that judge a run by its events;
//! - [`soak`]: random runs that search for broken promises;
//! - [`share`]: a run as a link, a file or another tool's format;
//! - [`console`]: typed commands: a small shell, and the lab's own;
//! - [`narration`]: which events are worth a sentence;
//! - [`scene`]: lessons that play on a run;
//! - [`harm`]: what each change to the paper's Raft does, with a run that shows it;
//! - [`lecture`]: slides, lessons and votes in the order in which they are presented;
//! - [`task`]: goals that a student reaches on a run, and the check of homework;
//! - [`practice`]: questions on Raft that are generated from a seed, and sheets of them;
//! - [`assignment`]: tasks and questions that are handed in together, and their marks.
//!
//! The core reads no clock and no system randomness, starts no threads, and does no input or
//! output. So a run gives the same trace natively and in wasm.

pub mod assignment;
pub mod base;
pub mod bbolt;
pub mod check;
pub mod console;
pub mod etcd_api;
pub mod harm;
pub mod kubernetes;
pub mod lecture;
pub mod logs;
pub mod narration;
pub mod practice;
pub mod prelude;
pub mod promises;
pub mod raft_log;
pub mod scene;
pub mod share;
pub mod soak;
pub mod stdio;
pub mod systems;
pub mod task;
pub mod trace;
pub mod world;
