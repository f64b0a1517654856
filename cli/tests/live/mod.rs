//! `glassraft live` with real clients.

mod attached;
mod attached_members;
mod attached_trust;
mod backup;
mod etcdctl;
mod faults;
mod kubernetes;
mod lab;
mod limits;
mod metrics;
mod options;
mod process;
mod program;
mod tls;
