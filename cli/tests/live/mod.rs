//! `glassraft live` with real clients.

mod faults;
mod kubernetes;
mod lab;
mod limits;
mod options;
pub mod process;
mod secrets;
