//! The command `etcd`: starts a member, and says whether it comes to serve clients.
//!
//! The real `etcd` never returns. The simulated command does, unless it is a job, because a guide continues in another terminal.

use glassraft_base::etcd_api::VERSION;
use glassraft_base::stdio::{CommandOutput, OutputLine};
use glassraft_base::{Micros, NodeId, NodeOptions};
use glassraft_etcd::member::Member;
use glassraft_run::Run;
use glassraft_world::Action;

use super::flags::{self, Flags, MAX_QUOTA_BYTES};
use super::identify;
use super::launch::{Launch, Next};
use crate::context::{CommandContext, Process, Started};
use crate::lab::{joining, next_options};
use crate::machines::{Machines, note};

/// How long the command waits for its member to serve clients, in µs.
const MAX_WAIT_US: Micros = 10_000_000;

pub(super) fn etcd(context: &mut CommandContext<'_>, words: &[String]) -> Result<Started, String> {
    let has = |flag| {
        words
            .iter()
            .any(|word| word.starts_with('-') && word.trim_start_matches('-') == flag)
    };
    if has("version") {
        return Ok(Started::Ended(CommandOutput::success(&format!(
            "etcd Version: {VERSION}"
        ))));
    }
    if has("help") || has("h") {
        return Ok(Started::Ended(CommandOutput::success(&flags::help())));
    }
    let flags = Flags::parse(words, context.variables)?;
    let is_job = context
        .entries
        .iter()
        .next_back()
        .is_some_and(|entry| entry.job.is_some());
    let is_chosen = context.is_prompt_chosen
        || context.is_in_container
        || context.host.is_some()
        || flags.get("name").is_some();
    let mut machines = Machines::of(context);
    let node = identify::node(&mut machines, &flags)?;
    machines.give_host(node)?;
    let data_dir = identify::data_dir(&machines, node, &flags);
    if flags.is_forced()
        && let Some(other) = machines.ahead_of(node)
    {
        let last = machines.commit_of(other);
        let term_at = |of| machines.frame(of)?.term_at(last);
        let lack = if term_at(node).is_some() && term_at(node) == term_at(other) {
            format!(
                "{node} discards entries that it has stored, because unlike {other} it has not learned that they are committed"
            )
        } else {
            format!("{node} lacks committed entries that {other} has")
        };
        if !is_chosen {
            return Err(format!(
                "{lack}, so say which one survives: add --name {other} or --name {node}"
            ));
        }
        machines.say(format!("{lack}."));
    }
    let mut server = Server::start(&mut machines, node, &flags, &data_dir)?;
    if flags.is_forced()
        && machines
            .peers_of(node)
            .any(|(_, peer)| peer.member_on(node).is_some())
    {
        machines.say("etcd's recovery guide warns that a member can panic if it is forced while its former peers still run. That is not simulated.");
    }
    server.is_job = is_job;
    server.printed = machines.finish()?.lines;
    Ok(Started::waiting(server))
}

/// A member that was told to start.
#[derive(Debug)]
pub(super) struct Server {
    node: NodeId,
    options: NodeOptions,
    /// Which of the node's starts this is; `None` until the peer that it asks has applied its addition.
    start: Option<u16>,
    /// When the command stops waiting for its member; `None` once the outcome has been reported.
    deadline: Option<Micros>,
    is_job: bool,
    pub(super) printed: Vec<OutputLine>,
}

impl Server {
    pub(super) fn start(
        machines: &mut Machines<'_>,
        node: NodeId,
        flags: &Flags,
        data_dir: &str,
    ) -> Result<Self, String> {
        let options = flags.options(next_options(machines.run, node))?;
        let was_running = machines.is_running(node);
        identify::give_addresses(machines, node, flags)?;
        let next = Launch {
            machines,
            node,
            flags,
            data_dir,
        }
        .prepare()?;
        if let Some(name) = flags.get("name") {
            machines.show_name(node, name);
        }
        if options != next_options(machines.run, node) {
            machines.stop(node)?;
        }
        if machines.is_running(node) && !machines.has_changes() {
            let unchanged = format!(
                "{node} is already running, and these flags change nothing; --name chooses another node"
            );
            return Err(Vec::from_iter([unchanged].into_iter().chain(flags.warnings())).join("\n"));
        }
        flags.warnings().for_each(|text| machines.say(text));
        if flags.quota_bytes()? > Some(MAX_QUOTA_BYTES) {
            machines.say("The quota is 1 GiB, which is the most that a simulated member can have.");
        }
        if was_running && !machines.is_running(node) {
            machines.say(format!(
                "{node} was still running, so it has been stopped first."
            ));
        }
        let deadline = Some(machines.run.now() + MAX_WAIT_US);
        let mut server = Self {
            node,
            options,
            start: None,
            deadline,
            is_job: false,
            printed: Vec::new(),
        };
        if next == Next::Restart {
            server.restart(machines)?;
        } else {
            server.try_to_join(machines)?;
        }
        Ok(server)
    }

