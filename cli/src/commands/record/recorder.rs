//! The Go files of the recorder, and how to call them.

use std::path::Path;

use anyhow::ensure;

use super::changes::Changes;

/// Each name with the text of that file.
macro_rules! files {
    ($($name:literal),*) => {
        &[$(($name, include_str!(concat!("../../../recorder/", $name)))),*]
    };
}

const FILES: &[(&str, &str)] = files![
    "glassraft_entries.go",
    "glassraft_file.go",
    "glassraft_gob.go",
    "glassraft_hooks.go",
    "glassraft_processes.go",
    "glassraft_trace.go"
];

/// The files that earlier releases have copied into labs, too.
const FORMER_FILES: [&str; 2] = ["glassraft_lock.go", "glassraft_lock_windows.go"];

/// The beginning of every version of the recorder's files, which tells them from a student's own.
const HEADER: &[u8] = b"// This file is part of the recorder of Glassraft.";

/// The instructions for a harness that is not recognised.
pub(super) const CALLS: &str = "\
Add these calls to the harness, with its own names for the variables. glassraft_hooks.go explains each.
In the network, whose package the files must share (they assume that it is called labrpc):
  before a request is sent       traceSend(e, req.replyCh, svcMeth, req.args, traceIsUsed(reply))
  once its outcome is known      traceReturn(e, req.replyCh, rep.ok)
  before a handler is called     traceRecv(svc.rcvr.Interface(), req.replyCh)
  once its reply is encoded      traceReply(svc.rcvr.Interface(), req.replyCh, rb.Bytes())
In the persister, under its lock:
  after each save                labrpc.TraceSave(ps, ps.raftstate)
In the tester:
  before a node is made          labrpc.TraceTest(cfg, cfg.t)
                                 labrpc.TraceStart(cfg, ends, i, cfg.saved[i], applyCh)
  after it is made               labrpc.TraceMade(applyCh, rf)
  for each message on applyCh    labrpc.TraceApply(applyCh, m.CommandValid, m.CommandIndex, m.Command)
                                 labrpc.TraceSnapshot(applyCh, m.SnapshotValid, m.SnapshotIndex)
  before it copies a persister   crashed := labrpc.TraceCrashing(cfg.saved[i])
  after that, with the copy      crashed(cfg.saved[i].ReadRaftState())
  first in the final cleanup     labrpc.TraceEnd(cfg)
Messages must be encoded with gob. If each node has its own process, see glassraft_processes.go too.";

/// Plans to copy the files into a package, or to renew them.
///
/// # Errors
/// A file of the same name cannot be read, or is not the recorder's.
pub(super) fn add(changes: &mut Changes, package: &Path) -> anyhow::Result<()> {
    for &(name, text) in FILES {
        let path = package.join(name);
        let before = changes.read(&path)?;
        ensure!(
            before.as_ref().is_none_or(|it| it.starts_with(HEADER)),
            "{} is in the way, because the recorder has a file of that name",
            changes.folder().join(&path).display()
        );
        changes.replace(&path, before, Some(text.into()));
    }
    remove_files(changes, package, FORMER_FILES)
}

/// Plans to remove the files from a package.
///
/// # Errors
/// One of the files cannot be read.
pub(super) fn remove(changes: &mut Changes, package: &Path) -> anyhow::Result<()> {
    let names = FILES.iter().map(|(name, _)| *name);
    remove_files(changes, package, names.chain(FORMER_FILES))
}

fn remove_files(
    changes: &mut Changes,
    package: &Path,
    names: impl IntoIterator<Item = &'static str>,
) -> anyhow::Result<()> {
    for name in names {
        let path = package.join(name);
        let before = changes.read(&path)?.filter(|it| it.starts_with(HEADER));
        changes.replace(&path, before, None);
    }
    Ok(())
}
