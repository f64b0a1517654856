//! Programs that use etcd as services do, each by the client of a language (`tests/clients/`). They have to print the
//! same on a real etcd and here.

use super::{etcd3, folder, run};
use crate::run::{check, command};
use crate::setup::{GO_BUILD_FAST, Tools, clients};
use crate::ui::say;
use crate::{conformance, programs};
use anyhow::Result;
use std::path::Path;
use std::process::Command;
use std::thread;

/// A client, and the program that uses it.
struct Client {
    name: &'static str,
    language: &'static str,
    /// Adds the program to the command that compares its output. Returns false if the language is not installed.
    add: fn(&mut Command, &Path) -> Result<bool>,
}

const CLIENTS: [Client; 4] = [
    Client {
        name: "clientv3",
        language: "Go",
        add: clientv3,
    },
    Client {
        name: "jetcd",
        language: "Java with Maven",
        add: jetcd,
    },
    Client {
        name: "etcd3 for JavaScript",
        language: "Node.js with npm",
        add: etcd3_for_javascript,
    },
    Client {
        name: "etcd3 for Python",
        language: "Python",
        add: etcd3_for_python,
    },
];

/// Runs all programs at the same time, because they mostly wait.
pub(super) fn test(tools: &Tools, python: &Path) -> Result<()> {
    let mut suites = Vec::new();
    for client in CLIENTS {
        let mut suite = command(programs::file(conformance::PROGRAM));
        // An error names the step; a backtrace adds nothing.
        tools.on_path(&mut suite).env("RUST_LIB_BACKTRACE", "0");
        suite.arg("--client");
        if (client.add)(&mut suite, python)? {
            suites.push((client.name, suite));
        } else {
            say(format_args!(
                "{} is not installed; skipping {}",
                client.language, client.name
            ));
        }
    }
    thread::scope(|scope| {
        let suites: Vec<_> = suites
            .iter_mut()
            .map(|(name, suite)| scope.spawn(|| run(name, suite)))
            .collect();
        let results = suites
            .into_iter()
            .map(|suite| suite.join().expect("a suite does not panic"));
        results.collect()
    })
}

fn clientv3(suite: &mut Command, _: &Path) -> Result<bool> {
    let Some(mut go) = clients::go()? else {
        return Ok(false);
    };
    let program = folder()?.join(format!("steps{}", std::env::consts::EXE_SUFFIX));
    let source = crate::root().join("tests/clients/go");
    // The option -C has to be the first.
    go.arg("-C").arg(source).arg("build").args(GO_BUILD_FAST);
    check(go.arg("-o").arg(&program))?;
    suite.arg(program);
    Ok(true)
}

fn jetcd(suite: &mut Command, _: &Path) -> Result<bool> {
    let Some(folder) = clients::jetcd()? else {
        return Ok(false);
    };
    let classes = self::folder()?.join("java");
    let path = std::env::join_paths([&folder.join("*"), &classes])?;
    let mut compile = command("javac");
    compile
        .arg("-d")
        .arg(&classes)
        .arg("--class-path")
        .arg(&path);
    check(compile.arg("tests/clients/java/Steps.java"))?;
    // The program ends before faster code would pay.
    suite.args(["java", "-XX:TieredStopAtLevel=1", "--class-path"]);
    suite.arg(path).arg("Steps");
    Ok(true)
}

fn etcd3_for_javascript(suite: &mut Command, _: &Path) -> Result<bool> {
    let Some(folder) = clients::etcd3()? else {
        return Ok(false);
    };
    suite.args(["node", "tests/clients/javascript/steps.js"]);
    suite.env("NODE_PATH", folder);
    Ok(true)
}

fn etcd3_for_python(suite: &mut Command, python: &Path) -> Result<bool> {
    suite.args(["python3", "tests/clients/python/steps.py"]);
    suite.env("PYTHONPATH", python.join(etcd3::PACKAGES));
    suite.env("PYTHONDONTWRITEBYTECODE", "1");
    Ok(true)
}
