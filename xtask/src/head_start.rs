//! Compiles the app and the tests for wasm while the earlier steps of `cargo xtask test` run.
//!
//! Those steps often wait for a real cluster, and the end of the app's build keeps only one processor busy. The steps
//! that need the results build them as usual, and find little or nothing left to do.

use crate::run::{cargo_program, low_priority_command};
use anyhow::{Context, Result};
use std::process::{Child, Stdio};

/// A build in the background, which stops when this is dropped.
#[derive(Debug)]
pub(crate) struct HeadStart(Child);

impl HeadStart {
    /// Starts cargo. Its errors are dropped, because a later step reports them.
    pub(crate) fn start(arguments: &[&str]) -> Result<Self> {
        let mut build = low_priority_command(cargo_program());
        glassraft_launcher::remove_native_settings(&mut build);
        build.args(arguments);
        build.stdin(Stdio::null());
        build.stdout(Stdio::null()).stderr(Stdio::null());
        let process = build.spawn().context("cannot start cargo")?;
        Ok(Self(process))
    }
}

impl Drop for HeadStart {
    fn drop(&mut self) {
        // Both fail only if the process has exited already.
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}
