//! Clients of etcd, installed by the package managers of their languages. The tests leave out a client whose language
//! is not installed.

use super::cache::Cache;
use super::{Missing, etcd, npm};
use crate::run::which;
use anyhow::Result;
use std::path::{Path, PathBuf};
use std::process::Command;

/// The folders in the cache, named after the versions that `tests/clients/` pins.
const JETCD: &str = "jetcd-0.8.7";
const ETCD3: &str = "npm-etcd3-1.1.2";
const TESTS_OF_ETCD3: &str = "npm-tests-of-etcd3-1.0.2";

/// The Maven goal that copies dependencies. It names its version, because Maven would take one that depends on Maven's own.
const COPY: &str = "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies";

/// The command `go`, if it can be had. It gets the clients for Go while it compiles a program.
pub(crate) fn go() -> Result<Option<Command>> {
    etcd::go(&Cache::open()?, &mut Missing::default())
}

/// The folder with the client for Java and all that it needs, if there are a JDK and Maven.
pub(crate) fn jetcd() -> Result<Option<PathBuf>> {
    let Some(maven) = which("mvn") else {
        return Ok(None);
    };
    if which("javac").is_none() {
        return Ok(None);
    }
    let project = crate::root()
        .join("tests/clients/java/pom.xml")
        .canonicalize()?;
    let install = |folder: &Path| {
        let mut install = Command::new(maven);
        install
            .args(["--batch-mode", "--quiet", COPY, "--file"])
            .arg(project);
        install.arg(format!("-DoutputDirectory={}", folder.display()));
        install
    };
    Cache::open()?
        .install(JETCD, "half a minute", install)
        .map(Some)
}

/// The folder with the client for JavaScript and all that it needs, if there are Node.js and npm.
pub(crate) fn etcd3() -> Result<Option<PathBuf>> {
    npm::install(&Cache::open()?, ETCD3, "tests/clients/javascript")
}

/// The folder with the client for JavaScript, its tests and what those need, if there are Node.js and npm.
pub(crate) fn tests_of_etcd3() -> Result<Option<PathBuf>> {
    npm::install(
        &Cache::open()?,
        TESTS_OF_ETCD3,
        "tests/clients/javascript/suite",
    )
}
