//! The steps of a test run, each with the tools that it needs.

use crate::run::{cargo, check, command, output, with_low_priority};
use crate::setup::Tool::{
    self, Axe, Chromium, Etcd, Firefox, Fonts, Go, Node, Python, Readers, WasmRunner, WasmTarget,
};
use crate::setup::{self, Tools};
use crate::soak::Soak;
use crate::{book, build, clients, conformance, page, programs, rustdoc, smoke, wasm};
use anyhow::{Context, Result, ensure};
use glassraft_launcher::Purpose;
use glassraft_webdriver::{Driver, SHARED_DRIVER};
use std::cell::Cell;
use std::process::Command;
use std::{env, thread};

pub(super) struct Step {
    pub(super) name: &'static str,
    pub(super) what: &'static str,
    pub(super) tools: &'static [Tool],
    pub(super) run: fn(&Input<'_>) -> Result<()>,
}

/// Which tests and which of their cases are to run.
pub(super) struct Cases {
    /// Only the tests whose name contains one of these texts run. If the list is empty, all tests run.
    pub(super) names: Vec<String>,
    /// Whether the tests that usually take a sample of their cases check all of them.
    pub(super) is_full: bool,
    /// Whether a plain `cargo test` has just run, so that its tests need no repeating.
    pub(super) follows_cargo_test: bool,
    /// The seed of the samples.
    pub(super) seed: u32,
}

impl Cases {
    /// Which build of the app is tested. Optimising the published one takes longer than all browser tests.
    pub(super) fn purpose(&self) -> Purpose {
        if self.is_full {
            Purpose::Publish
        } else {
            Purpose::Run
        }
    }
}

/// What a step works with.
pub(super) struct Input<'a> {
    pub(super) tools: Tools,
    pub(super) cases: &'a Cases,
    /// The random runs, if they were started beside earlier steps.
    pub(super) soak: &'a Cell<Option<Soak>>,
}

/// The steps that need nothing but Rust, in the order in which they fail soonest.
pub(super) static BASIC: [Step; 3] = [
    Step {
        name: "fmt",
        what: "formatting",
        tools: &[],
        run: fmt,
    },
    Step {
        name: "clippy",
        what: "clippy for native code",
        tools: &[],
        run: |_| {
            NATIVE_TARGETS
                .iter()
                .try_for_each(|targets| check_beside_the_app(&clippy(targets)?))
        },
    },
    Step {
        name: "native",
        what: "native tests",
        tools: &[],
        run: native,
    },
];

/// The steps that `--all` adds. Those that mostly wait come early, so that the app is compiled meanwhile.
pub(super) static FURTHER: [Step; 16] = [
    Step {
        name: "eslint",
        what: "the linter for JavaScript",
        tools: &[Node],
        run: eslint,
    },
    Step {
        name: "stylelint",
        what: "the linter for style sheets",
        tools: &[Node],
        run: stylelint,
    },
    Step {
        name: "go",
        what: "gofmt, go vet and the tests of the recorder and its stand-in lab",
        tools: &[Go],
        run: go,
    },
    Step {
        name: "actionlint",
        what: "the linter for the workflows",
        tools: &[Go],
        run: actionlint,
    },
    Step {
        name: "interop",
        what: "the program with a real etcd, with nodes in Python and JavaScript, and with a lab in Go",
        tools: &[Python, Node, Go, Etcd],
        run: interop,
    },
    Step {
        name: "conformance",
        what: "random programs, compared with a real etcd",
        tools: &[Etcd],
        run: conformance,
    },
    Step {
        name: "clients",
        what: "the fixtures for test suites, and with --full the suites of etcd's clients",
        tools: &[Python, Node, Etcd],
        run: |input| clients::test(&input.tools, input.cases.is_full),
    },
    Step {
        name: "clippy-wasm",
        what: "clippy for the code that runs in a browser",
        tools: &[WasmTarget],
        run: |_| check_beside_the_app(&clippy(WASM_TARGETS)?),
    },
    Step {
        name: "doc",
        what: "the documentation of the code",
        tools: &[],
        run: doc,
    },
    Step {
        name: "library",
        what: "the library's manual, followed in a package outside the workspace",
        tools: &[],
        run: library,
    },
    Step {
        name: "build",
        what: "the app, and with --full its published build and its size",
        tools: &[WasmTarget],
        run: |input| match input.cases.purpose() {
            Purpose::Publish => build::build_page(),
            quick => page::build_for_tests(quick).map(drop),
        },
    },
    Step {
        name: "book",
        what: "the manual and its links",
        tools: &[],
        run: |_| book::build(None),
    },
    Step {
        name: "smoke",
        what: "the check in a browser that publishing waits for",
        tools: &[WasmTarget, Chromium],
        run: |input| {
            smoke::crash_the_leader(&input.tools, &page::build_for_tests(input.cases.purpose())?)
        },
    },
    Step {
        name: "wasm",
        what: "wasm tests in the browser",
        tools: &[WasmTarget, Chromium, WasmRunner],
        run: wasm,
    },
    Step {
        name: "browser",
        what: "browser tests of the built app",
        tools: &[
            WasmTarget, Chromium, Firefox, Fonts, Readers, Axe, Python, Etcd,
        ],
        run: browser,
    },
    Step {
        name: "soak",
        what: "random runs with every kind of fault",
        tools: &[],
        run: soak,
    },
];

