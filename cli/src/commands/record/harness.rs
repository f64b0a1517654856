//! Recognises the harness of a lab, and plans the changes to it.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, anyhow, ensure};

use super::changes::Changes;
use super::source::{self, Addition, Source};
use super::{hooks, processes, recorder};

const NETWORK_PACKAGE: &str = "labrpc";
const NETWORK: &str = "labrpc/labrpc.go";
const GROUP: &str = "tester1/group.go";

/// A file that only the harness of 2026 has.
const DAEMON: &str = "tester1/daemonsrv.go";

/// Where a harness has its parts.
#[derive(Debug)]
struct Layout {
    raft: &'static str,
    persister: &'static str,
    /// The file that makes the nodes.
    tester: &'static str,
    /// The file that ends a test.
    cleanup: &'static str,
    /// The file that crashes a node.
    crash: &'static str,
    /// Whether each node runs in its own process.
    has_processes: bool,
}

const UNTIL_2024: Layout = Layout {
    raft: "raft",
    persister: "raft/persister.go",
    tester: "raft/config.go",
    cleanup: "raft/config.go",
    crash: "raft/config.go",
    has_processes: false,
};

const OF_2025: Layout = Layout {
    raft: "raft1",
    persister: "tester1/persister.go",
    tester: "raft1/server.go",
    cleanup: "raft1/test.go",
    crash: "tester1/srv.go",
    has_processes: false,
};

const OF_2026: Layout = Layout {
    cleanup: "tester1/config.go",
    has_processes: true,
    ..OF_2025
};

impl Layout {
    fn files(&self) -> Vec<&'static str> {
        let mut files = vec![
            NETWORK,
            self.persister,
            self.tester,
            self.cleanup,
            self.crash,
        ];
        if self.has_processes {
            files.extend([GROUP, DAEMON]);
        }
        files
    }
}

#[derive(Debug)]
pub(super) struct Harness {
    /// The folder of the Go packages, which is usually called `src`.
    root: PathBuf,
    layout: &'static Layout,
}

impl Harness {
    /// Finds the harness from its repository, from its folder `src`, or from one of its packages.
    ///
    /// # Errors
    /// The folder cannot be read, or has no harness.
    pub(super) fn find(given: &Path) -> anyhow::Result<Self> {
        let name = given.display();
        let folder = given.canonicalize().with_context(|| name.to_string())?;
        ensure!(folder.is_dir(), "{name} is not a folder");
        let parent = folder.parent().unwrap_or(&folder).to_owned();
        let root = [folder.clone(), folder.join("src"), parent]
            .into_iter()
            .find(|it| it.join(NETWORK).is_file())
            .ok_or_else(|| refusal(&format!("there is no {NETWORK} in or beside {name}")))?;
        // A repository may have kept the lab of an earlier year.
        let is_recent = root.join(OF_2025.raft).is_dir() && folder != root.join(UNTIL_2024.raft);
        let layout = match (is_recent, root.join(DAEMON).exists()) {
            (true, true) => &OF_2026,
            (true, false) => &OF_2025,
            (false, _) => &UNTIL_2024,
        };
        Ok(Self { root, layout })
    }

    pub(super) fn raft_folder(&self) -> PathBuf {
        self.root.join(self.layout.raft)
    }

