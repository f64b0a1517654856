//! A run with a console of its own, so that the user's console does not give the answer away.

use glassraft_base::{Micros, NodeId};
use glassraft_console::{Console, prompt_node};
use glassraft_explanation::outcome::{LONGEST_EPISODE_US, is_at_rest};
use glassraft_run::Run;
use glassraft_share::Position;

use super::outcome::{Arranged, Obstacle, Preparation};
use super::voters::{ConnectedVoters, Need};

/// The longest that a line or a wait for a leader may take.
const MAX_WAIT_US: Micros = 60_000_000;

/// How often a wait looks at the cluster.
const CHECK_US: Micros = 20_000;

pub(super) struct Stage<'a> {
    pub(super) run: &'a mut Run,
    console: Console,
    shown: Option<Position>,
    pub(super) preparation: Option<Preparation>,
    /// Whether the run is a disposable copy.
    pub(super) is_rehearsal: bool,
}

impl<'a> Stage<'a> {
    pub(super) fn new(run: &'a mut Run) -> Self {
        Self {
            run,
            console: Console::new(),
            shown: None,
            preparation: None,
            is_rehearsal: false,
        }
    }

    pub(super) fn connected(&self) -> ConnectedVoters<'_> {
        ConnectedVoters::of(self.run.frame(), self.run.setup())
    }

    /// Types a line at its prompt or else at the leader, and waits for its success unless it is a background job.
    pub(super) fn type_line(&mut self, line: &str) -> Result<(), Obstacle> {
        let frame = self.run.frame();
        let (prompt, command) = line.split_once("$ ").unwrap_or(("", line));
        let named = NodeId::parse(prompt).or(frame.leader().map(|leader| leader.node));
        let node = named.unwrap_or(prompt_node(frame));
        let id = self.console.submit(self.run, node, command);
        let is_job = command.ends_with('&');
        if !is_job {
            let limit = self.run.now() + MAX_WAIT_US;
            self.console
                .advance_until_ended(self.run, id, limit, || false);
        }
        match self.console.entry(id) {
            Some(entry) if !entry.exit.map_or(is_job, |status| status == 0) => {
                // etcdctl logs a line of JSON before its error.
                let mut lines = entry.output.iter().map(|it| it.text.as_str());
                let reason = lines.find(|text| !text.starts_with('{')).unwrap_or(command);
                Err(Obstacle::Refused(reason.to_owned()))
            }
            _ => Ok(()),
        }
    }

    pub(super) fn wait_until(&mut self, at: Micros) {
        self.console.advance_to(self.run, at, || false);
    }

    /// Waits for a leader with a majority and, if the cluster is steady, until its followers are up to date.
    pub(super) fn settle(&mut self) -> Result<(), Obstacle> {
        if self.run.setup().system.is_alternative() {
            return self.come_to_rest();
        }
        let limit = self.run.now() + MAX_WAIT_US;
        let mut first_index = None;
        while self.run.now() < limit && !self.run.has_ended() {
            let connected = self.connected();
            if let Some(leader) = connected.frame.followed_leader() {
                let index = *first_index.get_or_insert(leader.last_index());
                if connected.is_settled(index) || !connected.has(Need::Steady) {
                    return Ok(());
                }
            }
            self.wait_until(self.run.now() + CHECK_US);
        }
        // A follower may have been told to put off its work.
        self.run
            .frame()
            .followed_leader()
            .map(drop)
            .ok_or(Obstacle::NoLeader)
    }

    fn come_to_rest(&mut self) -> Result<(), Obstacle> {
        let limit = self.run.now() + LONGEST_EPISODE_US;
        while self.run.now() < limit && !self.run.has_ended() {
            self.wait_until(self.run.now() + CHECK_US);
            if is_at_rest(self.run.setup().system, self.run.frame()) {
                return Ok(());
            }
        }
        Err(Obstacle::NoLeader)
    }

    /// Chooses the moment after the latest action as the one to show, unless one is chosen already.
    pub(super) fn show(&mut self) {
        let last = self.run.recording().actions.len().checked_sub(1);
        if let Some((action, receipt)) = last.and_then(|index| self.run.action(index)) {
            self.shown.get_or_insert(Position {
                events: receipt.events.end,
                at: action.at,
            });
        }
    }

    pub(super) fn finish(mut self) -> Result<Arranged, Obstacle> {
        self.show();
        Ok(Arranged {
            shown: self.shown.ok_or(Obstacle::Unfit)?,
            preparation: self.preparation,
        })
    }
}