/// The steps whose tests can be chosen by name.
pub(super) const WITH_NAMED_TESTS: [&str; 5] = ["native", "interop", "library", "wasm", "browser"];

/// What clippy reads. `--all-targets` leaves out those with `test = false`, which have steps of their own.
const NATIVE_TARGETS: [&str; 2] = [
    "--workspace --all-targets",
    "--workspace --test browser --test example --test interop --test library",
];
const WASM_TARGETS: &str = "--target wasm32-unknown-unknown -p glassraft-web -p glassraft-documents-module -p glassraft-tests \
     --lib --bins --test golden --test wasm_benchmarks";

/// The programs that rustdoc reads. Each of the others would overwrite the pages of the library with its name.
const DOCUMENTED_PROGRAMS: [&str; 4] = [
    "glassraft",
    "glassraft-bundler",
    conformance::PROGRAM,
    "xtask",
];

/// Chooses the tests for wasm. With the profile and the features of the app, they share its compiled core.
pub(super) fn wasm_tests(purpose: Purpose) -> Vec<&'static str> {
    let tests = ["--package=glassraft-tests", "--test=golden"];
    [&purpose.options()[..], &tests].concat()
}

/// The modules that the step `go` checks.
const GO_MODULES: [&str; 2] = ["cli/recorder", "cli/tests/lab/src"];

/// The linter for the workflows, which Go compiles once and then keeps.
const ACTIONLINT: &str = "github.com/rhysd/actionlint/cmd/actionlint@v1.7.12";

/// The variable that tells the harness how many tests to run at once.
const THREADS: &str = "RUST_TEST_THREADS";

/// The browser test that keeps the processors busy encoding videos, so that no other browser may run beside it.
const ENCODING_TEST: &str = "video::all_formats_hold_the_same_video_of_the_told_length";

/// How the names of the browser tests begin that repeat a check over lessons, languages or window sizes.
const SWEEP: &str = "sweep_";

/// The module of the tests in WebKit, which take a further browser and so run only with `--full` or by this name.
const WEBKIT: &str = "webkit";

fn fmt(_: &Input<'_>) -> Result<()> {
    check(cargo().args(["fmt", "--all", "--check"]))
}

fn eslint(_: &Input<'_>) -> Result<()> {
    let modules = setup::eslint::find_or_install()?;
    let mut eslint = command("node");
    eslint.arg(modules.join("eslint/bin/eslint.js"));
    eslint.args(["--config", "tests/tools/eslint/eslint.config.cjs"]);
    check(eslint.arg("--max-warnings=0").env("NODE_PATH", modules))
}

