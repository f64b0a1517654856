//! `cargo xtask conformance`: random programs and lines of `etcdctl` on a real etcd and
//! on the cluster here.

use crate::programs;
use crate::run::{check, command};
use crate::setup::{Tool, set_up};
use anyhow::Result;
use lexopt::Parser;

/// The program that compares the real etcd with the simulated one.
pub(crate) const PROGRAM: &str = "glassraft-conformance";

pub(crate) fn chore(mut args: Parser) -> Result<()> {
    let words: Vec<_> = args.raw_args()?.collect();
    let tools = set_up(&[Tool::Etcd])?;
    programs::build(&["glassraft", PROGRAM])?;
    let mut compare = command(programs::file(PROGRAM));
    check(tools.on_path(&mut compare).args(words))
}
