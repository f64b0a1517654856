//! `etcdctl` and `etcdutl` of version 3.7: their flags, texts and exit statuses.
//!
//! [`start`] parses a line with the table in `commands.rs` and turns it into a
//! [`Program`]. The programs are in `programs/`; `put`, for example, is
//! [`programs::kv::put`], which makes a `PutRequest` of the arguments. A [`ToolProcess`]
//! runs the program: its client applies the request to the run, and prints the response as
//! `print/` formats it.
//!
//! Unlike `redis-cli`, `etcdctl` runs on the console and not in the world: it needs the shell's variables, files and
//! commands (`etcdctl lock NAME COMMAND`). A recording has its requests, not its command lines, so no correction of
//! `etcdctl` changes an old run.
//!
//! Comments name the files and functions of etcd 3.7.4 that a part follows.

mod client;
mod command_line;
mod commands;
mod complete;
mod exit;
mod flags;
mod go;
mod help;
mod leader_monitor;
mod login;
mod options;
mod print;
mod process;
mod program;
mod programs;
mod stdin;

pub use go::time::parse_duration_us;

use glassraft_base::Change;
use glassraft_base::stdio::{CommandOutput, OutputLine, StdStream, lines};

use super::context::{CommandContext, Started};
use super::machines::Machines;
use super::shell::variables::Variables;
use client::ClientState;
use command_line::{ParsedCommand, bad_args, usage_error};
use login::{Login, PROMPT};
use options::{ClientOptions, Endpoint};
use print::Printer;
use process::ToolProcess;
use program::{Program, ProgramResult};
use programs::{
    auth, check_perf, endpoints, files, kv, lease, locks, maintenance, members, snapshot, txn,
    watch,
};
use stdin::Stdin;

pub(crate) use commands::Tool;
pub(crate) use complete::candidates;
pub(crate) use exit::BAD_CONNECTION;
pub(crate) use go::strconv::parse_bool;
pub(crate) use programs::named_members;

/// Flags that would choose another cluster or user.
const UNSIMULATED_FLAGS: [&str; 2] = ["discovery-srv", "auth-jwt-token"];

/// Starts the command in the words after the name of the tool. The error is what the tool prints at once: a
/// help text or an error message.
pub(crate) fn start(
    context: &mut CommandContext<'_>,
    tool: Tool,
    words: &[String],
) -> Result<Started, CommandOutput> {
    if tool == Tool::Etcdctl {
        check_api_version(context.variables)?;
    }
    let mut command = ParsedCommand::parse(tool, words, context.input)?;
    let path = command.spec.path;
    if (tool, command.spec.tool) == (Tool::Etcdctl, Tool::Etcdutl) {
        // A command that has moved takes the flags of its former tool.
        command.flags.read_environment(context.variables)?;
    }
    // etcdctl reports invalid arguments before invalid global flags.
    let program = program(&command, context.variables)?;
    if command.spec.tool == Tool::Etcdutl {
        return Ok(start_offline(context, tool, path, program));
    }
    command.flags.read_environment(context.variables)?;
    refuse_unsimulated_flags(&command)?;
    let credentials = command.credentials();
    let (endpoints, notes) = parse_endpoints(context, &command)?;
    let asks_password = credentials
        .as_ref()
        .is_some_and(|credentials| credentials.password.is_none());
    let printer = Printer::new(&command.flags)
        .map_err(|error| output_format_error(error, asks_password, &notes))?;
    let mut options = ClientOptions::new(endpoints, printer, &command.flags);
    let behaviour = context.run.setup().behaviour;
    if behaviour.has(Change::NextEndpointAfterFailure) {
        options.avoid(context.failed_endpoints);
    }
    let program = match path {
        // These commands log in by themselves, after a warning or a prompt.
        "del" | "user add" | "user passwd" => program,
        // The client that reads the member list has credentials of its own.
        _ if command.flags.is_set("cluster") => Login::asking_twice(program, credentials),
        "defrag" | "endpoint hashkv" | "endpoint health" | "endpoint status"
            if behaviour.has(Change::LoginAtEachEndpoint) =>
        {
            Login::at_each_endpoint(program, credentials)
        }
        _ => Login::before(program, credentials),
    };
    let input = if kv::reads_value(&command) {
        None
    } else {
        context.input
    };
    let stdin = Stdin::new(input.unwrap_or_default(), context.input_is_complete);
    let mut client = ClientState::new(options, stdin);
    client.printed = notes;
    Ok(Started::waiting(ToolProcess { program, client }))
}

