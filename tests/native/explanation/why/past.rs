//! Confirms from the trace what an answer says about the past. It uses no function of `glassraft_reasons` for that.

use glassraft_base::etcd_api::{Request, Response};
use glassraft_base::{NodeId, RequestId, Role};
use glassraft_reasons::{
    Answer, Aside, Candidacy, Claim, NodeReason, Part, Question, Reason, RedisReason, Refusal,
};
use glassraft_run::Run;
use glassraft_world::raft_log::Subject;
use glassraft_world::{
    Action, Event, EventId, EventKind, LossReason, MessageKind, Milestone, NodeEvent, Note, Packet,
    SystemKind, founded_cluster,
};

/// Whether the events of a run bear out the claim, the reason, the aside and the nodes' parts of an answer.
pub(super) fn confirm(run: &Run, answer: &Answer) -> Result<(), String> {
    let past = Past { run, answer };
    let findings = [
        ("claim", past.claim()),
        ("reason", past.reason(&answer.reason)),
        ("aside", answer.aside.is_none_or(|aside| past.aside(aside))),
        (
            "part of a node",
            answer.nodes.iter().all(|own| past.part(own.node, own.part)),
        ),
        ("choice of words", past.has_own_words()),
    ];
    let wrong = findings.into_iter().find(|(_, holds)| !holds);
    wrong.map_or(Ok(()), |(what, _)| {
        Err(format!("the trace does not confirm its {what}"))
    })
}

struct Past<'a> {
    run: &'a Run,
    answer: &'a Answer,
}