    /// The command that runs a test in that folder. `go test` would not rebuild nodes that are programs of their own.
    pub(super) fn test_command(&self) -> &'static str {
        if self.layout.has_processes {
            "make -C .. RUN=\"-run TestRejoin\" raft1"
        } else {
            "go test -run TestRejoin"
        }
    }

    /// The changes that add the recorder, or renew it.
    ///
    /// # Errors
    /// The harness is not recognised, or cannot be read.
    pub(super) fn with_recorder(&self) -> anyhow::Result<Changes> {
        let mut changes = Changes::new(&self.root);
        let mut files = BTreeMap::new();
        let mut sources = BTreeMap::new();
        for name in self.layout.files() {
            let file = changes
                .read(Path::new(name))?
                .ok_or_else(|| refusal(&format!("it has no {name}")))?;
            sources.insert(name, without_own_calls(name, &file)?);
            files.insert(name, file);
        }
        let additions = self.additions(&sources)?;
        for (name, before) in files {
            let after = sources[name].with(&additions[name]);
            changes.replace(Path::new(name), Some(before), Some(after));
        }
        recorder::add(&mut changes, Path::new(NETWORK_PACKAGE))?;
        Ok(changes)
    }

    /// The lines for each file of the layout.
    fn additions(
        &self,
        sources: &BTreeMap<&str, Source>,
    ) -> anyhow::Result<BTreeMap<&'static str, Vec<Addition>>> {
        let Layout {
            persister,
            tester,
            cleanup,
            crash,
            has_processes,
            ..
        } = *self.layout;
        let mut additions = BTreeMap::<_, Vec<_>>::new();
        let mut find = |name, place: &str, hook: &dyn Fn(&Source) -> Option<Vec<Addition>>| {
            let found = hook(&sources[name])
                .ok_or_else(|| refusal(&format!("it is not clear where {name} {place}")))?;
            additions.entry(name).or_default().extend(found);
            anyhow::Ok(())
        };
        if has_processes {
            find(NETWORK, "forwards a request", &processes::forward)?;
            find(NETWORK, "calls a handler", &processes::dispatch)?;
            find(cleanup, "begins and ends a test", &processes::test)?;
            find(GROUP, "starts a node", &processes::spawn)?;
            find(DAEMON, "receives its persister", &processes::connect)?;
            find(crash, "crashes a node", &processes::crash)?;
        } else {
            find(NETWORK, "sends a request", &hooks::call)?;
            find(NETWORK, "calls a handler", &hooks::dispatch)?;
            find(tester, "makes a node", &|source| {
                hooks::start(source, &sources[cleanup])
            })?;
            find(cleanup, "ends a test", &hooks::end)?;
            find(crash, "crashes a node", &hooks::crashes)?;
        }
        find(tester, "receives applied commands", &hooks::applies)?;
        find(persister, "saves the state", &hooks::saves)?;
        find(persister, "can import labrpc from", &|source| {
            hooks::import(source, &sources[tester])
        })?;
        Ok(additions)
    }

    /// The changes that remove the recorder. The harness need not be recognisable any more.
    ///
    /// # Errors
    /// A file cannot be read, or would not compile without the recorder.
    pub(super) fn without_recorder(&self) -> anyhow::Result<Changes> {
        let mut changes = Changes::new(&self.root);
        let mut names = [UNTIL_2024.files(), OF_2025.files(), OF_2026.files()].concat();
        names.sort_unstable();
        names.dedup();
        for name in names {
            if let Some(before) = changes.read(Path::new(name))? {
                without_own_calls(name, &before)?;
                let after = source::unmarked(&before);
                changes.replace(Path::new(name), Some(before), Some(after));
            }
        }
        recorder::remove(&mut changes, Path::new(NETWORK_PACKAGE))?;
        Ok(changes)
    }
}

/// Calls that were added by hand would record each event twice, and would not compile once the recorder is removed.
fn without_own_calls(name: &str, file: &[u8]) -> anyhow::Result<Source> {
    let source = Source::new(file);
    ensure!(
        !hooks::has_own_calls(&source),
        "{name} calls the recorder in a line that was added or changed by hand, so nothing has been changed. Remove \
         such lines first."
    );
    Ok(source)
}

fn refusal(reason: &str) -> anyhow::Error {
    anyhow!(
        "the harness is not recognised, because {reason}. Nothing has been changed.\n\n\
         To add the recorder by hand, copy its files with `glassraft record --copy-to labrpc'.\n{}",
        recorder::CALLS
    )
}