/// Checks the arguments of a command, and builds the state machine that carries it out.
fn program(command: &ParsedCommand<'_>, variables: &Variables) -> ProgramResult {
    match command.spec.tool {
        Tool::Etcdctl => etcdctl_program(command, variables),
        Tool::Etcdutl => etcdutl_program(command),
    }
}

fn etcdctl_program(command: &ParsedCommand<'_>, variables: &Variables) -> ProgramResult {
    match command.spec.path {
        "alarm disarm" => maintenance::alarm_disarm(command),
        "alarm list" => maintenance::alarm_list(command),
        "auth disable" => auth::disable(command),
        "auth enable" => auth::enable(command),
        "auth status" => auth::status(command),
        "check perf" => check_perf::check_perf(command),
        "compaction" => kv::compaction(command),
        "defrag" => endpoints::defrag(command),
        "del" => kv::del(command),
        "elect" => locks::elect(command),
        "endpoint hashkv" => endpoints::hash_kv(command),
        "endpoint health" => endpoints::health(command),
        "endpoint status" => endpoints::status(command),
        "get" => kv::get(command),
        "lease grant" => lease::grant(command),
        "lease keep-alive" => lease::keep_alive(command),
        "lease list" => lease::list(),
        "lease revoke" => lease::revoke(command),
        "lease timetolive" => lease::time_to_live(command),
        "lock" => locks::lock(command),
        "member add" => members::add(command),
        "member list" => members::list(command),
        "member promote" => members::promote(command),
        "member remove" => members::remove(command),
        "member update" => members::update(command),
        "move-leader" => maintenance::move_leader(command),
        "put" => kv::put(command),
        "role add" => auth::role_add(command),
        "role delete" => auth::role_delete(command),
        "role get" => auth::role_get(command),
        "role grant-permission" => auth::role_grant(command),
        "role list" => auth::role_list(command),
        "role revoke-permission" => auth::role_revoke(command),
        "options" => Err(CommandOutput::success(&help::global_options(Tool::Etcdctl))),
        "snapshot save" => snapshot::save(command),
        "txn" => txn::txn(command),
        "user add" => auth::user_add(command),
        "user delete" => auth::user_delete(command),
        "user get" => auth::user_get(command),
        "user grant-role" => auth::user_grant(command),
        "user list" => auth::user_list(command),
        "user passwd" => auth::user_password(command),
        "user revoke-role" => auth::user_revoke(command),
        "version" => maintenance::version(Tool::Etcdctl),
        "watch" => watch::watch(command, variables),
        "completion" => completion(command),
        "check datascale" => not_applicable(command, "all nodes share the memory of one process"),
        "make-mirror" if command.arguments().len() != 1 => {
            Err(bad_args("make-mirror takes one destination argument"))
        }
        "make-mirror" => not_applicable(command, "there is no second cluster"),
        "downgrade enable" | "downgrade validate" if command.arguments().is_empty() => {
            Err(bad_args("TARGET_VERSION not provided"))
        }
        _ => not_applicable(command, "all members always run the same version"),
    }
}

/// Starts a command of etcdutl, which works on files and connects to no node. `tool` is the tool that the user has typed.
fn start_offline(
    context: &CommandContext<'_>,
    tool: Tool,
    path: &str,
    program: Box<dyn Program>,
) -> Started {
    let mut client = ClientState::new(ClientOptions::local(context.node), Stdin::empty());
    if tool == Tool::Etcdctl {
        let note = format!("`etcdctl {path}' is `etcdutl {path}' since etcd 3.6");
        client.printed.extend(lines(StdStream::Stderr, &note));
    }
    Started::waiting(ToolProcess { program, client })
}

fn refuse_unsimulated_flags(command: &ParsedCommand<'_>) -> Result<(), CommandOutput> {
    if let Some(flag) = UNSIMULATED_FLAGS
        .into_iter()
        .find(|flag| !command.flags.text(flag).is_empty())
    {
        return Err(CommandOutput::failure(
            format!("Error: the simulation does not support --{flag}"),
            exit::ERROR,
        ));
    }
    Ok(())
}