    fn restart(&mut self, machines: &mut Machines<'_>) -> Result<(), String> {
        let node = self.node;
        if self.options != next_options(machines.run, node) {
            machines.stop(node)?;
            machines.act(Action::Options {
                node,
                options: Box::new(self.options.clone()),
            })?;
        }
        if !machines.is_running(node) {
            machines.act(Action::Restart { node })?;
        }
        self.start = machines.run.member(node).map(Member::restarts);
        warn_of_other_cluster(machines, node);
        Ok(())
    }

    fn try_to_join(&mut self, machines: &mut Machines<'_>) -> Result<(), String> {
        let join = Action::Join { node: self.node };
        if machines.run.check(&join).is_ok() {
            for action in joining(machines.run.frame(), self.node) {
                machines.act(action)?;
            }
            // A new machine has the options of the run.
            self.restart(machines)?;
        } else if self.deadline <= Some(machines.run.now()) {
            return Err(format!(
                "cannot fetch cluster info from peer urls: {} reaches no member that expects it",
                self.node
            ));
        }
        Ok(())
    }

    fn is_running(&self, run: &Run) -> bool {
        run.member(self.node).is_some_and(|member| {
            Some(member.restarts()) == self.start && member.view().role.is_some()
        })
    }

    /// What to report; `None` while it is worth waiting.
    fn outcome(&self, run: &Run) -> Option<String> {
        let node = self.node;
        let frame = run.frame().node(self.node)?;
        if !frame.is_starting {
            return Some(format!("{node} is running and serves clients."));
        }
        let voters = &frame.configuration.voters;
        let reached = voters
            .iter()
            .filter(|it| **it == node || run.connected_since(node, **it).is_some());
        // A joining node does not know the current voters yet.
        let lacks_majority =
            frame.term > 0 && frame.leader.is_none() && reached.count() * 2 <= voters.len();
        (lacks_majority && !self.is_job || self.deadline <= Some(run.now()))
            .then(|| format!("{node} is running, but it serves no clients until it reaches a majority with a leader."))
    }
}

/// Warns that clients of the nodes that a new cluster has left behind still see the old data.
fn warn_of_other_cluster(machines: &mut Machines<'_>, node: NodeId) {
    let own = machines.run.member(node).map(Member::initial_cluster);
    let others = machines
        .peers_of(node)
        .filter(|(other, peer)| machines.is_running(*other) && Some(peer.initial_cluster()) != own);
    let names: Vec<String> = others.map(|(other, _)| other.to_string()).collect();
    if !names.is_empty() {
        machines.say(format!(
            "Another cluster is still running with its own data; `kill {}' stops it.",
            names.join(" ")
        ));
    }
}

impl Process for Server {
    fn poll(
        &mut self,
        context: &mut CommandContext<'_>,
        printed: &mut Vec<OutputLine>,
    ) -> Option<CommandOutput> {
        printed.append(&mut self.printed);
        if self.start.is_none() {
            let mut machines = Machines::of(context);
            let tried = self.try_to_join(&mut machines);
            return tried
                .err()
                .map(|error| CommandOutput::failure(format!("etcd: {error}"), 1));
        }
        if !self.is_running(context.run) {
            let has_failed = self.deadline.is_some() && !self.is_job;
            let lines = vec![note(format!("The etcd on {} has stopped.", self.node))];
            return Some(CommandOutput {
                lines,
                exit: has_failed.into(),
            });
        }
        self.deadline?;
        printed.push(note(self.outcome(context.run)?));
        self.deadline = None;
        (!self.is_job).then(CommandOutput::default)
    }

    fn next_deadline(&self) -> Option<Micros> {
        self.deadline
    }

    fn ends_without_input(&self) -> bool {
        self.deadline.is_some()
    }

    fn pause(&mut self, context: &mut CommandContext<'_>, pause: bool) {
        let node = self.node;
        let _already_so = context.run.act(if pause {
            Action::Pause { node }
        } else {
            Action::Resume { node }
        });
    }

    fn close(&mut self, context: &mut CommandContext<'_>) {
        if self.is_job && self.is_running(context.run) {
            let _at_limit_of_actions = context.run.act(Action::Crash { node: self.node });
        }
    }
}
