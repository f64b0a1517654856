//! Plays a scene in real time, with a program on each node.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::sync::mpsc::{Receiver, sync_channel};
use std::time::{Duration, Instant};

use anyhow::ensure;
use glassraft_core::base::{Micros, NodeId};
use glassraft_core::check::without_events;
use glassraft_core::promises::Verdict;
use glassraft_core::scene::{Scene, SceneError, ScenePlayer};
use glassraft_core::systems::maelstrom::{ENDED, HINT, NO_SUCH_NODE};
use glassraft_core::trace::NodeState;
use glassraft_core::world::{
    Action, ActionError, EventId, EventKind, LinkChange, NodeEvent, Setup,
};
use tempfile::TempDir;

use super::{Heard, Processes, ProgramCommand, Programs, Said};

/// How many lines of the programs wait for the player. Then the programs wait, too.
const MAX_WAITING: usize = 10_000;

/// The longest time between two looks at the clock.
const MAX_PAUSE: Duration = Duration::from_millis(10);

/// How long the scene waits for answers to `init`.
const START_LIMIT_US: Micros = 30_000_000;

/// How many lines explain why programs have ended.
const LAST_LINES: usize = 10;

/// How many hints precede them.
const MAX_HINTS: usize = 2;

/// The first program that had answered `init` and ended by itself.
#[derive(Clone, Debug)]
pub(crate) struct End {
    /// The time since the start of the run.
    pub(crate) at: Micros,
    /// Its last lines on standard error.
    pub(crate) lines: Vec<String>,
}

/// A scene, its run, and the programs on the nodes.
pub(crate) struct ProgramPlayer {
    pub(crate) player: ScenePlayer,
    programs: Programs,
    heard: Receiver<Heard>,
    started: Instant,
    /// The nodes that have not answered `init`. The scene begins when there is none, because a busy machine takes some
    /// time to start them.
    unanswered: BTreeSet<NodeId>,
    /// How many programs have ended without an answer.
    never_started: usize,
    ended: Option<End>,
    /// What Glassraft has said first about mistakes of the programs. A traceback must not push it out of sight.
    hints: Vec<(NodeId, String)>,
    /// The number of events that the programs know.
    told: u64,
    /// The programs end before it is deleted.
    _folder: TempDir,
}

impl ProgramPlayer {
    /// Starts a program on each node, in a new folder.
    ///
    /// # Errors
    /// The scene's settings are impossible, or there can be no folder.
    pub(crate) fn new(scene: Scene, command: &str, processes: Processes) -> anyhow::Result<Self> {
        let folder = tempfile::Builder::new().prefix("glassraft-").tempdir()?;
        let command = ProgramCommand {
            line: command.to_owned(),
            folder: Some(folder.path().to_owned()),
            counts_from_zero: scene.counts_from_zero,
        };
        let (sender, heard) = sync_channel(MAX_WAITING);
        let listener = Arc::new(move |message| sender.send(message).is_ok());
        let player = ScenePlayer::new(scene)?;
        let nodes = player.run().frame().nodes.iter();
        Ok(Self {
            unanswered: nodes.map(|node| node.node).collect(),
            never_started: 0,
            programs: Programs::new(command, player.run().setup(), listener, processes),
            player,
            hints: Vec::new(),
            heard,
            started: Instant::now(),
            ended: None,
            told: 0,
            _folder: folder,
        })
    }

    /// Lets a moment pass. Returns whether the scene has ended.
    ///
    /// # Errors
    /// A condition does not hold, a command fails, or a name is not defined.
    pub(crate) fn advance(&mut self) -> Result<bool, SceneError> {
        let now = Micros::try_from(self.started.elapsed().as_micros()).unwrap_or(Micros::MAX);
        let result = if self.unanswered.is_empty() || now > START_LIMIT_US {
            self.player.advance_to(now, || false)
        } else {
            self.player.wait(now);
            Ok(false)
        };
        let trace = self.player.run().trace();
        for (id, event) in trace.since(EventId(self.told)) {
            self.told = id.0 + 1;
            self.programs.observe(event);
            if let EventKind::Node {
                node,
                event: NodeEvent::Logged(line),
            } = &event.kind
                && self.hints.len() < MAX_HINTS
                && [HINT, NO_SUCH_NODE]
                    .iter()
                    .any(|start| line.starts_with(start))
            {
                self.hints.push((*node, format!("{node}: {line}")));
            }
        }
        if let Ok(heard) = self.heard.recv_timeout(self.pause(now)) {
            self.hear(heard);
            while let Ok(next) = self.heard.try_recv() {
                self.hear(next);
            }
        }
        result
    }

    /// Ends the programs.
    pub(crate) fn into_scene(self) -> ScenePlayer {
        self.player
    }

