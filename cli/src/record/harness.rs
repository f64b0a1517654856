//! Recognises the harness of a lab, and plans the changes to it.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, anyhow, bail, ensure};

use super::changes::Changes;
use super::source::{self, Addition, Source};
use super::{hooks, recorder};

const NETWORK_PACKAGE: &str = "labrpc";
const NETWORK: &str = "labrpc/labrpc.go";

/// Only the harness of 2026 has these.
const SIGNS_OF_PROCESSES: [&str; 3] = ["tester1/daemonsrv.go", "tester1/sockrpc", "main/raft1d.go"];

/// Where a harness has its parts.
#[derive(Debug)]
struct Layout {
    raft: &'static str,
    persister: &'static str,
    /// The file that makes the nodes.
    tester: &'static str,
    /// The file that ends a test.
    cleanup: &'static str,
}

const UNTIL_2024: Layout = Layout {
    raft: "raft",
    persister: "raft/persister.go",
    tester: "raft/config.go",
    cleanup: "raft/config.go",
};

const OF_2025: Layout = Layout {
    raft: "raft1",
    persister: "tester1/persister.go",
    tester: "raft1/server.go",
    cleanup: "raft1/test.go",
};

impl Layout {
    fn files(&self) -> [&'static str; 4] {
        [NETWORK, self.persister, self.tester, self.cleanup]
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
        let layout = if is_recent { &OF_2025 } else { &UNTIL_2024 };
        Ok(Self { root, layout })
    }

    pub(super) fn raft_folder(&self) -> PathBuf {
        self.root.join(self.layout.raft)
    }

    /// The changes that add the recorder, or renew it.
    ///
    /// # Errors
    /// The harness is not recognised, or cannot be read.
    pub(super) fn with_recorder(&self) -> anyhow::Result<Changes> {
        let is_there = |sign: &&str| self.root.join(sign).exists();
        if SIGNS_OF_PROCESSES.iter().any(is_there) {
            bail!(
                "this is MIT's harness of 2026, which is not supported, because it runs each node in its own \
                 process. The harnesses of 2020 to 2025 can be recorded. Nothing has been changed."
            );
        }
        let mut changes = Changes::new(&self.root);
        let (mut files, mut sources) = (BTreeMap::new(), BTreeMap::new());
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
            ..
        } = *self.layout;
        let mut additions = BTreeMap::<_, Vec<_>>::new();
        let mut find = |name, place: &str, hook: &dyn Fn(&Source) -> Option<Vec<Addition>>| {
            let found = hook(&sources[name])
                .ok_or_else(|| refusal(&format!("it is not clear where {name} {place}")))?;
            additions.entry(name).or_default().extend(found);
            anyhow::Ok(())
        };
        find(NETWORK, "sends a request", &hooks::call)?;
        find(NETWORK, "calls a handler", &hooks::dispatch)?;
        find(tester, "makes a node", &hooks::start)?;
        find(tester, "receives applied commands", &hooks::applies)?;
        find(cleanup, "ends a test", &hooks::end)?;
        find(persister, "saves the state", &hooks::saves)?;
        find(persister, "copies the state", &hooks::crash)?;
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
        let mut names = [UNTIL_2024.files(), OF_2025.files()].concat();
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
