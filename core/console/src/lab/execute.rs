//! Executes a parsed command of the lab.

use bytes::Bytes;

use crate::context::{CommandContext, Started};
use crate::entries::ConsoleEntry;
use crate::machines::{Backup, Fact, Machines};
use crate::shell::sleep::Sleep;
use glassraft_base::NodeId;
use glassraft_base::etcd_api::{CLUSTER_TOKEN, MAX_SNAPSHOT_BYTES, RestoreConfig};
use glassraft_base::stdio::{CommandOutput, StdStream};
use glassraft_run::Run;
use glassraft_world::{Action, ActionError};

use super::arguments::LabError;
use super::command::LabCommand;
use super::condition::{Condition, ConditionContext};
use super::help::is_client_line;
use super::members::MemberProcess;
use super::paper;
use super::processes::{StepProcess, UntilProcess};

pub(crate) fn execute(
    context: &mut CommandContext<'_>,
    name: &str,
    command: LabCommand,
) -> Result<Started, CommandOutput> {
    if let LabCommand::Act { actions, .. } = &command
        && actions
            .iter()
            .any(|it| matches!(it, Action::Restart { .. }))
    {
        // A data directory may have been replaced while its node was running.
        let loaded = Machines::of(context).load_waiting();
        loaded.map_err(|error| LabError::failed(error).into_output(name))?;
    }
    let run = &mut *context.run;
    Ok(match command {
        LabCommand::Act { actions, message } => Started::Ended(act(run, name, actions, &message)),
        LabCommand::Orders { node, orders } => {
            paper::execute(run, node, &orders).map_err(|error| error.into_output(name))?
        }
        LabCommand::Snapshots(orders) => {
            paper::take_snapshots(run, orders).map_err(|error| error.into_output(name))?
        }
        LabCommand::Answer(_) if context.withholds_answers => {
            let reason = "there are no answers during a task, an open question or one node's view";
            return Err(LabError::failed(reason).into_output(name));
        }
        LabCommand::Print(text) | LabCommand::Answer(text) => {
            Started::Ended(CommandOutput::success(&text))
        }
        LabCommand::Clear => Started::Clear,
        LabCommand::Run(us) => Started::waiting(Sleep::advancing_until(run.now() + us)),
        LabCommand::Step {
            count,
            kind,
            within_us,
        } => Started::waiting(StepProcess::new(run, count, kind, within_us)),
        LabCommand::Until {
            condition,
            within_us,
        } => Started::waiting(UntilProcess::new(run, condition, within_us)),
        LabCommand::Expect(condition) => Started::Ended(expect(context, &condition)),
        LabCommand::ExpectOutput { job, text } => {
            Started::Ended(expect_output(context, job, &text))
        }
        LabCommand::ExpectExit(exit) => Started::Ended(expect_exit(context, exit)),
        LabCommand::Restore { file, nodes } => {
            let restored = restore(context, &file, &nodes);
            Started::Ended(restored.map_err(|error| error.into_output(name))?)
        }
        LabCommand::Members { command, on } => {
            let on = on.unwrap_or(context.node);
            Started::waiting(MemberProcess::start(run, on, command)?)
        }
    })
}

/// Applies actions one after the other. If one fails, the others are applied all the same, as
/// `rm` does with files.
fn act(run: &mut Run, name: &str, actions: Vec<Action>, message: &str) -> CommandOutput {
    let mut output = CommandOutput::default();
    let mut last_complaint = String::new();
    for action in actions {
        let checked = run.check(&action);
        if let Err(error) = &checked
            && is_already_so(&action, error)
        {
            output.print(StdStream::Stdout, &format!("{name}: {error}"));
            continue;
        }
        let Err(error) = checked.and_then(|()| run.act(action)) else {
            continue;
        };
        let exit = match error {
            ActionError::NoSuchNode(_) | ActionError::OutOfBounds { .. } => 2,
            _ => 1,
        };
        output.exit = output.exit.max(exit);
        // A value that is out of bounds is so for every node.
        let complaint = format!("{name}: {error}");
        if complaint != last_complaint {
            output.print(StdStream::Stderr, &complaint);
        }
        last_complaint = complaint;
        if matches!(
            error,
            ActionError::TooManyActions(_) | ActionError::TooLargeToSave
        ) {
            break;
        }
    }
    if output.exit == 0 {
        output.print(StdStream::Stdout, message);
    }
    output
}

/// Whether the node already is in the state that the action leads to. This is no error, because scripts inject faults
/// without checking the cluster first.
fn is_already_so(action: &Action, error: &ActionError) -> bool {
    matches!(
        (action, error),
        (Action::Crash { .. }, ActionError::AlreadyDown(_))
            | (Action::Restart { .. }, ActionError::AlreadyUp(_))
            | (Action::Pause { .. }, ActionError::AlreadyPaused(_))
            | (Action::Resume { .. }, ActionError::NotPaused(_))
    )
}