    /// Leaves out the rest of the present step, ends all faults, and starts the clients again.
    pub(crate) fn skip_step(&mut self) {
        self.player.skip_step();
        let ends = self
            .player
            .run()
            .frame()
            .nodes
            .iter()
            .filter_map(|node| match node.state {
                NodeState::Down => Some(Action::Restart { node: node.node }),
                NodeState::Paused(_) => Some(Action::Resume { node: node.node }),
                NodeState::Up(_) | NodeState::Removed => None,
            });
        let mut actions: Vec<Action> = ends.chain([Action::Heal]).collect();
        let Setup { nodes, network, .. } = self.player.run().setup();
        let usual = [
            LinkChange::Latency(network.latency),
            LinkChange::Loss(network.loss_ppm),
            LinkChange::Duplicate(network.duplicate_ppm),
            LinkChange::Reorder(network.reorder_ppm),
            LinkChange::Bandwidth(network.bandwidth_bytes_per_s),
        ];
        for (from, to) in NodeId::first(*nodes).flat_map(|from| {
            let others = NodeId::first(*nodes).filter(move |to| *to != from);
            others.map(move |to| (from, to))
        }) {
            actions.extend(usual.map(|change| Action::Link { from, to, change }));
        }
        // The step may have stopped the clients.
        let mut recorded = self.player.run().recording().actions.iter();
        let clients = recorded.find(|taken| matches!(taken.action, Action::Workload { .. }));
        actions.extend(clients.map(|taken| taken.action.clone()));
        for action in actions {
            self.act(action);
        }
    }

    /// The first program that ended by itself. It has a mistake, whatever the others do.
    pub(crate) fn ended(&self) -> Option<&End> {
        self.ended.as_ref()
    }

    /// The first broken promise with its evidence.
    pub(crate) fn evidence(&self) -> Option<String> {
        let observer = self.player.observer();
        let (promise, _) = observer.first_violation()?;
        match observer.verdict(promise) {
            Verdict::Violated { evidence, .. } => Some(format!("{}: {evidence}", promise.name())),
            Verdict::Held => None,
        }
    }

    /// In one line, what is wrong with the programs, whatever the scene expects.
    pub(crate) fn failure(&self) -> Option<String> {
        let is_late = !self.unanswered.is_empty() && self.player.run().now() > START_LIMIT_US;
        let (what, lines) = match &self.ended {
            Some(end) => ("it ends by itself", end.lines.clone()),
            None if is_late || self.never_started > 0 && self.unanswered.is_empty() => {
                ("it does not answer init", self.last_lines(None))
            }
            None => {
                let hint = self.hints.first().map(|(_, line)| format!("; {line}"));
                return Some(without_events(&self.evidence()?) + &hint.unwrap_or_default());
            }
        };
        let mut said = lines
            .iter()
            .filter_map(|line| Some(line.split_once(": ")?.1));
        let hint = said
            .clone()
            .find(|line| line.starts_with(HINT) || line.starts_with(NO_SUCH_NODE));
        let why = hint
            .or(said.clone().rfind(|line| !line.starts_with(ENDED)))
            .or(said.next_back());
        Some(why.map_or(what.to_owned(), |line| format!("{what}: {line}")))
    }

    /// Makes sure that the programs can run.
    ///
    /// # Errors
    /// Every program has ended without an answer to `init`.
    pub(crate) fn check_start(&self) -> anyhow::Result<()> {
        ensure!(
            self.never_started < self.player.run().frame().nodes.len(),
            "all programs have ended:\n{}",
            self.last_lines(None).join("\n")
        );
        Ok(())
    }

    /// The last lines that the programs, or the one on a node, have written to standard error.
    pub(crate) fn last_lines(&self, of: Option<NodeId>) -> Vec<String> {
        let events = self.player.run().trace().since(EventId(0));
        let lines: Vec<String> = events
            .filter_map(|(_, event)| match &event.kind {
                EventKind::Node {
                    node,
                    event: NodeEvent::Logged(line),
                } if of.is_none_or(|of| of == *node) => Some(format!("{node}: {line}")),
                _ => None,
            })
            .collect();
        let last = &lines[lines.len().saturating_sub(LAST_LINES)..];
        let hints = self
            .hints
            .iter()
            .filter(|(node, hint)| of.is_none_or(|of| of == *node) && !last.contains(hint));
        hints.map(|(_, hint)| hint).chain(last).cloned().collect()
    }

    /// The time until the run has something to do.
    fn pause(&self, now: Micros) -> Duration {
        let next = self.player.run().next_at().unwrap_or(Micros::MAX);
        Duration::from_micros(next.saturating_sub(now)).min(MAX_PAUSE)
    }

    fn hear(&mut self, heard: Heard) {
        let node = heard.node;
        let has_ended = matches!(heard.said, Said::Ended(_));
        let is_first = if has_ended || heard.is_start() {
            self.unanswered.remove(&node)
        } else {
            false
        };
        self.never_started += usize::from(has_ended && is_first);
        // None for a process that the scene has ended.
        let actions = self.programs.actions(heard);
        let is_mistake = has_ended && !is_first && !actions.is_empty();
        for action in actions {
            self.act(action);
        }
        if is_mistake && self.ended.is_none() {
            self.ended = Some(End {
                at: self.player.run().now(),
                lines: self.last_lines(Some(node)),
            });
        }
    }

    fn act(&mut self, action: Action) {
        match self.player.act(action) {
            // The node may have crashed since then.
            Ok(()) | Err(ActionError::Down(_) | ActionError::AlreadyDown(_)) => {}
            Err(error) => eprintln!("glassraft: {error}"),
        }
    }
}
