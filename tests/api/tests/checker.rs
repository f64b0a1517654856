//! Runs the API check on a tiny workspace, which has a facade and one crate behind it.

use std::fs;
use std::process::Command;
use tempfile::TempDir;

const FACADE: &str = "core/src/lib.rs";
const INNER: &str = "inner/src/lib.rs";
const RELEASED: &str = "tests/api/released.txt";
const GROWTH: &str = "tests/api/growth.txt";
const MANUAL: &str = "docs/library.md";

/// The library as it was released, when all of it was a private module of the facade.
const LIBRARY: &str = "
    pub type Micros = u64;
    pub const MAX_NODES: u8 = 7;
    #[derive(Clone, Copy)] pub struct Shown { pub at: Micros }
    pub struct Setup { pub nodes: u8, }
    pub struct Limits { pub events: u32, }
    pub struct Run { seed: u64, }
    pub struct Receipt { pub number: u32 }
    pub enum Role { Leader, Follower, }
    pub enum Action { Crash { node: u8, }, Heal, }
    #[non_exhaustive] pub enum Error { Full, }
    #[non_exhaustive] pub struct Options { pub pace: u8, }
    pub trait Observer { fn see(&self); fn end(&self) {} }
    impl Run {
        pub const fn new(seed: u64) -> Self { Self { seed } }
        pub fn shown(&self) -> Shown { loop {} }
        pub fn act(&mut self) -> Receipt { loop {} }
        pub fn watch<O: Observer>(&self, observer: O) {}
    }
    #[macro_export] macro_rules! nodes { ($count:expr) => { $count }; }
";

const EXPORTS: &str =
    "Action, Error, Limits, MAX_NODES, Micros, Observer, Options, Role, Run, Setup, Shown";

/// A workspace whose API was recorded before the library moved into a crate of its own.
struct Workspace(TempDir);

/// How a check ended.
struct Verdict {
    has_passed: bool,
    printed: String,
}

impl Workspace {
    fn new() -> Self {
        let workspace = Self(TempDir::new().unwrap());
        let manifest = |name| format!("[package]\nname = 'glassraft-{name}'\nedition = '2024'\n");
        let dependency = "[dependencies]\nglassraft-inner.path = '../inner'";
        workspace.write(
            "Cargo.toml",
            "[workspace]\nresolver = '3'\nmembers = ['core', 'inner']",
        );
        workspace.write("core/Cargo.toml", &(manifest("core") + dependency));
        workspace.write("inner/Cargo.toml", &manifest("inner"));
        workspace.write(RELEASED, "");
        workspace.write(MANUAL, "");
        workspace.write(INNER, "");
        let whole = format!(
            "mod private {{ {LIBRARY} }} pub mod world {{ pub use crate::private::{{{EXPORTS}}}; }}"
        );
        workspace.write(FACADE, &whole);
        workspace.record().expect_pass();

        workspace.write(INNER, LIBRARY);
        let facade = format!(
            "pub use glassraft_inner::nodes; pub mod world {{ pub use glassraft_inner::{{{EXPORTS}}}; }}"
        );
        workspace.write(FACADE, &facade);
        workspace
    }

    fn read(&self, file: &str) -> String {
        fs::read_to_string(self.0.path().join(file)).unwrap()
    }

    fn write(&self, file: &str, text: &str) {
        let path = self.0.path().join(file);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
    }

    #[track_caller]
    fn edit(&self, file: &str, replacements: &[(&str, &str)]) {
        let mut text = self.read(file);
        for (old, new) in replacements {
            assert!(text.contains(old), "{file} has no `{old}`");
            text = text.replace(old, new);
        }
        self.write(file, &text);
    }

    fn check(&self) -> Verdict {
        self.run(&[])
    }

    fn record(&self) -> Verdict {
        self.run(&["--record"])
    }

    fn run(&self, arguments: &[&str]) -> Verdict {
        let output = Command::new(env!("CARGO_BIN_EXE_glassraft-api"))
            .args(arguments)
            .args(["check", "--workspace", "--offline"])
            .current_dir(self.0.path())
            .env("CARGO_TARGET_DIR", self.0.path().join("target"))
            .env("RUSTFLAGS", "--cap-lints=allow")
            .output()
            .unwrap();
        Verdict {
            has_passed: output.status.success(),
            printed: String::from_utf8([output.stdout, output.stderr].concat()).unwrap(),
        }
    }
}

impl Verdict {
    #[track_caller]
    fn expect_pass(&self) {
        assert!(self.has_passed, "{}", self.printed);
    }

    /// Expects a failure in which the lines with a label, such as `removed`, begin with exactly these texts.
    #[track_caller]
    fn expect(&self, label: &str, expected: &[&str]) {
        assert!(!self.has_passed, "{}", self.printed);
        let prefix = format!("{label}: ");
        let lines = self.printed.lines();
        let found: Vec<_> = lines
            .filter_map(|line| line.strip_prefix(&prefix))
            .collect();
        let is_found = |start: &&str| found.iter().any(|line| line.starts_with(start));
        assert!(
            found.len() == expected.len() && expected.iter().all(is_found),
            "expected as {label}: {expected:#?}\n{}",
            self.printed
        );
    }
}