impl Past<'_> {
    /// The request to etcd that was sent in an event.
    fn request_in(&self, event: EventId) -> Option<RequestId> {
        match self.run.trace().get(event)?.kind {
            EventKind::Requested { id, .. } => Some(id),
            _ => None,
        }
    }

    fn events(&self) -> impl DoubleEndedIterator<Item = &Event> {
        let trace = self.run.trace();
        trace
            .between(EventId(0), EventId(trace.len()))
            .map(|(_, event)| event)
    }

    fn reports(&self, node: NodeId) -> impl DoubleEndedIterator<Item = &NodeEvent> {
        self.events().filter_map(move |event| match &event.kind {
            EventKind::Node {
                node: own,
                event: report,
            } if *own == node => Some(report),
            _ => None,
        })
    }

    fn has_acted(&self, node: NodeId, is_meant: impl Fn(&Action) -> bool) -> bool {
        self.events().any(|event| matches!(&event.kind, EventKind::Acted { node: own, action } if *own == node && is_meant(action)))
    }

    fn has_reached(&self, node: NodeId, milestone: Milestone) -> bool {
        self.events().flat_map(Event::notes).any(
            |note| matches!(note, Note::Milestone(own, it) if (*own, *it) == (node, milestone)),
        )
    }

    fn has_been(&self, node: NodeId, wanted: Role, in_term: u64) -> bool {
        self.reports(node).any(|report| matches!(*report, NodeEvent::Became { role, term, .. } if (role, term) == (wanted, in_term)))
    }

    fn has_voted(&self, voter: NodeId, chosen: NodeId, in_term: u64) -> bool {
        self.reports(voter).any(|report| matches!(*report, NodeEvent::Voted { term, candidate } if (candidate, term) == (chosen, in_term)))
    }

    /// The requests for votes or pre-votes that a candidate has sent to a voter, each with the reason if it was lost.
    fn requests(
        &self,
        candidate: NodeId,
        voter: NodeId,
    ) -> impl DoubleEndedIterator<Item = (Packet, Option<LossReason>)> {
        let ends = self.events().filter_map(|event| match event.kind {
            EventKind::Delivered { packet, .. } => Some((packet, None)),
            EventKind::Lost { packet, reason, .. } => Some((packet, Some(reason))),
            _ => None,
        });
        ends.filter(move |(packet, _)| {
            matches!(
                packet.kind,
                MessageKind::VoteRequest | MessageKind::PreVoteRequest
            ) && (packet.from, packet.to) == (candidate, voter)
        })
    }

    /// Whether a voter has received a request of a candidate, and has sent no vote back since.
    fn has_ignored(&self, voter: NodeId, candidate: NodeId) -> bool {
        let last = self.events().rev().find_map(|event| match event.kind {
            EventKind::Sent { packet, .. }
                if packet.kind.is_vote() && (packet.from, packet.to) == (voter, candidate) =>
            {
                Some(false)
            }
            EventKind::Delivered { packet, .. }
                if (packet.from, packet.to) == (candidate, voter) =>
            {
                matches!(
                    packet.kind,
                    MessageKind::VoteRequest | MessageKind::PreVoteRequest
                )
                .then_some(true)
            }
            _ => None,
        });
        last == Some(true)
    }

    /// Whether a message of a node has brought a leader a later term.
    fn has_deposed(&self, node: NodeId, leader: NodeId) -> bool {
        let mut led = None;
        self.events().any(|event| match event.kind {
            EventKind::Node {
                node: own,
                event: NodeEvent::Became { role, term, .. },
            } if own == leader => {
                led = (role == Role::Leader).then_some(term);
                false
            }
            EventKind::Delivered { packet, .. } => {
                (packet.from, packet.to) == (node, leader)
                    && led.is_some_and(|term| u64::from(packet.term) > term)
            }
            _ => false,
        })
    }

    fn term_of(&self, node: NodeId) -> u64 {
        self.run.frame().nodes[node.index()].term
    }

    /// The node that leads, votes or has the value.
    fn subject(&self) -> NodeId {
        match (&self.answer.question, &self.answer.claim) {
            (Question::Vote(node) | Question::Value { node, .. }, _)
            | (_, Claim::Leads(node) | Claim::IsPrimary(node)) => *node,
            _ => panic!("the answer is about no single node"),
        }
    }

    /// The entries with which the node in question has changed the key in question, and the values, the latest first.
    fn changes(&self) -> Vec<(u64, Option<Vec<u8>>)> {
        let Question::Value { key, node } = &self.answer.question else {
            panic!("the answer is about no key");
        };
        let mut all = Vec::new();
        for event in self.events() {
            if let EventKind::Node {
                event: NodeEvent::Applied { index, changes },
                ..
            } = &event.kind
            {
                let own = changes.iter().filter(|it| it.kv.key == key);
                all.extend(own.map(|it| (*index, (!it.deleted).then(|| it.kv.value.to_vec()))));
            }
        }
        let applied = self.run.frame().nodes[node.index()].applied_index();
        all.retain(|(index, _)| *index <= applied);
        all.sort();
        all.dedup();
        all.reverse();
        all
    }

    /// Whether the entry at an index is the one that has given the key its value, or has deleted it.
    fn is_origin(&self, index: u64) -> bool {
        let (Question::Value { key, node }, Claim::HasValue { value, .. }) =
            (&self.answer.question, &self.answer.claim)
        else {
            return false;
        };
        if self.run.setup().system == SystemKind::Etcd {
            let change = (index, value.as_deref().map(<[u8]>::to_vec));
            // After a restore, an earlier cluster has used the same indexes.
            let changes = self.changes();
            return changes.first() == Some(&change)
                || self.run.frame().has_broken_assumptions() && changes.contains(&change);
        }
        let entry = self.run.frame().nodes[node.index()]
            .entry(index)
            .map(Subject::of_entry);
        entry.is_none_or(|subject| {
            subject.written_key().is_none_or(|own| {
                own == key
                    && subject
                        .value()
                        .is_none_or(|it| Some(it) == value.as_deref())
            })
        })
    }

    /// Whether no committed entry has given the key in question a value. Only the paper's Raft refuses no write that it has committed.
    fn is_unwritten(&self) -> bool {
        let Question::Value { key, .. } = &self.answer.question else {
            return false;
        };
        let frame = self.run.frame();
        let entries = frame.nodes.iter().flat_map(|own| own.newest_entries());
        let mut committed = entries
            .filter(|entry| frame.committed_term(entry.index()) == Some(entry.term()))
            .map(Subject::of_entry);
        let has_write = committed
            .any(|subject| subject.written_key() == Some(key) && subject.value().is_some());
        self.changes().is_empty() && !(has_write && self.run.setup().system == SystemKind::Raft)
    }

    fn claim(&self) -> bool {
        match (&self.answer.claim, &self.answer.question) {
            (&Claim::Voted { voter, candidate }, _) => {
                self.has_voted(voter, candidate, self.term_of(voter)) || self.run.frame().loaded_at().is_some()
            }
            (&Claim::Refused { voter, candidate }, _) => self.requests(candidate, voter).any(|(_, loss)| loss.is_none()),
            (Claim::GotValue(value), Question::Request(sent_in)) => self.events().all(|event| match &event.kind {
                EventKind::Requested { id, request, .. } if Some(*id) == self.request_in(*sent_in) => {
                    matches!(&**request, Request::Range(range) if !range.count_only && !range.keys_only && range.range_end.is_empty())
                }
                EventKind::Responded { id, result, .. } if Some(*id) == self.request_in(*sent_in) => {
                    matches!(&**result, Ok(Response::Range(range)) if range.kvs.first().map(|it| &it.value) == value.as_ref())
                }
                _ => true,
            }),
            _ => true,
        }
    }

    fn reason(&self, reason: &Reason) -> bool {
        let all = |nodes: &[NodeId], holds: &dyn Fn(NodeId) -> bool| {
            nodes.iter().all(|node| holds(*node))
        };
        let any_node = |holds: &dyn Fn(NodeId) -> bool| {
            self.run.frame().nodes.iter().any(|own| holds(own.node))
        };
        let has_reported =
            |node, is_meant: fn(&NodeEvent) -> bool| self.reports(node).any(is_meant);
        let has_led = |node| {
            has_reported(node, |it| {
                matches!(
                    it,
                    NodeEvent::Became {
                        role: Role::Leader,
                        ..
                    }
                )
            })
        };
        match reason {
            Reason::Uncommitted(_, inner) | Reason::OldEntry(_, inner) | Reason::NoLeader(Some(inner)) => self.reason(inner),
            Reason::Elected { candidacy, voters } => {
                let leader = self.subject();
                all(voters, &|voter| self.has_voted(voter, leader, self.term_of(leader))) && self.candidacy(leader, *candidacy)
            }
            Reason::NewestHistory => self.has_reached(self.subject(), Milestone::Chosen),
            Reason::Redis(own) => self.of_redis(*own),
            Reason::Deposed(leader, node) => self.has_deposed(*node, *leader),
            Reason::NotServing(node) => has_reported(*node, |it| matches!(it, NodeEvent::Became { leader: None, .. })),
            Reason::Resigned(leader) | Reason::LeaseExpired(leader) => has_led(*leader),
            Reason::SplitVote(term, rivals) => {
                all(rivals, &|rival| self.has_been(rival, Role::Candidate, *term))
                    && (self.run.frame().has_broken_assumptions() || !any_node(&|node| self.has_been(node, Role::Leader, *term)))
            }
            Reason::TermWon(leader, term) => self.has_been(*leader, Role::Leader, *term),
            Reason::LeaderStillTrusted(candidate, voters) => all(voters, &|voter| self.has_ignored(voter, *candidate)),
            Reason::Disregarded(candidate) => self.has_ignored(self.subject(), *candidate),
            Reason::RequestLost(candidate) => self.requests(*candidate, self.subject()).any(|(_, loss)| loss.is_some()),
            Reason::WasDown(candidate) => self.requests(*candidate, self.subject()).any(|(_, loss)| loss == Some(LossReason::ReceiverDown)),
            Reason::Refusal(Refusal::Voted(chosen)) => {
                self.reports(self.subject()).any(|it| matches!(it, NodeEvent::Voted { candidate, .. } if candidate == chosen))
            }
            Reason::Acknowledged(leader) | Reason::CommittedWithLater(leader, _) => {
                has_led(*leader) && has_reported(*leader, |it| matches!(it, NodeEvent::Committed { .. }))
            }
            Reason::Overwritten(nodes) | Reason::Truncated(nodes) | Reason::NotSynced(nodes) => all(nodes, &|node| self.has_lost(node, reason)),
            Reason::Wiped(nodes) => all(nodes, &|node| self.has_acted(node, |it| matches!(it, Action::Wipe { .. }))),
            Reason::NewCluster(nodes) => all(nodes, &|node| self.has_acted(node, |it| founded_cluster(it).is_some())),
            Reason::FromBackup => self.has_acted(self.subject(), |it| matches!(it, Action::Restore { .. })),
            Reason::LastWrite(index) | Reason::ArrivedLast(index) | Reason::DeletedBy(index) => self.is_origin(*index),
            Reason::NeverWritten => self.is_unwritten() || self.run.frame().has_broken_assumptions(),
            Reason::VoteNotSynced => has_reported(self.subject(), |it| matches!(it, NodeEvent::Crashed(_))),
            Reason::ForwardLost => self.events().any(|it| matches!(it.kind, EventKind::Lost { packet, .. } if packet.kind == MessageKind::Proposal)),
            _ => true,
        }
    }

    fn candidacy(&self, leader: NodeId, candidacy: Candidacy) -> bool {
        let first = self.events().find_map(|event| match event.kind {
            EventKind::Node {
                node,
                event:
                    NodeEvent::Became {
                        role: Role::Candidate,
                        term,
                        ..
                    },
            } if term == self.term_of(leader) => Some(node),
            _ => None,
        });
        match candidacy {
            Candidacy::TimedOutFirst | Candidacy::FirstAfterFailure | Candidacy::FastClock => first == Some(leader) || self.run.frame().has_broken_assumptions(),
            Candidacy::HandedOver(former) => self.events().any(|event| {
                matches!(event.kind, EventKind::Delivered { packet, .. } if packet.kind == MessageKind::TimeoutNow && packet.from == former)
            }),
            Candidacy::Other => true,
        }
    }

    /// Whether a node has lost the end of its log in the way that a reason says. The answer's cause is the last such loss.
    fn has_lost(&self, node: NodeId, reason: &Reason) -> bool {
        let is_meant = |report: &NodeEvent| match reason {
            Reason::NotSynced(_) => matches!(report, NodeEvent::Crashed(_)),
            _ => matches!(
                report,
                NodeEvent::Appended { .. } | NodeEvent::Restored(_) | NodeEvent::LogReset { .. }
            ),
        };
        let was_committed = match self.answer.question {
            Question::Entry { index, term } => {
                term.is_some() && self.run.frame().committed_term(index) == term
            }
            _ => false,
        };
        !was_committed && self.reports(node).any(is_meant)
    }

    fn of_redis(&self, reason: RedisReason) -> bool {
        let has_chosen =
            |sentinel| self.has_reached(sentinel, Milestone::ReplicaSelected(self.subject()));
        match reason {
            RedisReason::FirstPrimary => !self.has_reached(self.subject(), Milestone::Promoted),
            RedisReason::ChosenByElected(sentinel) => {
                has_chosen(sentinel) && self.has_reached(sentinel, Milestone::FailoverAuthorised)
            }
            RedisReason::ChosenOnOrder(sentinel) => has_chosen(sentinel),
            RedisReason::NoSuitableReplica(sentinel) => {
                self.has_reached(sentinel, Milestone::NoSuitableReplica)
            }
            RedisReason::Promoting(sentinel, replica) => {
                self.has_reached(sentinel, Milestone::ReplicaSelected(replica))
            }
            RedisReason::Resynchronised(primary) => {
                matches!(self.answer.claim, Claim::Erased(node, ..) if self.has_reached(node, Milestone::FullyResynchronised(primary)))
            }
            RedisReason::Replaced(primary) => self.has_reached(primary, Milestone::Promoted),
            _ => true,
        }
    }

    fn aside(&self, aside: Aside) -> bool {
        match aside {
            Aside::OutdatedRival(rival) | Aside::OutvotedRival(rival) => {
                self.has_been(rival, Role::Candidate, self.term_of(self.subject()))
            }
            Aside::Deposed(former, node) => self.has_deposed(node, former),
            Aside::AlsoRefused(rival) => {
                let voter = self.subject();
                self.requests(rival, voter).any(|(request, loss)| {
                    loss.is_none() && u64::from(request.term) == self.term_of(voter)
                })
            }
            Aside::Replaces(index)
                if self.run.setup().system == SystemKind::Etcd
                    && !self.run.frame().has_broken_assumptions() =>
            {
                self.changes()
                    .get(1)
                    .is_some_and(|(previous, value)| *previous == index && value.is_some())
            }
            _ => true,
        }
    }

    fn part(&self, node: NodeId, part: Part) -> bool {
        match part {
            Part::Wiped => self.has_acted(node, |it| matches!(it, Action::Wipe { .. })),
            Part::VotedFor(candidate) => self.reports(node).any(
                |it| matches!(it, NodeEvent::Voted { candidate: own, .. } if *own == candidate),
            ),
            _ => true,
        }
    }

    /// Whether the answer does without the words of other systems.
    fn has_own_words(&self) -> bool {
        let foreign: &[&str] = match self.run.setup().system {
            SystemKind::Redis => &[
                "term ",
                "voter",
                "committed",
                "CheckQuorum",
                "etcd",
                "one vote",
                "the leader",
            ],
            SystemKind::ZooKeeper => &[
                "term ",
                "term,",
                "CheckQuorum",
                "etcd",
                "one vote",
                "Figure 8",
                "up-to-date",
            ],
            SystemKind::Consul | SystemKind::Raft => &["CheckQuorum", "etcd", "epoch", "sentinel"],
            _ => &["epoch", "sentinel"],
        };
        // These quote the system's own error.
        let is_quoted = matches!(self.answer.reason, Reason::Error(..));
        let labels = self.answer.nodes.iter().map(NodeReason::label);
        let mut words = self
            .answer
            .sentences()
            .into_iter()
            .chain(labels)
            .map(|it| it.to_string());
        is_quoted || words.all(|text| foreign.iter().all(|word| !text.contains(word)))
    }
}
