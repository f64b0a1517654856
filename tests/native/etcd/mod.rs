//! etcd: its catalog, requests and streams, and how its members join, leave and recover.
//!
//! `concurrency`, `gateway` and `golden` compare the API with recordings of a real etcd 3.7.4 (`recordings/`).

mod catalog;
mod concurrency;
mod gateway;
mod golden;
mod governance;
mod kubernetes;
mod leases;
mod masks;
mod membership;
mod requests;
mod restarts;
mod restore;
mod snapshots;
mod streams;