fn stylelint(_: &Input<'_>) -> Result<()> {
    let modules = setup::stylelint::find_or_install()?;
    let mut stylelint = command("node");
    stylelint.arg(modules.join("stylelint/bin/stylelint.mjs"));
    stylelint
        .args([
            "--config",
            "tests/tools/stylelint/stylelint.config.cjs",
            "--config-basedir",
        ])
        .arg(modules);
    check(stylelint.args(["web/style/*.css", "common/manual/*.css"]))
}

fn go(input: &Input<'_>) -> Result<()> {
    let mut gofmt = command("gofmt");
    input.tools.on_path(&mut gofmt).arg("-l").args(GO_MODULES);
    // gofmt succeeds even if it lists files.
    let unformatted = output(&mut gofmt).context("gofmt is missing, or cannot parse a file")?;
    ensure!(
        unformatted.is_empty(),
        "these files need `gofmt -w':\n{unformatted}"
    );
    for module in GO_MODULES {
        for action in ["vet", "test"] {
            let mut go = command("go");
            input.tools.on_path(&mut go);
            check(go.args(["-C", module, action, "./..."]))?;
        }
    }
    Ok(())
}

fn actionlint(input: &Input<'_>) -> Result<()> {
    let mut go = command("go");
    input.tools.on_path(&mut go).args(["run", ACTIONLINT]);
    // Otherwise the result would depend on which other linters the machine has.
    check(go.args(["-shellcheck=", "-pyflakes="]))
}

fn clippy(targets: &str) -> Result<Command> {
    let mut clippy = programs::cargo_for_tests()?;
    clippy.args(["clippy", "--locked"]).args(targets.split(' '));
    clippy.args(["--", "-D", "warnings"]);
    Ok(clippy)
}

/// Runs a compiler with the low priority of the app's build in the background. Most of that build can use only one
/// processor, so holding it up now would leave the others idle later.
fn check_beside_the_app(compiler: &Command) -> Result<()> {
    check(&mut with_low_priority(compiler))
}

fn doc(_: &Input<'_>) -> Result<()> {
    let mut doc = programs::cargo_for_tests()?;
    doc.args([
        "doc",
        "--workspace",
        "--no-deps",
        "--document-private-items",
        "--locked",
    ]);
    // With the examples, dependencies get the features of the tests, so what clippy has compiled is used again.
    doc.args(["--lib", "--examples"]);
    doc.args(DOCUMENTED_PROGRAMS.map(|name| format!("--bin={name}")));
    check_beside_the_app(rustdoc::only_check(&mut doc).env("RUSTDOCFLAGS", "-D warnings"))
}

fn native(input: &Input<'_>) -> Result<()> {
    let tested = if input.cases.follows_cargo_test {
        programs::default_members()?
    } else {
        Vec::new()
    };
    let others = Vec::from_iter(tested.iter().flat_map(|name| ["--exclude", name]));
    check(&mut tests(input, &others)?)
}

fn interop(input: &Input<'_>) -> Result<()> {
    // The second program only keeps cargo from compiling the core again. `native` runs its slow tests.
    let which = [["--test", "interop"], programs::ANY_TEST].concat();
    check(tests(input, &which)?.args(["--skip", "hashes::"]))
}

fn library(input: &Input<'_>) -> Result<()> {
    check_beside_the_app(&tests(input, &["--test", "library"])?)
}

/// Waits for the random runs, and starts them first if no earlier step has.
fn soak(input: &Input<'_>) -> Result<()> {
    match input.soak.take() {
        Some(soak) => soak.finish(),
        None => Soak::start(input.cases.seed, input.cases.is_full)?.finish(),
    }
}

fn conformance(input: &Input<'_>) -> Result<()> {
    programs::build(&["glassraft", conformance::PROGRAM])?;
    let compare = || {
        let mut compare = command(programs::file(conformance::PROGRAM));
        input.tools.on_path(&mut compare);
        compare
    };
    // Any twenty programs in a row include each kind of program.
    let (direct, by_grpc) = if input.cases.is_full {
        ("200", "60")
    } else {
        ("40", "20")
    };
    check(compare().args(["--programs", direct]))?;
    check(compare().args(["--grpc", "--programs", by_grpc, "--seed", "2"]))?;
    if input.cases.is_full {
        check(compare().arg("--faults"))?;
        check(compare().arg("--failover"))?;
    }
    check(compare().args(["--lines", "100"]))
}