/// A program cannot tell where an item is defined, what its parameters are called, or what is hidden.
#[test]
fn changes_that_no_program_can_notice_pass() {
    let workspace = Workspace::new();
    let hidden = "pub struct Queue; pub trait Part {} impl Part for Run {}
        impl From<Queue> for Run { fn from(_: Queue) -> Run { loop {} } }
        impl Run { #[doc(hidden)] pub fn queue(&self) -> Queue { Queue } fn private() {}";
    workspace.edit(
        INNER,
        &[
            (
                "(seed: u64) -> Self { Self { seed } }",
                "(start: Micros) -> Run { loop {} }",
            ),
            (
                "<O: Observer>(&self, observer: O)",
                "<W>(&self, _: W) where W: Observer",
            ),
            (
                "Run { seed: u64, }",
                "Run { #[doc(hidden)] pub seed: u64, steps: u8 }",
            ),
            ("impl Run {", hidden),
        ],
    );
    workspace.check().expect_pass();
}

#[test]
fn a_type_can_be_renamed_behind_an_alias() {
    let workspace = Workspace::new();
    workspace.edit(INNER, &[("Shown", "Position"), ("Role", "Office")]);
    workspace.write(MANUAL, "`Position` and `Office`");
    let shown = "Position}; #[deprecated] pub type Shown = Position;";
    workspace.edit(
        FACADE,
        &[("Shown};", shown), ("Role", "Office, Office as Role")],
    );
    let verdict = workspace.check();
    verdict.expect(
        "new",
        &[
            "world::Position is world::Shown",
            "world::Office is world::Role",
        ],
    );
    workspace.record().expect_pass();
}

#[test]
fn a_removal_fails_and_cannot_be_recorded() {
    let workspace = Workspace::new();
    let released = workspace.read(RELEASED);
    workspace.edit(
        FACADE,
        &[("MAX_NODES, ", ""), ("pub use glassraft_inner::nodes;", "")],
    );
    workspace.edit(
        INNER,
        &[
            ("Clone, Copy", "Clone"),
            ("pub const fn", "pub fn"),
            ("pub fn shown", "#[doc(hidden)] pub fn shown"),
            ("pub number", "number"),
            ("Heal,", ""),
            ("fn end(&self) {}", "fn end(&self);"),
            ("pub struct Setup", "#[non_exhaustive] pub struct Setup"),
            ("pub enum Role", "#[non_exhaustive] pub enum Role"),
            (
                "Run { seed: u64, }",
                "Run { seed: u64, cell: std::sync::mpsc::Receiver<u8> }",
            ),
            ("Self { seed }", "loop {}"),
        ],
    );
    let removed = [
        "nodes macro ($count:expr)",
        "world::MAX_NODES const u8",
        "world::Shown impl Copy",
        "world::Run::new const-callable",
        "world::Run::shown fn",
        "~Receipt::number field u32",
        "world::Action::Heal variant",
        "world::Action::Heal literal",
        "world::Observer::end provided",
        "world::Setup literal",
        "world::Role exhaustive",
        "world::Run impl Sync",
    ];
    workspace.record().expect("removed", &removed);
    assert_eq!(workspace.read(RELEASED), released);
}

#[test]
fn a_change_fails() {
    let workspace = Workspace::new();
    workspace.edit(
        INNER,
        &[
            ("Micros = u64", "Micros = u32"),
            ("MAX_NODES: u8", "MAX_NODES: usize"),
            ("shown(&self)", "shown(&mut self)"),
            ("O: Observer", "O: Observer + Send"),
            ("node: u8", "node: u16"),
            ("Leader, Follower", "Follower, Leader"),
            ("trait Observer", "trait Observer: Sync"),
        ],
    );
    let changed = [
        "world::Micros type = u64",
        "world::Shown::at field u64",
        "world::MAX_NODES const u8",
        "world::Run::shown fn (self: &world::Run) -> world::Shown",
        "world::Run::watch fn <T1>(self: &world::Run, T1) where T1: world::Observer",
        "world::Action::Crash::node field u8",
        "world::Role::Leader discriminant 0",
        "world::Role::Follower discriminant 1",
        "world::Observer trait",
    ];
    workspace.record().expect("changed", &changed);
}

#[test]
fn harmless_additions_must_be_recorded_and_are_then_protected() {
    let workspace = Workspace::new();
    let released = workspace.read(RELEASED);
    workspace.edit(
        INNER,
        &[
            ("impl Run {", "impl Run { pub fn stop(self) {}"),
            ("pub struct Setup", "#[derive(Default)] pub struct Setup"),
            ("pub pace: u8,", "pub pace: u8, pub seed: u64"),
            ("Full,", "Full, Empty"),
            ("fn see(&self);", "fn see(&self); fn begin(&self) {}"),
        ],
    );
    workspace.write(MANUAL, "`Run::stop` and `Observer::begin`");
    let unrecorded = workspace.check();
    let added = [
        "world::Run::stop fn",
        "world::Setup impl Default",
        "world::Options::seed field u64",
        "world::Error::Empty variant",
        "world::Error::Empty literal",
        "world::Error::Empty discriminant 1",
        "world::Observer::begin fn",
        "world::Observer::begin provided",
    ];
    unrecorded.expect("new", &added);
    assert!(unrecorded.printed.contains("cargo xtask api --record"));

    workspace.record().expect_pass();
    assert!(workspace.read(RELEASED).starts_with(&released));
    workspace.edit(INNER, &[("pub fn stop", "fn stop")]);
    workspace.check().expect("removed", &["world::Run::stop"]);
}

#[test]
fn growth_that_breaks_programs_fails_even_with_a_reason() {
    let workspace = Workspace::new();
    workspace.edit(
        INNER,
        &[
            ("Follower,", "Follower, Learner, Other(Error)"),
            ("Heal,", "Heal, Tune(Options, u8)"),
            ("node: u8,", "node: u8, role: Role"),
            (
                "pub nodes: u8,",
                "pub nodes: u8, pub seed: u64, pub options: Options",
            ),
            ("pub events: u32,", "pub events: u32, used: u32"),
            ("fn see(&self);", "fn see(&self); fn begin(&self);"),
        ],
    );
    let grown = [
        "world::Role::Learner",
        "world::Role::Other",
        "world::Action::Tune",
        "world::Action::Crash::role",
        "world::Setup::seed",
        "world::Setup::options",
        "world::Limits::used",
        "world::Observer::begin",
    ];
    workspace.record().expect("grown", &grown);
    workspace.write(
        GROWTH,
        &grown
            .map(|path| format!("{path}: It is needed.\n"))
            .concat(),
    );
    workspace.record().expect("grown", &grown);
}

#[test]
fn a_new_closed_type_fails_and_cannot_be_recorded() {
    let workspace = Workspace::new();
    let released = workspace.read(RELEASED);
    let closed = [
        "pub enum Pace { Slow }",
        "pub struct Span { pub from: u8 }",
        "pub struct Term(pub u64);",
    ];
    let harmless = "pub struct Marker; pub struct Sealed { pub from: u8, to: u8 }";
    let variant = "Late { by: u8 }";
    workspace.write(INNER, &[LIBRARY, harmless, &closed.concat()].concat());
    workspace.edit(INNER, &[("Full,", &format!("Full, {variant}"))]);
    workspace.edit(
        FACADE,
        &[("Shown", "Shown, Pace, Span, Term, Marker, Sealed")],
    );
    workspace.write(MANUAL, "`Pace`, `Span`, `Term`, `Marker` and `Sealed`");
    let refused = [
        "world::Pace",
        "world::Span",
        "world::Term",
        "world::Error::Late",
    ];
    workspace.check().expect("closed", &refused);
    workspace.record().expect("closed", &refused);
    assert_eq!(workspace.read(RELEASED), released);

    for item in closed.into_iter().chain([variant]) {
        workspace.edit(INNER, &[(item, &format!("#[non_exhaustive] {item}"))]);
    }
    workspace.record().expect_pass();
}

/// Neither prose, nor a longer name, nor another type's method counts as a mention.
#[test]
fn a_new_item_cannot_be_recorded_until_the_manual_names_it() {
    let workspace = Workspace::new();
    let added = "pub fn replay() {} pub fn internal() {} impl Run { pub fn stop(self) {}";
    workspace.edit(INNER, &[("impl Run {", added)]);
    workspace.edit(FACADE, &[("Shown", "Shown, replay")]);
    workspace.write(
        MANUAL,
        "To replay a `Run`, call `replay_all` or `Setup::stop`.",
    );
    workspace
        .record()
        .expect("untaught", &["world::replay", "world::Run::stop"]);

    workspace.write(
        MANUAL,
        "```rust\nworld::replay();\n```\n\nThen call `Run::stop`.",
    );
    workspace.record().expect_pass();
}

#[test]
fn recording_keeps_the_lines_of_a_windows_checkout_in_place() {
    let workspace = Workspace::new();
    let released = workspace.read(RELEASED);
    workspace.edit(RELEASED, &[("\n", "\r\n")]);
    workspace.edit(
        INNER,
        &[("pub enum Action", "#[derive(Clone)] pub enum Action")],
    );
    workspace.record().expect_pass();
    assert_eq!(
        workspace.read(RELEASED).replace('\r', ""),
        released + "\nworld::Action impl Clone\n"
    );
}
