//! The commands of the lab itself: `kill`, `partition`, `until`, `show` and others.
//!
//! A command is parsed into a [`LabCommand`], which is plain data, and then executed. The app
//! parses without executing, to turn its forms into actions ([`parse_actions`]).
//!
//! A new command begins as a row of the table in `help.rs`. It defines the [`CommandName`], which
//! [`parse()`] has to handle. `help` and completion use the row, and the tests run its examples.

pub(crate) mod arguments;
mod clients;
mod command;
pub(crate) mod condition;
mod execute;
mod help;
mod inspect;
mod members;
mod network;
mod nodes;
mod paper;
pub mod presets;
mod processes;
mod time;
pub(crate) mod wait;
mod why;

pub use condition::NOT_CERTAIN;
pub(crate) use help::{CommandName, RUN_ANOTHER};
pub use help::{command_name, ends_with_client, is_client_line};
pub(crate) use members::unhealthy_reason;
pub use nodes::joining;
pub(crate) use nodes::next_options;

#[cfg(test)]
mod tests;

use glassraft_base::stdio::CommandOutput;
use glassraft_base::{BrokenRule, NodeOptions};
use glassraft_raft::Settings;
use glassraft_run::check::RunObserver;
use glassraft_run::{Frame, Run};
use glassraft_world::orders::RuleChange;
use glassraft_world::{Action, SystemKind};

use super::context::{CommandContext, Request, Started};
use super::shell::{lexer, words};

use arguments::{Arguments, LabError};
use command::{LabCommand, LabResult};

/// The names of a system's commands, with those of the shell.
pub(crate) fn names(system: SystemKind) -> impl Iterator<Item = &'static str> {
    help::topics(system).map(|topic| topic.name)
}

/// Whether the console of any system has a command with this name.
pub(crate) fn is_name(name: &str) -> bool {
    help::TOPICS.iter().any(|topic| topic.name == name)
}

/// The command of the lab or the shell that has this name in the console of a system.
pub(crate) fn find_command(system: SystemKind, name: &str) -> Option<CommandName> {
    Some(help::recognised(system, name)?.command)
}

/// The words that completion offers as arguments of a command, after those that are `typed`.
pub(crate) fn completions(system: SystemKind, name: &str, typed: &[String]) -> Vec<&'static str> {
    let topic = help::topics(system).find(|topic| topic.name == name);
    let mut words = topic.map_or(Vec::new(), |found| found.words.to_vec());
    let names_rules = typed.iter().any(|word| word == "break" || word == "keep");
    match find_command(system, name) {
        Some(CommandName::Set) => words.extend(BrokenRule::ALL.map(BrokenRule::name)),
        Some(CommandName::SetRaft) if names_rules => {
            words.extend(RuleChange::ALL.iter().map(|it| it.name()));
        }
        Some(CommandName::Kill) if system == SystemKind::Raft && !typed.is_empty() => {
            words.push(paper::BETWEEN_WRITES);
        }
        Some(CommandName::ElectionTimeout) if system == SystemKind::Raft => words.push("random"),
        _ => {}
    }
    words
}

/// Starts a command. Returns `None` if the lab has none with this name, or if the shell runs it.
pub(crate) fn start(
    context: &mut CommandContext<'_>,
    name: &str,
    words: &[String],
) -> Option<Result<Started, CommandOutput>> {
    let parsed = parse(context.run, context.observer, name, words)?;
    let started = match parsed {
        Ok(command) => execute::execute(context, name, command),
        Err(error) => Err(error.into_output(name)),
    };
    // An `expect` that cannot be read has checked nothing, so it counts as failed, too.
    if name == "expect"
        && let Ok(Started::Ended(output)) | Err(output) = &started
        && output.exit != 0
    {
        context.requests.push(Request::NoteUnmet);
    }
    Some(started)
}

/// The actions of a line that was typed in a form of the app. They are not applied yet, and may
/// be impossible ([`Run::check`]). Returns `None` if the line is invalid or has no actions.
#[must_use]
pub fn parse_actions(run: &Run, line: &str) -> Option<Vec<Action>> {
    match parse_line(run, line)? {
        LabCommand::Act { actions, .. } | LabCommand::Snapshots(actions) => Some(actions),
        LabCommand::Orders { node, orders } => {
            Some(orders.iter().map(|order| order.at(node)).collect())
        }
        _ => None,
    }
}

/// Whether a line is a valid command of the lab.
#[must_use]
pub fn is_valid_line(run: &Run, line: &str) -> bool {
    parse_line(run, line).is_some()
}

/// Changes options by the settings of `set`, for example `pre-vote off check-quorum off`.
pub fn parse_settings(text: &str, options: &mut NodeOptions) -> Result<(), String> {
    let words: Vec<String> = text.split_whitespace().map(str::to_owned).collect();
    let parsed = nodes::set_options(&mut Arguments::new(&words, &Frame::new(0)), options);
    parsed.map_err(|error| error.message)
}

/// Changes options by the settings of `set`, for a cluster of one of `systems`. The settings may include those of the paper's Raft.
pub fn parse_settings_of(
    systems: &[SystemKind],
    text: &str,
    options: &mut NodeOptions,
    settings: &mut Settings,
) -> Result<(), String> {
    let words: Vec<String> = text.split_whitespace().map(str::to_owned).collect();
    let frame = Frame::new(0);
    let args = &mut Arguments::new(&words, &frame);
    loop {
        let name = args.peek().unwrap_or_default();
        let is_timing = ["tick", "election-ticks", "heartbeat-ticks"].contains(&name);
        let read = if paper::is_setting(name) && !systems.contains(&SystemKind::Raft) {
            return Err(only_for_raft(name).message);
        } else if paper::is_setting(name) || systems == [SystemKind::Raft] && !is_timing {
            let changes = paper::read_setting(args);
            changes.map(|all| *settings = all.into_iter().fold(*settings, Settings::with))
        } else if ["break", "keep"].contains(&name) && systems.contains(&SystemKind::Raft) {
            paper::read_rules_of_both(args, options, settings)
        } else {
            nodes::set_option(args, options)
        };
        read.map_err(|error| error.message)?;
        if args.is_empty() {
            return Ok(());
        }
    }
}