fn wasm(input: &Input<'_>) -> Result<()> {
    let mut tests = wasm::tests(&input.tools)?;
    tests.args(wasm_tests(input.cases.purpose()));
    check(tests.arg("--").args(&input.cases.names))
}

fn browser(input: &Input<'_>) -> Result<()> {
    let app = page::build_for_tests(input.cases.purpose())?;
    // Some tests open the app that these programs serve, and the second always serves the quick build.
    programs::build(&["glassraft", "glassraft-launcher"])?;
    page::build_for_tests(Purpose::Run)?;
    let mut alone = tests(input, &["--test", "browser"])?;
    let mut tests = tests(input, &["--test", "browser"])?;
    if env::var_os(THREADS).is_none() {
        // A test waits for about a third of its time.
        tests.env(
            THREADS,
            (thread::available_parallelism()?.get() * 3 / 2).to_string(),
        );
    }
    if input.cases.is_full || input.cases.names.iter().any(|name| name.contains(WEBKIT)) {
        setup::set_up(&[Tool::WebKit])?;
    } else {
        tests.args(["--skip", WEBKIT]);
    }
    let driver = Driver::start(&input.tools.programs()?.chromedriver)?;
    let run = |command: &mut Command| {
        command.env("GLASSRAFT_DIST", &app);
        check(command.env(SHARED_DRIVER, driver.url()))
    };
    let result = if input.cases.names.is_empty() {
        if input.cases.is_full {
            // WebKit draws without a GPU here, and beside other browsers its runs play in slow motion.
            alone.arg(WEBKIT).env(THREADS, "1");
            tests.args(["--skip", WEBKIT]);
        } else {
            tests.args(["--skip", SWEEP]);
        }
        run(alone.arg(ENCODING_TEST)).and(run(tests.args(["--skip", ENCODING_TEST])))
    } else {
        run(&mut tests)
    };
    result.and(driver.shut_down())
}

fn tests(input: &Input<'_>, which: &[&str]) -> Result<Command> {
    let Cases {
        names,
        is_full,
        seed,
        ..
    } = input.cases;
    let mut tests = programs::test()?;
    input.tools.on_path(&mut tests);
    tests.arg("--no-fail-fast").args(which);
    // A test that returns an error names the condition it waited for; a backtrace adds nothing.
    tests.env("RUST_LIB_BACKTRACE", "0");
    tests.env(glassraft_sample::SEED, seed.to_string());
    tests.envs(is_full.then_some((glassraft_sample::FULL, "1")));
    tests.arg("--").args(names);
    Ok(tests)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_basic_steps_need_nothing_but_rust() {
        assert!(BASIC.iter().all(|step| step.tools.is_empty()));
    }

    #[test]
    fn the_jobs_of_the_workflow_run_each_step_once() {
        let file = crate::root().join(".github/workflows/tests.yml");
        let workflow = std::fs::read_to_string(file).unwrap();
        let lists = workflow
            .lines()
            .filter_map(|line| line.trim().strip_prefix("steps: "));
        let mut run = Vec::from_iter(lists.flat_map(str::split_whitespace));
        let mut all = Vec::from_iter(BASIC.iter().chain(&FURTHER).map(|step| step.name));
        run.sort_unstable();
        all.sort_unstable();
        assert_eq!(run, all);
    }

    #[test]
    fn every_test_for_wasm_runs_there() {
        let mut search = command("git");
        search.args(["grep", "-l", "wasm_bindgen_test", "--", "tests"]);
        let files = output(&mut search).unwrap();
        let others = files
            .lines()
            .filter(|file| !file.starts_with("tests/golden/"));
        assert_eq!(Vec::from_iter(others), ["tests/benches/wasm.rs"]);
    }
}
