//! The commands of etcdutl (`etcdutl/snapshot/v3_snapshot.go`, `etcdutl/etcdutl/hashkv_command.go`).

use std::ops::ControlFlow::{self, Break, Continue};

use crate::context::CommandContext;
use crate::etcdctl::client::{Client, ClientEvent};
use crate::etcdctl::command_line::{ParsedCommand, bad_args};
use crate::etcdctl::exit::ERROR;
use crate::etcdctl::print::{Printer, SnapshotStatus};
use crate::etcdctl::program::{Program, ProgramResult};
use crate::machines::{Backup, Directory, Kind, Machines, note, path};
use glassraft_base::NodeId;
use glassraft_base::stdio::CommandOutput;
use glassraft_catalog::Catalog;

use super::bootstrap::Bootstrap;

pub(crate) fn status(command: &ParsedCommand<'_>) -> ProgramResult {
    let file = command.only_argument("snapshot status requires exactly one argument")?;
    Ok(Box::new(Status {
        file: file.to_owned(),
        printer: Printer::new(&command.flags),
    }))
}

/// `snapshot status`.
#[derive(Debug)]
struct Status {
    file: String,
    printer: Result<Printer, CommandOutput>,
}

impl Program for Status {
    fn next(&mut self, _: ClientEvent, client: &mut Client<'_>) -> ControlFlow<i32> {
        let (size_bytes, catalog) = read_catalog(&self.file, client)?;
        let status = SnapshotStatus {
            hash: catalog.hash(),
            revision: catalog.revision(),
            keys: catalog.iter().count() as u64,
            size_bytes,
        };
        match &self.printer {
            Ok(printer) => client.print_result(printer.snapshot_status(status))?,
            // The file is read first.
            Err(output) => return client.exit_with(output.clone()),
        }
        Break(0)
    }
}

/// Reads a snapshot, with its size in bytes.
fn read_catalog(file: &str, client: &mut Client<'_>) -> ControlFlow<i32, (i64, Catalog)> {
    let Some(bytes) = Machines::of(&mut client.context).read(file) else {
        return client.fail(format!("stat {file}: no such file or directory"), ERROR);
    };
    let size_bytes = i64::try_from(bytes.len()).unwrap_or(i64::MAX);
    match Backup::read(&bytes) {
        Some(backup) => Continue((size_bytes, backup.catalog)),
        None => client.fail("invalid database", ERROR),
    }
}

pub(crate) fn hash_kv(command: &ParsedCommand<'_>) -> ProgramResult {
    Ok(Box::new(HashKv {
        file: command.exactly_one_argument()?.to_owned(),
        revision: command.flags.int("rev"),
        printer: Printer::new(&command.flags)?,
    }))
}

/// `hashkv`.
#[derive(Debug)]
struct HashKv {
    file: String,
    /// The revision up to which versions are hashed; 0 for the newest.
    revision: i64,
    printer: Printer,
}

impl Program for HashKv {
    fn next(&mut self, _: ClientEvent, client: &mut Client<'_>) -> ControlFlow<i32> {
        let (_, catalog) = read_catalog(&self.file, client)?;
        match catalog.hash_kv(self.revision) {
            Ok(response) => client.print_result(self.printer.file_hash(&response))?,
            // No server is involved, so the error loses the server's prefix.
            Err(error) => {
                let error = error.to_string();
                return client.fail(error.trim_start_matches("etcdserver: "), ERROR);
            }
        }
        Break(0)
    }
}

pub(crate) fn restore(command: &ParsedCommand<'_>) -> ProgramResult {
    let file = command.only_argument("snapshot restore requires exactly one argument")?;
    let bump = command.flags.int("bump-revision");
    if (bump > 0) != command.flags.is_set("mark-compacted") {
        return Err(bad_args("--mark-compacted required if --revision-bump > 0"));
    }
    let bootstrap = Bootstrap::parse(command)?;
    Ok(Box::new(Restore {
        file: file.to_owned(),
        bump,
        skips_hash_check: command.flags.is_set("skip-hash-check"),
        directory: match command.flags.text("data-dir") {
            "" => format!("{}.etcd", bootstrap.name),
            directory => directory.to_owned(),
        },
        bootstrap,
    }))
}

