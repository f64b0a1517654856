//! The tests that run `glassraft` as a child process. They are one program, so that they are linked only once.
//!
//! They need nothing but Rust. The others are in `interop/`, which shares the public modules.

pub mod archive;
mod arguments;
mod backup_files;
mod brought;
mod check;
mod check_generated;
mod class;
mod conventions;
mod diagnose;
// The examples are written for the shell of Unix.
#[cfg(unix)]
mod examples;
mod exec;
mod exit_status;
mod experiment;
mod explore;
mod hand_ins;
mod lecture;
pub mod live;
mod logs;
mod pasted;
mod practice;
pub mod process;
mod record;
mod run;
mod search;
mod soak;
pub mod stand_in;
mod task;
mod timing;
