//! `cargo xtask test`: every check and test, in the order in which they fail soonest.

use crate::api;
use crate::book;
use crate::build;
use crate::clients;
use crate::conformance;
use crate::head_start::HeadStart;
use crate::page::{self, Purpose};
use crate::programs;
use crate::run::{cargo, check, command};
use crate::setup::{self, Need, Tools, set_up};
use crate::soak::Soak;
use crate::ui::{Elapsed, Stopwatch, say};
use crate::wasm;
use anyhow::{Result, bail};
use lexopt::{Parser, ValueExt as _};
use std::cell::RefCell;
use std::process::Command;

/// A step of the test run.
#[derive(Debug)]
struct Step {
    name: &'static str,
    what: &'static str,
    run: fn(&Shared) -> Result<()>,
}

const STEPS: [Step; 13] = [
    Step {
        name: "fmt",
        what: "formatting",
        run: fmt,
    },
    Step {
        name: "eslint",
        what: "the linter for JavaScript",
        run: eslint,
    },
    Step {
        name: "clippy",
        what: "clippy, native and wasm",
        run: clippy,
    },
    Step {
        name: "doc",
        what: "documentation",
        run: doc,
    },
    Step {
        name: "native",
        what: "native tests",
        run: native,
    },
    Step {
        name: "api",
        what: "compatibility with the released Rust API",
        run: |_| api::check(),
    },
    Step {
        name: "conformance",
        what: "260 random programs, compared with a real etcd",
        run: conformance,
    },
    Step {
        name: "clients",
        what: "the test suites of etcd clients, against a simulated cluster",
        run: |all| clients::test(&all.tools),
    },
    Step {
        name: "build",
        what: "the app's release build and its size",
        run: |_| build::build_page(),
    },
    Step {
        name: "book",
        what: "the manual and its links",
        run: |_| book::build(None),
    },
    Step {
        name: "wasm",
        what: "wasm tests in the browser",
        run: wasm,
    },
    Step {
        name: "browser",
        what: "browser tests of the built app",
        run: browser,
    },
    Step {
        name: "soak",
        what: "600 random runs with every kind of fault",
        run: soak,
    },
];

/// What clippy reads. Not among all targets are those with `test = false`, which have steps of their own.
const CLIPPY: [&str; 5] = [
    "--workspace --all-targets",
    "--workspace --test browser --test example",
    "--target wasm32-unknown-unknown -p glassraft-core -p glassraft-web -p glassraft-tests --all-targets",
    "--target wasm32-unknown-unknown -p glassraft-core -p glassraft-web -p glassraft-tests --test wasm_benchmarks",
    "--target wasm32-unknown-unknown -p glassraft-documents",
];

/// The steps with tests that compare with a real etcd.
const STEPS_WITH_ETCD: [&str; 4] = ["native", "conformance", "clients", "browser"];

/// The tests that also run in wasm.
const TESTS_IN_WASM: [&str; 2] = ["golden", "hashes"];

/// The input of every step.
#[derive(Debug)]
struct Shared {
    tools: Tools,
    /// Run only tests whose name contains one of these. Empty: run all.
    names: Vec<String>,
    /// Whether the tests that usually take a sample of their cases check all of them.
    is_full: bool,
    /// Whether the random runs are one of the steps.
    has_soak: bool,
    /// The random runs, while other steps run.
    soak: RefCell<Option<Soak>>,
}