fn only_for_raft(name: &str) -> LabError {
    LabError::failed(format!(
        "`{name}' works only with the system Raft, which follows the paper"
    ))
}

fn parse_line(run: &Run, line: &str) -> Option<LabCommand> {
    let parsed = lexer::split(line).ok()?;
    let words = words::words_and_symbols(&parsed.tokens).ok()?;
    let (name, words) = words.split_first()?;
    parse(run, &RunObserver::new(), name, words)?.ok()
}

fn parse(run: &Run, observer: &RunObserver, name: &str, words: &[String]) -> Option<LabResult> {
    let args = &mut Arguments::new(words, run.frame());
    let system = run.setup().system;
    Some(match find_command(system, name)? {
        command if command.is_only_for_raft() && system != SystemKind::Raft => {
            Err(only_for_raft(name))
        }
        CommandName::Set if let Some(word) = words.iter().find(|word| paper::is_setting(word)) => {
            Err(only_for_raft(word))
        }
        CommandName::Message if system != SystemKind::Raft && args.peek() == Some("next") => {
            Err(only_for_raft("message next"))
        }
        CommandName::Kill if words.iter().any(|word| word == paper::BETWEEN_WRITES) => match system
        {
            SystemKind::Raft => paper::kill_between_writes(args),
            _ => Err(only_for_raft(paper::BETWEEN_WRITES)),
        },
        CommandName::ElectionTimeout if nodes::names_range(words) => nodes::timeout_range(args),
        CommandName::ElectionTimeout
            if words.iter().any(|word| paper::timeouts(word).is_some()) =>
        {
            match system {
                SystemKind::Raft => paper::election_timeouts(args),
                _ => Err(only_for_raft("election-timeout NODES TIME")),
            }
        }
        CommandName::ReconfigureRaft => paper::reconfigure(args),
        CommandName::MemberRaft => paper::member(args),
        CommandName::Snapshot => paper::snapshot(args),
        CommandName::SetRaft => paper::set(args),
        CommandName::Defer => paper::defer(args),
        CommandName::Hand => paper::hand(args),
        CommandName::Stand => paper::stand(args),
        CommandName::Propose => paper::propose(args),
        CommandName::Replicate => paper::replicate(args),
        CommandName::Kill => nodes::each(args, nodes::is_up, |node| Action::Crash { node }),
        CommandName::Restart => nodes::each(args, nodes::is_down, |node| Action::Restart { node }),
        CommandName::Pause if args.take("clients") => nodes::pause_clients(args, true),
        CommandName::Resume if args.take("clients") => nodes::pause_clients(args, false),
        CommandName::Pause => nodes::each(args, nodes::is_unpaused, |node| Action::Pause { node }),
        CommandName::Resume => nodes::each(args, nodes::is_paused, |node| Action::Resume { node }),
        CommandName::Wipe => nodes::each(args, nodes::is_down, |node| Action::Wipe { node }),
        CommandName::Campaign => nodes::each(args, nodes::is_up, |node| Action::Campaign { node }),
        CommandName::Disk => nodes::disk(args),
        CommandName::Clock => nodes::clock(args),
        CommandName::ElectionTimeout => nodes::election_timeout(args),
        CommandName::Transfer => nodes::transfer(args),
        CommandName::Set => nodes::set(run, args),
        CommandName::Join => nodes::join(args),
        CommandName::Restore => nodes::restore(args),
        CommandName::Reconfigure => nodes::reconfigure(args),
        CommandName::Member => members::member(args),
        CommandName::Partition => network::partition(args),
        CommandName::Cut => network::cut(args),
        CommandName::Heal => network::heal(args),
        CommandName::Link => network::link(args),
        CommandName::Message => network::message(args),
        CommandName::Clients => clients::clients(run, args),
        CommandName::Run => time::run(args),
        CommandName::Step => time::step(args),
        CommandName::Until => time::until(args),
        CommandName::Expect => time::expect(args),
        CommandName::Show => inspect::show(run, observer, args),
        CommandName::Log => inspect::log(args),
        CommandName::Messages => inspect::messages(args),
        CommandName::Trace => inspect::trace(run, args),
        CommandName::Why => why::why(run, args),
        CommandName::Help => help(run, args),
        CommandName::Clear => args.end().map(|()| LabCommand::Clear),
        // The shell runs these commands itself.
        CommandName::Sleep
        | CommandName::Timeout
        | CommandName::Retry
        | CommandName::Wait
        | CommandName::Jobs
        | CommandName::Fg => return None,
    })
}

/// `help [COMMAND]`.
fn help(run: &Run, args: &mut Arguments<'_>) -> LabResult {
    let system = run.setup().system;
    let Some(name) = args.next() else {
        return Ok(LabCommand::Print(help::list(system)));
    };
    args.end()?;
    let about = help::about(system, name);
    about
        .map(LabCommand::Print)
        .ok_or_else(|| LabError::usage(format!("unknown command `{name}'; type `help' for a list")))
}
