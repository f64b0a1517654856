//! The tests that run `glassraft` together with a real etcd, `etcdctl`, or nodes in Python and JavaScript.
//!
//! `cargo xtask test interop` installs those. The public modules are shared with the tests in the folder above.

#[path = "../archive.rs"]
pub mod archive;
#[path = "../live/process.rs"]
pub mod live;
#[path = "../process.rs"]
pub mod process;

mod attached;
mod attached_members;
mod attached_trust;
mod backup;
mod etcdctl;
mod grade;
mod metrics;
mod own_program;
mod program;
mod tls;
