//! The tests of etcd's client for Go, from etcd's module of tests. They run unchanged beside packages of ours, which
//! start a live cluster where etcd's start members (`tests/clients/go/suite/`).

use super::{folder, fresh_copy, run};
use crate::programs;
use crate::run::output;
use crate::setup::{GO_BUILD_FAST, clients};
use crate::ui::{Stopwatch, say};
use anyhow::{Context, Result};
use serde_json::Value;
use std::fs;
use std::path::{Path, PathBuf};

const NAME: &str = "clientv3's own tests";

const MODULE: &str = "go.etcd.io/etcd/tests/v3@v3.7.4";

/// The files, by folder; a folder without names is taken as a whole. The others need more of etcd's server than a live
/// cluster has. The folders whose tests take longest come first, so that they begin first.
const FILES: [(&str, &[&str]); 9] = [
    ("integration/clientv3/lease", &[]),
    (
        "integration/clientv3/watch",
        &["v3_watch_test", "watch_fragment_test", "watch_test"],
    ),
    (
        "integration/clientv3/connectivity",
        &[
            "main_test",
            "network_partition_test",
            "server_shutdown_test",
        ],
    ),
    (
        "integration",
        &[
            "main_test",
            "txn_range_consistency_test",
            "v3_auth_test",
            "v3_election_test",
            "v3_kv_test",
            "v3_stm_test",
        ],
    ),
    (
        "integration/clientv3",
        &[
            "kv_test",
            "main_test",
            "metrics_test",
            "mirror_auth_test",
            "mirror_test",
            "namespace_test",
            "ordering_kv_test",
            "ordering_util_test",
            "txn_test",
            "user_test",
            "util",
        ],
    ),
    ("integration/clientv3/concurrency", &[]),
    ("integration/clientv3/examples", &[]),
    ("integration/clientv3/experimental/recipes", &[]),
    ("integration/clientv3/naming", &[]),
];

/// Tests that cannot pass, or not always. `docs/measurements.md` has the reasons.
const SKIPPED: [&str; 10] = [
    "TestBalancerSupportLearner",
    "TestBalancerUnderServerStopInflightSerializableGetOnRestart",
    "TestDetectKvOrderViolation",
    "TestDetectTxnOrderViolation",
    "TestKVForLearner",
    "TestKVLargeRequests",
    "TestKVPutWithRequireLeader",
    "TestUnresolvableOrderViolation",
    "TestV3AuthWithLeaseRevokeWithRootJWT",
    "TestV3WatchProgressWaitsForSync",
];

pub(super) fn test() -> Result<()> {
    let Some(mut go) = clients::go()? else {
        say(format_args!("skipping {NAME} because Go is not installed"));
        return Ok(());
    };
    let suite = fresh_copy(&crate::root().join("tests/clients/go/suite"), "clientv3")?;
    copy_tests(&downloaded()?, &suite)?;
    // Four folders at once, so that the last ends with the first, which takes longest. They mostly wait.
    go.args(["test", "-v", "-count=1", "-p=4"])
        .args(GO_BUILD_FAST)
        // Vet would analyse every dependency again, to judge packages that are mostly etcd's own.
        .arg("-vet=off")
        .arg(format!("-skip=^({})$", SKIPPED.join("|")))
        .args(FILES.map(|(folder, _)| format!("./{folder}")))
        .current_dir(suite)
        .env("GLASSRAFT", programs::file("glassraft").canonicalize()?);
    let time = Stopwatch::start();
    run(NAME, &mut go)?;
    let log = fs::read_to_string(folder()?.join(format!("{NAME}.log")))?;
    let count = |result| log.lines().filter(|line| line.starts_with(result)).count();
    let passed = count("--- PASS");
    let skipped = count("--- SKIP");
    say(format_args!(
        "{NAME}: {passed} passed, {skipped} skipped ({})",
        time.read()
    ));
    Ok(())
}

/// The folder of the module, which Go downloads if it is missing.
fn downloaded() -> Result<PathBuf> {
    let mut go = clients::go()?.context("Go is not installed")?;
    let module = output(go.args(["mod", "download", "-json", MODULE]));
    let module: Value = serde_json::from_str(&module.context("`go mod download' failed")?)?;
    Ok(module["Dir"]
        .as_str()
        .context("`go mod download' did not report the module's folder")?
        .into())
}

fn copy_tests(module: &Path, suite: &Path) -> Result<()> {
    for (folder, names) in FILES {
        fs::create_dir_all(suite.join(folder))?;
        for file in fs::read_dir(module.join(folder))? {
            let name = file?.file_name().into_string().unwrap_or_default();
            if names.is_empty() || names.contains(&name.trim_end_matches(".go")) {
                // A copied file would be as read-only as the module.
                let text = fs::read(module.join(folder).join(&name))?;
                fs::write(suite.join(folder).join(name), text)?;
            }
        }
    }
    Ok(())
}