pub(crate) fn chore(args: Parser) -> Result<()> {
    let time = Stopwatch::start();
    let Choice {
        steps,
        names,
        is_full,
    } = parse(args)?;
    let mut names_of_steps = steps.iter().map(|step| step.name);
    let etcd = names_of_steps.any(|name| STEPS_WITH_ETCD.contains(&name));
    let all = Shared {
        tools: set_up(Need::Tests { etcd })?,
        names,
        is_full,
        has_soak: steps.iter().any(|step| step.name == "soak"),
        soak: RefCell::new(None),
    };
    say(format_args!("set-up complete ({})", time.read()));
    let has_step = |name: &str| steps.iter().any(|step| step.name == name);
    let mut head_starts = Vec::new();
    if has_step("native") && has_step("wasm") {
        // One build for both would give the page other features than its own step does.
        head_starts.push(HeadStart::start("rustc", Purpose::Publish.arguments())?);
        head_starts.push(HeadStart::start("build", wasm_tests())?);
    }
    let mut done: Vec<(&str, Elapsed)> = Vec::new();
    for (number, step) in steps.iter().enumerate() {
        println!();
        say(format_args!(
            "step {} of {}: {} ({})",
            number + 1,
            steps.len(),
            step.name,
            step.what
        ));
        let step_time = Stopwatch::start();
        let result = (step.run)(&all);
        done.push((step.name, step_time.read()));
        if let Err(error) = result {
            print_summary(&done, Some(step.name));
            return Err(error.context(format!("step {}", step.name)));
        }
    }
    print_summary(&done, None);
    say(format_args!(
        "all {} steps passed ({})",
        steps.len(),
        time.read()
    ));
    Ok(())
}

/// What the command line asks for.
struct Choice {
    steps: Vec<&'static Step>,
    /// The names after `--`.
    names: Vec<String>,
    is_full: bool,
}

fn parse(mut args: Parser) -> Result<Choice> {
    let mut is_full = false;
    let mut wanted = Vec::new();
    // lexopt hides the `--` between steps and names, so read the raw arguments.
    let mut raw = args.raw_args()?;
    while let Some(word) = raw.next_if(|word| word != "--") {
        if word == "--full" {
            is_full = true;
        } else {
            wanted.push(word.string()?);
        }
    }
    let names = raw
        .skip(1)
        .map(lexopt::ValueExt::string)
        .collect::<Result<Vec<_>, _>>()?;
    for word in &wanted {
        if !STEPS.iter().any(|step| step.name == word) {
            bail!(
                "there is no step {word:?}; the steps are {}",
                STEPS.map(|step| step.name).join(" ")
            );
        }
    }
    let is_wanted = |step: &&Step| {
        if !wanted.is_empty() {
            wanted.iter().any(|word| word == step.name)
        } else {
            names.is_empty() || matches!(step.name, "native" | "wasm" | "browser")
        }
    };
    Ok(Choice {
        steps: STEPS.iter().filter(is_wanted).collect(),
        names,
        is_full,
    })
}

fn fmt(_: &Shared) -> Result<()> {
    check(cargo().args(["fmt", "--all", "--check"]))
}

fn eslint(_: &Shared) -> Result<()> {
    let modules = setup::eslint::find_or_install()?;
    let mut eslint = command("node");
    eslint.arg(modules.join("eslint/bin/eslint.js"));
    eslint.args(["--config", "tests/eslint/eslint.config.cjs"]);
    check(eslint.arg("--max-warnings=0").env("NODE_PATH", modules))
}

fn clippy(_: &Shared) -> Result<()> {
    for targets in CLIPPY {
        let mut clippy = cargo();
        clippy.args(["clippy", "--locked"]).args(targets.split(' '));
        check(clippy.args(["--", "-D", "warnings"]))?;
    }
    Ok(())
}

fn doc(_: &Shared) -> Result<()> {
    let mut doc = cargo();
    doc.args([
        "doc",
        "--workspace",
        "--no-deps",
        "--document-private-items",
        "--locked",
    ]);
    check(doc.env("RUSTDOCFLAGS", "-D warnings"))
}

fn native(all: &Shared) -> Result<()> {
    // The steps before this one fail sooner, and those after it leave processors idle.
    if all.has_soak {
        all.soak.replace(Some(Soak::start()?));
    }
    check(&mut tests(all, &[]))
}

/// Waits for the random runs, or starts them if this is the only step.
fn soak(all: &Shared) -> Result<()> {
    match all.soak.take() {
        Some(soak) => soak.finish(),
        None => Soak::start()?.finish(),
    }
}

fn conformance(all: &Shared) -> Result<()> {
    programs::build(&["glassraft", conformance::PROGRAM])?;
    let compare = || {
        let mut compare = command(programs::file(conformance::PROGRAM));
        all.tools.on_path(&mut compare);
        compare
    };
    check(&mut compare())?;
    check(compare().args(["--grpc", "--programs", "60", "--seed", "2"]))?;
    check(compare().args(["--lines", "100"]))
}