/// The output for an invalid output format. It may begin with a prompt, because etcdctl asks for the password first.
fn output_format_error(
    error: CommandOutput,
    asks_password: bool,
    notes: &[OutputLine],
) -> CommandOutput {
    let mut output = if asks_password {
        CommandOutput::success(PROMPT)
    } else {
        CommandOutput::default()
    };
    output
        .lines
        .extend(notes.iter().cloned().chain(error.lines));
    output.exit = error.exit;
    output
}

/// Checks `ETCDCTL_API`, which chooses the version of the API.
fn check_api_version(variables: &Variables) -> Result<(), CommandOutput> {
    match variables.exported("ETCDCTL_API") {
        None | Some("" | "3") => Ok(()),
        Some("2") => {
            let message = "ETCDCTL_API=2: the simulation does not support the v2 API";
            Err(CommandOutput::failure(message, exit::ERROR))
        }
        Some(version) => {
            let message = format!("unsupported API version {version}");
            Err(CommandOutput::failure(message, exit::ERROR))
        }
    }
}

fn etcdutl_program(command: &ParsedCommand<'_>) -> ProgramResult {
    let required = |flags: &[&str]| {
        let missing: Vec<String> = flags
            .iter()
            .filter(|name| command.flags.text(name).is_empty())
            .map(|name| format!("{name:?}"))
            .collect();
        let error = format!("required flag(s) {} not set", missing.join(", "));
        if missing.is_empty() {
            Ok(())
        } else {
            Err(usage_error(command.spec, error))
        }
    };
    match command.spec.path {
        "completion" => completion(command),
        "defrag" => {
            required(&["data-dir"])?;
            not_applicable(
                command,
                "only a running member can be defragmented, with `etcdctl defrag'",
            )
        }
        "hashkv" => files::hash_kv(command),
        "snapshot restore" => files::restore(command),
        "snapshot status" => files::status(command),
        "version" => maintenance::version(Tool::Etcdutl),
        _ => {
            required(&["data-dir", "target-version"])?;
            not_applicable(command, "all data directories have the same format")
        }
    }
}

fn completion(command: &ParsedCommand<'_>) -> ProgramResult {
    command.exactly_one_argument()?;
    not_applicable(command, "the console has Tab completion built in")
}

/// The error of a command that has nothing to work on in the simulation.
fn not_applicable(command: &ParsedCommand<'_>, why: &str) -> ProgramResult {
    let tool = command.spec.tool.name();
    let path = command.spec.path;
    let message = format!("Error: `{tool} {path}' does not apply to the simulation: {why}");
    Err(CommandOutput::failure(message, exit::ERROR))
}

/// The endpoints in `--endpoints`, and notes about addresses that appear for the first time. The default is the node of the prompt.
fn parse_endpoints(
    context: &mut CommandContext<'_>,
    command: &ParsedCommand<'_>,
) -> Result<(Vec<Endpoint>, Vec<OutputLine>), CommandOutput> {
    let Some(list) = command.flags.get("endpoints") else {
        let mut node = context.node;
        let mut notes = Vec::new();
        if context.host.is_some() {
            let mut machines = Machines::of(context);
            node = machines
                .default_endpoint()
                .map_err(bad_args)?
                .unwrap_or(node);
            notes = machines.finish().map_err(bad_args)?.lines;
        }
        return Ok((vec![Endpoint::of_node(node)], notes));
    };
    let texts: Vec<&str> = list.split(',').collect();
    let mut machines = Machines::of(context);
    let nodes = machines.endpoints(&texts).map_err(bad_args)?;
    let endpoints = texts.into_iter().zip(nodes).map(|(text, node)| Endpoint {
        text: text.to_owned(),
        node,
    });
    Ok((
        endpoints.collect(),
        machines.finish().map_err(bad_args)?.lines,
    ))
}

/// Whether etcdctl has a command with this name.
pub(crate) fn is_command(name: &str) -> bool {
    let mut commands = Tool::Etcdctl.root().children();
    commands.any(|command| command.name() == name)
}