fn expect(context: &CommandContext<'_>, condition: &Condition) -> CommandOutput {
    let run = &*context.run;
    let concluded = condition
        .is_about_promises()
        .then(|| context.observer.concluded());
    let checks = concluded.as_deref().unwrap_or(context.observer);
    let state = ConditionContext {
        is_final: true,
        ..ConditionContext::of(run.frame(), run.frame(), run.now(), checks)
    };
    if condition.holds(state) {
        let note = concluded.as_ref().and_then(|_| state.warning());
        return note.map_or_else(CommandOutput::default, |text| {
            CommandOutput::failure(format!("expect: {text}"), 0)
        });
    }
    let actual = condition.describe_actual(state);
    CommandOutput::failure(format!("expect: `{condition}' does not hold: {actual}"), 1)
}

/// Checks the entry of a background job, or of the last client command. The error of `check` comes before what was
/// printed.
fn expect_entry(
    context: &CommandContext<'_>,
    job: Option<u32>,
    check: impl Fn(&ConsoleEntry) -> Result<(), String>,
) -> CommandOutput {
    let mut entries = context.entries.iter().rev();
    let is_wanted = |entry: &ConsoleEntry| match job {
        Some(_) => entry.job == job,
        None => is_client_line(context.run.setup().system, &entry.line),
    };
    let Some(entry) = entries.find(|entry| is_wanted(entry)) else {
        return CommandOutput::failure("expect: no client command has been run", 1);
    };
    let Err(difference) = check(entry) else {
        return CommandOutput::default();
    };
    let printed: Vec<&str> = entry.output.iter().map(|line| line.text.as_str()).collect();
    let line = &entry.line;
    let printed = printed.join("; ");
    CommandOutput::failure(format!("expect: `{line}' {difference} `{printed}'"), 1)
}

fn expect_output(context: &CommandContext<'_>, job: Option<u32>, text: &str) -> CommandOutput {
    expect_entry(context, job, |entry| {
        let is_printed = entry.output.iter().any(|line| line.text.contains(text));
        if is_printed {
            Ok(())
        } else {
            Err(format!("did not print `{text}'; it printed"))
        }
    })
}

fn expect_exit(context: &CommandContext<'_>, exit: i32) -> CommandOutput {
    expect_entry(context, None, |entry| match entry.exit {
        Some(found) if found == exit => Ok(()),
        Some(found) => Err(format!(
            "exited with status {found} instead of {exit}, and printed"
        )),
        None => Err("is still running, and has printed".to_owned()),
    })
}

/// Creates a new cluster of `nodes` from a snapshot. No disk is wiped unless all of them can be.
fn restore(
    context: &mut CommandContext<'_>,
    file: &str,
    nodes: &[NodeId],
) -> Result<CommandOutput, LabError> {
    let saved = Machines::of(context)
        .read(file)
        .ok_or_else(|| LabError::failed(format!("{file}: No such file or directory")))?;
    let Backup { catalog, refusal } = Backup::read(&saved)
        .ok_or_else(|| LabError::failed(format!("{file} is not a snapshot, or is damaged")))?;
    if refusal.is_some() {
        let advice = "restore it with `etcdutl snapshot restore --skip-hash-check'";
        return Err(LabError::failed(format!(
            "{file} lacks the hash of a snapshot; {advice}"
        )));
    }
    let snapshot = Bytes::from(catalog.encode());
    if snapshot.len() > MAX_SNAPSHOT_BYTES {
        let message = format!("{file} has more than {MAX_SNAPSHOT_BYTES} bytes of data");
        return Err(LabError::failed(message));
    }
    let mut actions = Vec::new();
    for &node in nodes {
        let wipe = Action::Wipe { node };
        let checked = context.run.check(&wipe);
        checked.map_err(|error| LabError::failed(error.to_string()))?;
        let frame = context.run.frame().node(node);
        if frame.is_some_and(|frame| !frame.has_empty_disk()) {
            actions.push(wipe);
        }
    }
    for &node in nodes {
        let config = Box::new(RestoreConfig {
            snapshot: snapshot.clone(),
            members: nodes.to_vec(),
            token: CLUSTER_TOKEN.to_owned(),
        });
        actions.push(Action::Restore { node, config });
    }
    let mut machines = Machines::of(context);
    for &node in nodes {
        machines.set(node, Fact::MovedDisk, None);
    }
    machines.finish().map_err(LabError::failed)?;
    let names: Vec<String> = nodes.iter().map(ToString::to_string).collect();
    let message = format!(
        "a new cluster at revision {}: {}; `restart' starts it",
        catalog.revision(),
        names.join(" ")
    );
    Ok(act(context.run, "restore", actions, &message))
}
