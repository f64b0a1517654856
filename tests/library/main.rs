//! Follows docs/library.md as a user would, in a package outside the workspace.
//!
//! Such a package compiles the whole core again, which only a full run waits for. Otherwise cargo resolves its manifest,
//! and its programs are linked with the core that the other tests have compiled.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use glassraft_sample::{is_full, report};
use serde_json::Value;
use tempfile::TempDir;

const PAGE: &str = include_str!("../../docs/library.md");

/// Where the page expects the clone.
const CLONE: &str = "../glassraft";

/// A package with the manifest of the page.
struct Package(TempDir);

/// What a program and its compiler have printed.
struct Printed {
    output: String,
    warnings: String,
}

impl Package {
    fn new() -> Self {
        let folder = TempDir::new().unwrap();
        let clone = root().to_str().unwrap().replace('\\', "/");
        let manifest = code_block("toml").replace(CLONE, &clone);
        fs::write(folder.path().join("Cargo.toml"), manifest).unwrap();
        // With the versions of the workspace, nothing has to be downloaded.
        fs::copy(root().join("Cargo.lock"), folder.path().join("Cargo.lock")).unwrap();
        fs::create_dir(folder.path().join("src")).unwrap();
        Self(folder)
    }

    /// Makes a program the package's `main.rs`, runs it successfully, and returns its output.
    fn run(&self, program: &str, arguments: &[&str]) -> String {
        fs::write(self.0.path().join("src/main.rs"), program).unwrap();
        if is_full() {
            return printed(self.cargo("run").arg("--").args(arguments)).output;
        }
        let file = self.0.path().join("program");
        let mut rustc = Command::new("rustc");
        rustc
            .current_dir(root())
            .arg("--edition=2024")
            .arg(self.0.path().join("src/main.rs"));
        rustc.args(options_for_compiled_core());
        printed(rustc.arg("-o").arg(&file));
        printed(Command::new(file).args(arguments)).output
    }

    fn cargo(&self, subcommand: &str) -> Command {
        // The target folder and the settings of the workspace let cargo reuse the dependencies that have the same
        // features there, and keep the rest for the next time.
        let target = Path::new(env!("CARGO_TARGET_TMPDIR")).parent().unwrap();
        let mut cargo = Command::new(env!("CARGO"));
        cargo
            .args([subcommand, "--offline", "--color=never"])
            .current_dir(self.0.path())
            .env("CARGO_TARGET_DIR", target)
            .env("CARGO_PROFILE_DEV_DEBUG", "false")
            .env("CARGO_PROFILE_DEV_LTO", "off")
            .env("CARGO_INCREMENTAL", "0");
        cargo
    }
}

/// Runs a command successfully.
fn printed(command: &mut Command) -> Printed {
    let result = command.output().unwrap();
    let warnings = String::from_utf8(result.stderr).unwrap();
    assert!(result.status.success(), "{warnings}");
    let output = String::from_utf8(result.stdout).unwrap();
    Printed { output, warnings }
}

/// The options with which rustc finds `glassraft-core` and its dependencies as `cargo test` compiles them.
fn options_for_compiled_core() -> Vec<String> {
    let mut build = Command::new(env!("CARGO"));
    build.args([
        "test",
        "--locked",
        "--no-run",
        "--example=failover",
        "--message-format=json",
    ]);
    let Printed { output, .. } = printed(build.current_dir(root()));
    let mut options = Vec::new();
    for line in output.lines() {
        let message: Value = serde_json::from_str(line).unwrap();
        let files = message["filenames"].as_array().into_iter().flatten();
        for file in files.map(|name| Path::new(name.as_str().unwrap())) {
            options.push(format!("-Ldependency={}", file.parent().unwrap().display()));
            if message["target"]["name"] == "glassraft_core" {
                options.push(format!("--extern=glassraft_core={}", file.display()));
            }
        }
    }
    options
}

fn root() -> PathBuf {
    let mut folders = Path::new(env!("CARGO_MANIFEST_DIR")).ancestors();
    folders.nth(2).unwrap().to_owned()
}

/// The page's first block of code in a language.
fn code_block(language: &str) -> &'static str {
    let (_, rest) = PAGE.split_once(&format!("```{language}\n")).unwrap();
    rest.split_once("```").unwrap().0
}

/// This is a single test, because the programs take turns in one package, for which the library is compiled once.
#[test]
fn programs_outside_the_workspace_build_and_run() {
    if !is_full() {
        report("uses the core as the workspace has compiled it");
    }
    let package = Package::new();
    the_first_program_prints_what_the_page_says(&package);
    one_example_inspects_the_link_of_the_other(&package);
}

fn the_first_program_prints_what_the_page_says(package: &Package) {
    let output = package.run(code_block("rust"), &[]);
    assert_eq!(output, code_block("text"));
    let Printed {
        output: tree,
        warnings,
    } = printed(&mut package.cargo("tree"));
    assert!(
        tree.contains("glassraft-core") && !tree.contains("protobuf-build"),
        "{tree}"
    );
    // Cargo only warns of a patch that does not apply, and then looks for a protobuf compiler, which may be installed.
    assert!(!warnings.contains("was not used"), "{warnings}");
}

fn one_example_inspects_the_link_of_the_other(package: &Package) {
    let measured = package.run(include_str!("../../examples/failover.rs"), &[]);
    let [fastest, median, slowest, link] = measured.lines().collect::<Vec<_>>()[..] else {
        panic!("{measured}");
    };
    assert!(number(fastest) > 0, "{measured}");
    assert!(
        [fastest, median, slowest].map(number).is_sorted(),
        "{measured}"
    );

    let report = package.run(include_str!("../../examples/inspect.rs"), &[link]);
    let [first_leader, crash, next_leader, verdicts @ ..] = &report.lines().collect::<Vec<_>>()[..]
    else {
        panic!("{report}");
    };
    assert!(
        first_leader.contains("leads") && next_leader.contains("leads"),
        "{report}"
    );
    assert!(crash.ends_with("crashes"), "{report}");
    // Each of the three times is rounded down to milliseconds.
    let gap = number(next_leader) - number(crash);
    assert!(gap.abs_diff(number(slowest)) <= 1, "{measured}{report}");
    assert!(verdicts.contains(&"Election Safety: held"), "{report}");
    assert!(
        verdicts.iter().all(|line| line.ends_with(": held")),
        "{report}"
    );
}

/// The first number in a line.
fn number(line: &str) -> u64 {
    let mut words = line.split_whitespace();
    words.find_map(|word| word.parse().ok()).unwrap()
}
