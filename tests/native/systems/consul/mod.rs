//! Consul against its documentation, and under faults.

mod api;
mod autopilot;
mod chaos;
mod clients;
mod faults;
mod lab;
mod locks;
mod restarts;
mod transcript;
