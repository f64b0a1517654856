//! The programs of Kubernetes: those on the search path, or compiled from the version that `tests/tools/kubernetes/go.mod`
//! pins.

use super::cache::Cache;
use super::{Missing, etcd};
use crate::run::which;
use anyhow::{Context, Result};
use std::path::PathBuf;

/// The folder in the cache. It has the version in `tests/tools/kubernetes/go.mod`.
const TOOL: &str = "kubernetes-1.37.3";

const PROGRAMS: [&str; 2] = ["kube-apiserver", "kubectl"];

/// The server and `kubectl`.
#[derive(Debug)]
pub(crate) struct Kubernetes {
    pub(crate) server: PathBuf,
    pub(crate) kubectl: PathBuf,
}

/// Finds the programs, or compiles them.
pub(crate) fn find_or_install() -> Result<Kubernetes> {
    if let [Some(server), Some(kubectl)] = PROGRAMS.map(which) {
        return Ok(Kubernetes { server, kubectl });
    }
    let cache = Cache::open()?;
    let folder = match cache.get(TOOL) {
        Some(folder) => folder,
        None => {
            let mut missing = Missing::default();
            let mut go = etcd::go(&cache, &mut missing)?.with_context(|| missing.text())?;
            let source = crate::root()
                .join("tests/tools/kubernetes")
                .canonicalize()
                .context("tests/tools/kubernetes")?;
            cache.install(TOOL, "3 to 15 minutes on two cores", |folder| {
                // The option -C has to be the first.
                go.arg("-C").arg(source).args(["build", "-v", "-o"]);
                // A folder for several programs ends with a slash.
                go.arg(folder.join(""));
                go.args(PROGRAMS.map(|name| format!("k8s.io/kubernetes/cmd/{name}")));
                go
            })?
        }
    };
    let [server, kubectl] = PROGRAMS.map(|name| {
        let file = folder.join(format!("{name}{}", std::env::consts::EXE_SUFFIX));
        which(name).unwrap_or(file)
    });
    Ok(Kubernetes { server, kubectl })
}
