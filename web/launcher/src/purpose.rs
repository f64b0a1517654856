//! What the app is built for, and the arguments for cargo that follow from that.

use crate::toolchain::WASM;

const APP: &str = "--package=glassraft-web";
const DOCUMENTS: &str = "--package=glassraft-documents-module";

/// Keeps the link-time optimiser from inlining large functions. That would hide the likeness between the copies of a generic
/// function, on which compression relies. Inlining within each crate happens earlier, and is not affected.
const LESS_INLINING: [&str; 4] = [
    "--bin=glassraft-web",
    "--",
    "-Cllvm-args=-inline-instr-cost=500",
    "-Cllvm-args=-inline-call-penalty=2500",
];

/// Replaces LLVM's usual passes by the few that inline, simplify and merge, which takes a third off the time for each crate. The
/// browser optimises the functions that run often once more in any case. A profile cannot say this in stable Rust.
const FEWER_PASSES: &str = "--config=target.wasm32-unknown-unknown.rustflags=['-Cno-prepopulate-passes','-Cpasses=\
    function(sroa,simplifycfg),mergefunc,\
    cgscc(inline,function(sroa,early-cse,instcombine<no-verify-fixpoint>,simplifycfg)),\
    globaldce,mergefunc']";

/// A flag that only repeats a default. With none for this target, cargo would use the user's `build.rustflags`, such as a native linker.
const USUAL_PASSES: &str = "--config=target.wasm32-unknown-unknown.rustflags=['-Cdebuginfo=0']";

/// What the app is built for.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Purpose {
    /// A server on this machine, where a short build matters more than a small download.
    Run,
    /// A server on this machine while the sources keep changing. The first build takes longer, and the following ones less.
    Develop,
    /// A web host, and the programs that people download.
    Publish,
}

impl Purpose {
    /// The cargo profile. `index.html` names two of them for trunk.
    pub(crate) fn profile(self) -> &'static str {
        match self {
            Self::Run => "quick",
            Self::Develop => "serve",
            Self::Publish => "web",
        }
    }

    /// The options with which cargo compiles the app. A test that is given them shares the compiled core.
    pub fn options(self) -> Vec<&'static str> {
        let packages: &[&str] = match self {
            Self::Run | Self::Develop => &[APP, DOCUMENTS],
            // In one run, the modules would share the features of `zip`, which would add a decompressor to the first download.
            Self::Publish => &[APP],
        };
        [&self.common_options(), packages].concat()
    }

    /// The arguments for each run of cargo that compiles the app's modules.
    pub fn compilations(self) -> Vec<Vec<&'static str>> {
        let arguments =
            |subcommand, rest: &[_]| [&[subcommand], &self.options()[..], rest].concat();
        match self {
            Self::Run | Self::Develop => vec![arguments("build", &[])],
            Self::Publish => {
                let documents = [&["build", DOCUMENTS][..], &self.common_options()].concat();
                vec![arguments("rustc", &LESS_INLINING), documents]
            }
        }
    }

    /// The arguments for a run of cargo that compiles only the module of the first screen. It still names both packages, so that their
    /// dependencies get the same features as in [`Self::compilations`], and are compiled once.
    pub(crate) fn first_screen_compilation(self) -> Vec<&'static str> {
        [&["build"], &self.options()[..], &["--bin=glassraft-web"]].concat()
    }

    fn common_options(self) -> [&'static str; 6] {
        let flags = match self {
            Self::Run | Self::Develop => FEWER_PASSES,
            Self::Publish => USUAL_PASSES,
        };
        [
            "--locked",
            "--target",
            WASM,
            "--profile",
            self.profile(),
            flags,
        ]
    }

    /// The arguments with which cargo builds or runs the bundler. Optimising it pays only if it runs after every change.
    pub(crate) fn bundler_arguments(self) -> [&'static str; 4] {
        let profile = match self {
            Self::Run | Self::Publish => "--profile=dev",
            Self::Develop => "--profile=release",
        };
        [
            "--locked",
            "--quiet",
            "--package=glassraft-bundler",
            profile,
        ]
    }
}