fn wasm(all: &Shared) -> Result<()> {
    let mut tests = wasm::tests(&all.tools)?;
    tests.args(wasm_tests());
    if !all.names.is_empty() {
        tests.arg("--").args(&all.names);
    }
    check(&mut tests)
}

/// Chooses the tests for wasm. With the profile and the features of the page, they share its compiled core.
fn wasm_tests() -> impl Iterator<Item = &'static str> {
    let packages = ["--package", "glassraft-web", "--package", "glassraft-tests"];
    let tests = TESTS_IN_WASM.into_iter().flat_map(|name| ["--test", name]);
    ["--profile", "web"]
        .into_iter()
        .chain(packages)
        .chain(tests)
}

fn browser(all: &Shared) -> Result<()> {
    page::build_if_stale()?;
    // Some tests open the page that this program serves.
    programs::build(&["glassraft"])?;
    check(&mut tests(all, &["--test", "browser"]))
}

fn tests(all: &Shared, which: &[&str]) -> Command {
    let mut tests = programs::test();
    all.tools.on_path(&mut tests);
    tests.arg("--no-fail-fast").args(which);
    // A test that returns an error names the condition it waited for; a backtrace adds nothing.
    tests.env("RUST_LIB_BACKTRACE", "0");
    tests.envs(all.is_full.then_some(("GLASSRAFT_FULL", "1")));
    tests.arg("--").args(&all.names);
    tests
}

fn print_summary(done: &[(&str, Elapsed)], failed: Option<&str>) {
    println!();
    for (name, time) in done {
        let verdict = if Some(*name) == failed {
            "FAILED"
        } else {
            "passed"
        };
        println!("  {verdict}  {name:<11} {time:>12}");
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn chosen(words: &[&str]) -> Result<(Vec<&'static str>, Vec<String>)> {
        let Choice { steps, names, .. } = parse(Parser::from_args(words))?;
        Ok((steps.iter().map(|step| step.name).collect(), names))
    }

    #[test]
    fn steps_are_chosen_by_name_and_kept_in_order() {
        assert_eq!(chosen(&[]).unwrap().0.len(), STEPS.len());
        assert_eq!(chosen(&["wasm", "fmt"]).unwrap().0, ["fmt", "wasm"]);
        assert!(chosen(&["frob"]).is_err());
    }

    #[test]
    fn a_full_run_can_be_limited_to_steps_and_names() {
        let is_full = |words: &[&str]| parse(Parser::from_args(words)).unwrap().is_full;
        assert!(is_full(&["--full"]) && !is_full(&["browser"]));
        assert_eq!(chosen(&["--full"]).unwrap().0.len(), STEPS.len());
        let limited = chosen(&["browser", "--full", "--", "a"]).unwrap();
        assert_eq!(limited, (vec!["browser"], vec!["a".to_owned()]));
    }

    #[test]
    fn every_test_for_wasm_runs_there() {
        let files = std::fs::read_dir(crate::root().join("tests")).unwrap();
        let paths = files.map(|file| file.unwrap().path());
        let for_wasm = paths.filter(|path| {
            std::fs::read_to_string(path).is_ok_and(|text| text.contains("wasm_bindgen_test"))
        });
        let mut names: Vec<String> = for_wasm
            .map(|path| path.file_stem().unwrap().to_str().unwrap().to_owned())
            .filter(|name| name != "wasm_benchmarks")
            .collect();
        names.sort_unstable();
        assert_eq!(names, TESTS_IN_WASM);
    }

    #[test]
    fn names_of_tests_choose_the_steps_that_have_tests() {
        let (steps, names) = chosen(&["--", "golden"]).unwrap();
        assert_eq!(
            (steps, names),
            (vec!["native", "wasm", "browser"], vec!["golden".to_owned()])
        );
        assert_eq!(chosen(&["browser", "--", "a", "b"]).unwrap().0, ["browser"]);
    }
}
