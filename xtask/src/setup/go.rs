//! Go's own programs, for the recorder of `glassraft record` and the lab on which it is tested.

use super::cache::Cache;
use super::{Missing, etcd};
use crate::run::output;
use anyhow::{Context, Result};
use std::path::PathBuf;

/// The folder with `go` and `gofmt`.
pub(super) fn find_or_install(cache: &Cache, missing: &mut Missing) -> Result<Option<PathBuf>> {
    let Some(mut go) = etcd::go(cache, missing)? else {
        return Ok(None);
    };
    let root = output(go.args(["env", "GOROOT"])).context("`go env GOROOT' failed")?;
    Ok(Some(PathBuf::from(root).join("bin")))
}
