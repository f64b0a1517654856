//! The tests of `etcd3` for JavaScript. Version 1.0.2 is the last whose package has them. They run with the client of
//! the version that `tests/clients/javascript/` pins.

use super::{Cluster, change_address, fresh_copy, run};
use crate::run::{command, copy_folder};
use crate::setup::clients;
use crate::ui::say;
use anyhow::{Context, Result, bail};
use std::fs;
use std::path::{Path, PathBuf};

pub(super) fn test() -> Result<()> {
    let Some(modules) = clients::tests_of_etcd3()? else {
        say("skipping the tests of etcd3 because Node.js or npm is not installed");
        return Ok(());
    };
    let client = fresh_copy(&modules.join("etcd3"), "etcd3-for-javascript")?;
    let tests = client.join("lib/test");
    copy_folder(&modules.join("etcd3-with-tests/lib/src/test"), &tests)?;
    // The tests make policies for retries with the version of their time. The client has a later one beside it.
    let policies = tests.join("node_modules/cockatiel");
    copy_folder(&modules.join("cockatiel"), &policies)?;
    let mut cluster = Cluster::start_with(&["--tls"])?;
    copy_certificates(&mut cluster, &client.join("src/test/certs"))?;
    // gRPC sends the host as the name of the TLS server, for which Node.js refuses an IP address. That applies to the tests' proxy, too.
    let address = format!("localhost:{}", cluster.port());
    change_address(&tests.join("util.js"), "`${this.host}:", "`localhost:")?;
    let mut suite = command("node");
    suite
        .arg(modules.join("mocha/bin/mocha.js"))
        // Some tests leave connections open.
        .args(["--exit", "--timeout=20000"])
        .args(["--require=lib/test/_setup.js", "lib/test/*.test.js"])
        .current_dir(client)
        .env("NODE_PATH", modules)
        .env("ETCD_VERSION", "3.7.4")
        .env("ETCD_ADDR", address);
    run("the tests of etcd3 for JavaScript", &mut suite)
}

/// Puts the certificates of a cluster where the tests have those of their etcd. A proxy in the tests needs the key, too.
fn copy_certificates(cluster: &mut Cluster, to: &Path) -> Result<()> {
    let made = folder_of_certificates(cluster)?;
    for (file, copy) in [
        ("ca.crt", "certs/ca.crt"),
        ("server.crt", "certs/etcd0.localhost.crt"),
        ("server.key", "private/etcd0.localhost.key"),
    ] {
        let copy = to.join(copy);
        fs::create_dir_all(copy.parent().context("the path has no parent folder")?)?;
        fs::copy(made.join(file), copy)?;
    }
    Ok(())
}

/// The folder of the cluster's certificates. The cluster prints the flags for etcdctl, one of which names a file in it.
fn folder_of_certificates(cluster: &mut Cluster) -> Result<PathBuf> {
    for line in cluster.output.by_ref() {
        if let Some((_, flags)) = line?.split_once("--cacert ") {
            let (file, _) = flags
                .split_once(" --")
                .context("expected another flag after --cacert")?;
            let file = Path::new(file.trim_matches(['"', '\'']));
            return Ok(file
                .parent()
                .context("the path has no parent folder")?
                .to_owned());
        }
    }
    bail!("`glassraft live --tls' did not print the path of a certificate")
}
