//! Puts the highlights of a stop in order: first the cause, and then each thing that it has changed.

use std::rc::Rc;

use glassraft_base::{NodeId, Role};
use glassraft_run::{NodeFrame, NodeState};
use glassraft_world::orders::Order;
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{Action, EventKind, LinkChange, MessageKind, ProgramEvent, SystemKind};

use super::change::{Change, narrated};
use super::highlight::Highlight;
use super::instant::{action, produced};
use super::read_result::ReadResult;
use super::reads::ReadStep;
use super::tampered_message::{Effect, Tampered};
use crate::fact::Fact;
use crate::narration::{Caption, Subject, Tally, describe, last_written};
use crate::quorum::{has_quorum, is_open, reaches, with_quorum};

/// Whether a node's log has writes that it does not know to be committed.
pub(crate) fn catalog_lags(node: &NodeFrame) -> bool {
    let unknown = last_written(node, node.commit + 1, node.last_index()).map(Subject::of_entry);
    unknown.is_some_and(|subject| subject.written_key().is_some())
}

impl Change<'_> {
    /// The highlights of the stop in their order; never empty.
    pub(super) fn highlights(&self) -> Vec<Highlight> {
        let (first, input) = self.events[0];
        // With changed rules, a majority need not be the reason for anything.
        let is_raft = self.trace.system().has_raft_log() && self.after.changed_rules().is_empty();
        let is_beginning = first.0 == 0 || self.after.loaded_at() != self.before.loaded_at();
        let mut told = if let Some(actions) = self.actions() {
            vec![actions]
        } else if !is_raft && !is_beginning && self.trace.system().is_alternative() {
            self.course_without_raft()
        } else if !is_raft || is_beginning {
            let upheaval = narrated!(
                self,
                Caption::Crashed { .. }
                    | Caption::Restarted { .. }
                    | Caption::ClusterStarted { .. }
            );
            Vec::from_iter(
                upheaval
                    .or_else(|| self.found())
                    .or_else(|| self.narrated(|_| true)),
            )
        } else {
            self.crash()
                .or_else(|| self.restart())
                .unwrap_or_else(|| self.course())
        };
        let tampered = Tampered::of(self.trace, input, self.before)
            .filter(|it| is_raft && it.effect != Effect::Lost);
        if told.is_empty() && tampered.is_none_or(|it| it.effect == Effect::Usual) {
            let plain = self.decision().or_else(|| self.narrated(|_| true));
            told.push(plain.unwrap_or_else(|| Highlight::Narrated(describe(input), first)));
        }
        // No sentence can begin after a program's own words.
        if is_raft
            && !is_beginning
            && !matches!(
                told.last(),
                Some(Highlight::Narrated(Caption::Program { .. }, _))
            )
        {
            told.extend(
                tampered
                    .map(Highlight::Tampered)
                    .or_else(|| self.sender_down()),
            );
            told.extend(self.reunion().or_else(|| self.remaining_peers()));
        }
        told
    }

    fn sender_down(&self) -> Option<Highlight> {
        let stored = || {
            self.sent()
                .find(|reply| reply.kind == MessageKind::AppendResponse)
                .map(|reply| reply.to)
        };
        let sender = self
            .arrival()
            .map(|(_, packet)| packet.from)
            .or_else(stored)?;
        (self.after.node(sender)?.state == NodeState::Down).then_some(Highlight::SenderDown(sender))
    }

    fn reunion(&self) -> Option<Highlight> {
        if !matches!(self.facts[0], Fact::Acted(Action::Partition { .. })) {
            return None;
        }
        let nodes = with_quorum(self.after);
        (nodes.len() > 1 && with_quorum(self.before).is_empty())
            .then_some(Highlight::Reunited(nodes))
    }

    /// Whom a node still reaches, after cuts have left it with less than a majority.
    fn remaining_peers(&self) -> Option<Highlight> {
        let Fact::Acted(&Action::Link {
            from,
            to,
            change: LinkChange::Cut(true),
        }) = self.facts[0]
        else {
            return None;
        };
        let node = [from, to]
            .into_iter()
            .find(|end| has_quorum(self.before, *end) && !has_quorum(self.after, *end))?;
        let others = self.after.nodes.iter().map(|other| other.node);
        let peers = Vec::from_iter(
            others.filter(|other| *other != node && reaches(self.after, node, *other)),
        );
        (!peers.is_empty()).then_some(Highlight::ReachesOnly(node, peers))
    }

    fn actions(&self) -> Option<Highlight> {
        let actions = Vec::from_iter(self.events.iter().filter_map(
            |(_, event)| match &event.kind {
                EventKind::Acted { action, .. } => Some(Rc::clone(action)),
                _ => None,
            },
        ));
        (actions.len() > 1).then_some(Highlight::Actions(actions))
    }

    fn crash(&self) -> Option<Vec<Highlight>> {
        let crashed = narrated!(self, Caption::Crashed { .. })?;
        let is = self.is;
        let undone = last_written(is, is.applied + 1, self.was.applied.min(is.last_index()))
            .map(Subject::of_entry);
        let is_missed = |write: &Subject| {
            write
                .written_key()
                .is_some_and(|key| is.held(key) != self.was.held(key))
        };
        let has_sent = self.after.in_flight.iter().any(|flight| {
            let packet = &flight.packet;
            packet.from == is.node
                && packet.kind.is_from_leader()
                && self.after.news(packet).is_some()
                && is_open(self.after, packet.from, packet.to)
        });
        let crashed_nodes = self
            .after
            .nodes
            .iter()
            .filter(|node| node.state == NodeState::Down);
        let down = Vec::from_iter(crashed_nodes.map(|node| node.node));
        // With several nodes down, the catalog of one of them is beside the point.
        let fell_back = undone
            .filter(|write| down.len() == 1 && is.contents.is_none() && is_missed(write))
            .map(Highlight::CatalogFellBack);
        let mut told = vec![crashed];
        told.extend(self.pending().or(fell_back));
        if has_sent {
            told.push(Highlight::LastMessages);
        } else if down.len() > 1 {
            told.push(Highlight::Down(down));
        }
        Some(told)
    }

    /// How far the latest write of a crashed leader has come.
    fn pending(&self) -> Option<Highlight> {
        let was = Some(self.was).filter(|node| node.role() == Some(Role::Leader))?;
        let entry = last_written(was, was.commit + 1, was.last_index())
            .filter(|last| last.term() == was.term)?;
        let subject = Subject::of_entry(entry);
        let voters = &was.configuration.voters;
        subject.written_key()?;
        let has_it = |voter| {
            self.after
                .node(voter)
                .is_some_and(|node| node.has_on_disk(entry.index(), entry.term()))
        };
        Some(Tally::of(voters, has_it))
            .filter(|disks| disks.count > 0)
            .map(|disks| Highlight::Pending(subject, disks))
    }

    fn restart(&self) -> Option<Vec<Highlight>> {
        let restarted = narrated!(self, Caption::Restarted { .. })?;
        let is = self.is;
        let start = match is.last_index() {
            0 => narrated!(self, Caption::Acted { .. }).unwrap_or(restarted),
            _ => Highlight::Restarted,
        };
        let mut told = vec![start];
        told.extend(self.kept_vote());
        told.extend(catalog_lags(is).then_some(Highlight::CatalogLags));
        told.extend(narrated!(
            self,
            Caption::StartedElection { .. } | Caption::Elected { .. } | Caption::Halted { .. }
        ));
        Some(told)
    }

    /// The vote that a restarted node has found on its disk, while its election is the latest and is still open.
    fn kept_vote(&self) -> Option<Highlight> {
        let term = self.is.term;
        let has_moved_on = |node: &Rc<NodeFrame>| {
            let knows_winner =
                node.leader.is_some() || node.term_at(node.last_index()) == Some(term);
            node.term > term || node.term == term && knows_winner
        };
        if self.was.term != term || self.after.nodes.iter().any(has_moved_on) {
            return None;
        }
        self.is.vote.map(Highlight::KeptVote)
    }

    /// The drifting clock that has a part in the node's timeout.
    fn drifting_clock(&self) -> Option<Highlight> {
        if !self.facts.iter().any(|fact| matches!(fact, Fact::TimedOut)) {
            return None;
        }
        if self.is.machine.clock_ppm > 0 {
            return Some(Highlight::FastClock);
        }
        let leader = self.after.node(self.was.leader?)?;
        let is_heard =
            leader.role() == Some(Role::Leader) && reaches(self.after, self.is.node, leader.node);
        (is_heard && leader.machine.clock_ppm < 0).then_some(Highlight::SlowLeader(leader.node))
    }

    /// The stop of a node that was running.
    fn course(&self) -> Vec<Highlight> {
        let mut proposal = self.proposal();
        let cause = self.cause(!proposal.is_empty());
        if self.is_by_autopilot() {
            proposal.clear();
        }
        // A leader that resumes may append a waiting request before it learns that it has been replaced.
        let mut told = if self.leads() {
            Vec::new()
        } else {
            std::mem::take(&mut proposal)
        };
        let election = self.election();
        if !election.is_empty() {
            told.extend(election);
            told.extend(self.drifting_clock());
        }
        // A leader that removes itself steps down only because of the commit.
        let replication = self.replication();
        let resignation = if matches!(replication.first(), Some(Highlight::Counted(_))) {
            std::mem::take(&mut told)
        } else {
            Vec::new()
        };
        told.extend(replication);
        let found = self.found();
        let configuration = self.configuration();
        let applied = self.application(told.last());
        let responds = matches!(
            applied,
            Some(
                Highlight::Applied { responds: true, .. }
                    | Highlight::AppliedToo { responds: true, .. }
            )
        );
        let is_logged_read = self
            .is
            .entry(self.is.applied)
            .and_then(LogEntry::read_key)
            .is_some();
        // The result of a read, or a new configuration, shows that its entry has been applied.
        let is_implied = |highlight: &Highlight| {
            matches!(highlight, Highlight::AppliedToo { count: 1, .. })
                && (configuration.is_some() || found.is_some() && is_logged_read)
        };
        told.extend(applied.filter(|highlight| !is_implied(highlight)));
        let reads = ReadStep::beginning_with(self.trace, self.events[0].1, self.before)
            .into_iter()
            .map(Highlight::Read);
        told.extend(
            reads
                .chain(proposal)
                .chain(configuration)
                .chain(resignation),
        );
        told.extend(found.as_ref().and(self.immediate_read_in_consul()));
        told.extend(found.or_else(|| if responds { None } else { self.response() }));
        told.extend(narrated!(self, Caption::CaughtUp { .. }));
        told.extend(narrated!(self, Caption::CompactedLog { .. }));
        told.extend(narrated!(self, Caption::Halted { .. }));
        told.extend(narrated!(
            self,
            Caption::StartedWatch { .. }
                | Caption::StartedKeepAlive { .. }
                | Caption::ReceivedWatchEvents { .. }
                | Caption::StreamBroke { .. }
                | Caption::StreamEnded { .. }
        ));
        told.extend(self.milestones());
        told.dedup();
        let mut all = Vec::from_iter(
            cause
                .into_iter()
                .chain(told)
                .flat_map(|part| self.with_failure(part)),
        );
        // A sentence about typed input ends with a program's own words, after which no other sentence can begin.
        if all.len() > 1 {
            all.retain(|part| {
                !matches!(
                    part,
                    Highlight::Narrated(
                        Caption::Program {
                            event: ProgramEvent::Typed(_),
                            ..
                        },
                        _
                    )
                )
            });
        }
        all.sort_by_key(|part| matches!(part, Highlight::Narrated(Caption::Program { .. }, _)));
        // A client's move is the cause of all else in its step.
        if let Some(moved) = self.described(|fact| matches!(fact, Fact::Moved { .. })) {
            all.retain(|part| *part != moved);
            all.insert(0, moved);
        }
        all
    }

    /// What the user or a client has done, unless its effect says as much.
    fn cause(&self, is_appended: bool) -> Vec<Highlight> {
        let is_obeyed = |taken: &Action| {
            self.is.term > self.was.term
                && (matches!(taken, Action::Campaign { .. })
                    || matches!(taken.order(), Some(Order::Stand { .. })))
                || is_appended && taken.steers_nodes()
        };
        let acted = self.narrated(
            |sentence| matches!(sentence, Caption::Acted { action } if !is_obeyed(action)),
        );
        let lost = self
            .events
            .iter()
            .take(2)
            .find(|(_, event)| matches!(event.kind, EventKind::Lost { .. }))
            .map(|(id, event)| Highlight::Narrated(describe(event), *id));
        let asked = if is_appended {
            None
        } else {
            self.request().or(narrated!(
                self,
                Caption::Requested { .. }
                    | Caption::Program {
                        event: ProgramEvent::Typed(_),
                        ..
                    }
            ))
        };
        let forwarded = produced(self.trace, self.events[0].0)
            .find(|packet| packet.kind == MessageKind::Proposal);
        let is_answered = self.response().is_some();
        let fate = if self
            .facts
            .iter()
            .any(|fact| matches!(fact, Fact::Asked { .. }))
            || self.trace.system() != SystemKind::Consul
        {
            asked.as_ref().and_then(|_| match forwarded {
                Some(proposal) => Some(Highlight::Forwarded(proposal.to)),
                None if self.found().is_some() => Some(Highlight::Read(ReadStep::Local)),
                None => (matches!(self.is.state, NodeState::Up(_))
                    && self.is.leader.is_none()
                    && !is_answered)
                    .then_some(Highlight::NoLeader),
            })
        } else {
            None
        };
        // A read that is answered at once has no need for a sentence about its request.
        let request = if fate != Some(Highlight::Read(ReadStep::Local)) {
            asked
        } else {
            None
        };
        let affected = if acted.is_some() {
            self.affected()
        } else {
            None
        };
        [acted.or(lost), affected, request, fate]
            .into_iter()
            .flatten()
            .collect()
    }

    fn affected(&self) -> Option<Highlight> {
        let Action::Message { sent, .. } = action(self.events[0].1)? else {
            return None;
        };
        Some(Highlight::Affected(
            self.trace.get(*sent)?.message()?.packet,
        ))
    }

    pub(super) fn found(&self) -> Option<Highlight> {
        let mut told = self.sentences.iter().rev();
        told.find_map(|(id, _)| ReadResult::of(self.trace, *id, self.after))
            .map(Highlight::Found)
    }

    fn response(&self) -> Option<Highlight> {
        let redirected = self
            .facts
            .iter()
            .find_map(|fact| match fact {
                Fact::Redirected { to, .. } => Some(*to),
                _ => None,
            })
            .filter(|leader| self.is.leader == Some(*leader) && !self.leads())
            .map(
                |leader| match self.after.node(leader).and_then(|node| node.role()) {
                    Some(_) => Highlight::Redirected(leader),
                    None => Highlight::Misdirected(leader),
                },
            );
        redirected.or_else(|| {
            narrated!(
                self,
                Caption::Responded { .. }
                    | Caption::ListedMembers { .. }
                    | Caption::RequestFailed { .. }
                    | Caption::Program {
                        event: ProgramEvent::Printed(_) | ProgramEvent::Moved(_),
                        ..
                    }
            )
        })
    }

    fn configuration(&self) -> Option<Highlight> {
        let old = &self.was.configuration;
        let new = &self.is.configuration;
        if old == new || self.is.role().is_none() {
            return None;
        }
        let only_in = |some: &[NodeId], others: &[NodeId]| {
            Vec::from_iter(some.iter().copied().filter(|node| !others.contains(node)))
        };
        let added = only_in(&new.voters, &old.voters);
        let removed = only_in(&old.voters, &new.voters);
        let is_plain = old.outgoing.is_empty()
            && new.outgoing.is_empty()
            && !old.voters.is_empty()
            && added.is_empty() != removed.is_empty();
        // A server that returns to Consul learns of its own removal, and has no majority to speak of.
        let is_returning = self.is.has_consul() && removed.contains(&self.is.node);
        if is_plain && !is_returning {
            return Some(Highlight::Majority([added, removed].concat()));
        }
        if self.is_by_autopilot() {
            return None;
        }
        self.described(|report| matches!(report, Fact::Configured(_)))
    }
}
