//! `cargo xtask claims`: random runs, in which everything that the views say is checked.

use crate::run::{cargo, check};
use anyhow::{Result, bail};
use lexopt::{Arg, Parser, ValueExt as _};

pub(crate) fn chore(mut args: Parser) -> Result<()> {
    let mut seeds = "0..2000".to_owned();
    while let Some(arg) = args.next()? {
        match arg {
            Arg::Long("seeds") => seeds = args.value()?.string()?,
            other => return Err(other.unexpected().into()),
        }
    }
    let ends = seeds
        .split_once("..")
        .and_then(|(first, end)| Some((first.parse().ok()?, end.parse().ok()?)));
    if !matches!(ends, Some::<(u64, u64)>((first, end)) if first < end) {
        bail!("--seeds {seeds}: expected a range such as 0..2000");
    }
    let mut tests = cargo();
    tests.env("GLASSRAFT_SEEDS", seeds);
    tests.args(["test", "--locked", "--package", "glassraft-web", "claims"]);
    check(tests.args(["--", "--nocapture"]))
}