/// `snapshot restore`.
#[derive(Debug)]
struct Restore {
    file: String,
    /// How much to increase the latest revision. If it is not 0, all revisions up to the new one are compacted.
    bump: i64,
    skips_hash_check: bool,
    /// The data directory that is created.
    directory: String,
    bootstrap: Bootstrap,
}

impl Program for Restore {
    fn next(&mut self, _: ClientEvent, client: &mut Client<'_>) -> ControlFlow<i32> {
        match self.restore(&mut client.context) {
            Ok(notes) => client.exit_with(notes),
            Err(error) => client.fail(error, ERROR),
        }
    }
}

impl Restore {
    fn restore(&self, context: &mut CommandContext<'_>) -> Result<CommandOutput, String> {
        let Self {
            file,
            bump,
            skips_hash_check,
            directory,
            bootstrap,
        } = self;
        let mut machines = Machines::of(context);
        let (node, members) = bootstrap.nodes(&mut machines)?;
        machines.give_host(node)?;
        let data_dir = path::absolute(directory);
        if data_dir.contains('$') {
            return Err(format!(
                "--data-dir has a variable that is not set: {directory}"
            ));
        }
        let named = node_with_directory(directory, machines.nodes().len());
        let prompt = std::mem::replace(&mut machines.here, named.unwrap_or(node));
        if machines
            .own_items(&data_dir)
            .iter()
            .any(|item| item.kind != Kind::Folder || item.path != data_dir)
        {
            let mut error = format!("data-dir \"{directory}\" not empty or could not be read");
            if named.is_none() && node != prompt {
                let whose = note(format!(
                    "This is the directory on {node}, so move or delete it at the prompt `{node}$'."
                ));
                error.extend(["\n", &whose.text]);
            }
            return Err(error);
        }
        machines.here = prompt;
        let saved = machines
            .read(file)
            .ok_or_else(|| format!("open {file}: no such file or directory"))?;
        let Backup {
            mut catalog,
            refusal,
        } = Backup::read(&saved).ok_or_else(|| "invalid database".to_owned())?;
        if !skips_hash_check && let Some(error) = refusal {
            return Err(error);
        }
        if *bump > 0 {
            let bumped = catalog.bump_revision(*bump);
            bumped.map_err(|error| error.to_string())?;
        }
        let name = &bootstrap.name;
        if let Some(owner) = named.filter(|owner| owner.to_string() != *name) {
            return Err(format!(
                "\"{directory}\" is the data-dir of {owner}, not of {name}"
            ));
        }
        let mut restored = Directory {
            name: name.clone(),
            members,
            token: bootstrap.token.clone(),
            data: String::new(),
            is_restored: true,
            lacks_log: false,
        };
        let member = path::member(&data_dir);
        if machines.data_dirs(node).contains(&data_dir) && !machines.is_running(node) {
            machines.restore(node, &member, &restored, catalog.encode().into())?;
        } else {
            restored.data = machines.keep_data(&catalog)?;
            machines.put_directory(node, &member, &restored);
            let flag = if name == "default" {
                String::new()
            } else {
                format!(" --name {name}")
            };
            machines.say(format!("The cluster is unchanged until {node} starts from this directory: etcd{flag} --data-dir {directory}"));
        }
        machines.finish()
    }
}

/// The node whose default data directory this is.
fn node_with_directory(directory: &str, node_count: usize) -> Option<NodeId> {
    let name = directory.trim_start_matches("./").trim_end_matches('/');
    let node = NodeId::parse(name.strip_suffix(".etcd")?)?;
    (node.index() < node_count).then_some(node)
}
