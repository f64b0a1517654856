//! What the label between a node and its log says: its part in an election, and what is wrong with its machine.

use glassraft_base::{Micros, NodeId, Role};
use glassraft_explanation::stop::Highlight;
use glassraft_explanation::story::{Conflict, Content, Stage, StoryEvent};
use glassraft_reasons::Question;
use glassraft_run::{Frame, NodeFrame, NodeState};
use glassraft_world::{MessageKind, SystemKind};

use crate::session::View;
use crate::texts::{Phrase, numbers::seconds, phrase, status};
use crate::ui::cluster::views::caption_focus::deleted_value;
use crate::ui::cluster::views::timer_arc;

/// Heartbeats are overdue once a node has missed this many.
const MISSED_HEARTBEATS: u64 = 2;
/// The time that is left is rounded up to a multiple of this, in µs.
const ROUNDING_US: Micros = 100_000;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Status {
    /// The node's election timer expires after this time, and perhaps before all others.
    Waits {
        left_us: Micros,
        is_first: bool,
    },
    VotedForItself,
    VotedFor(NodeId),
    /// The node has voted for this candidate, and may not say so until the vote is on its disk.
    StoresVote(NodeId),
    /// The node has refused this candidate, because its own log is more up-to-date.
    Refused(NodeId),
    /// The node has an entry that the message which is about to arrive contradicts.
    Conflicts(Conflict),
    /// The node has deleted an entry with this value, which the caption names.
    Deleted(String),
    /// The node has given up its leadership in the step that the caption is about.
    SteppedDown,
    /// The node has an entry that is not yet on its disk, while the caption counts disks.
    StoresEntry,
    FullDisk,
    SlowDisk,
    FastClock,
    SlowClock,
}

impl Status {
    pub(super) fn of(view: &View, node: &NodeFrame) -> Option<Self> {
        if let Some(conflict) = shown_conflict(view).filter(|conflict| conflict.node == node.node) {
            return Some(Self::Conflicts(conflict));
        }
        if let Some(value) = deleted_value(view, node.node) {
            return Some(Self::Deleted(value));
        }
        let takes_part =
            node.state != NodeState::Removed && view.setup.system != SystemKind::Maelstrom;
        takes_part
            .then(|| Self::in_election(view, node))
            .flatten()
            .or_else(|| has_stepped_down(view, node).then_some(Self::SteppedDown))
            .or_else(|| is_uncounted(view, node).then_some(Self::StoresEntry))
            .or_else(|| Self::of_machine(view, node))
    }

    pub(super) fn of_vote(voter: NodeId, candidate: NodeId) -> Self {
        if voter == candidate {
            Self::VotedForItself
        } else {
            Self::VotedFor(candidate)
        }
    }

    fn in_election(view: &View, node: &NodeFrame) -> Option<Self> {
        let waits = time_left(view, node).map(|left_us| Self::Waits {
            left_us: left_us.next_multiple_of(ROUNDING_US),
            is_first: is_first_to_time_out(view, node.node),
        });
        let is_running = matches!(node.state, NodeState::Up(_));
        let is_candidate = node.state == NodeState::Up(Role::Candidate);
        if view.setup.system == SystemKind::ZooKeeper && is_candidate {
            return node.vote.map(|choice| Self::of_vote(node.node, choice));
        }
        if !view.setup.system.has_raft_log() {
            return waits;
        }
        // A crashed node does not notice that the others have gone on to another election.
        let mut others = view.frame.nodes.iter();
        let is_left_behind = node.role().is_none() && others.any(|other| other.term > node.term);
        if is_left_behind || is_decided(&view.frame, node.term) {
            return waits;
        }
        // A vote binds its node for the whole term, whatever becomes of the node or of the candidate.
        match node.vote {
            Some(candidate) if is_running && view.frame.is_storing_vote(node.node) => {
                Some(Self::StoresVote(candidate))
            }
            // A candidate's election timer is not drawn as a ring, so only its label can tell when it will try again.
            Some(candidate) if candidate == node.node && is_candidate => {
                waits.or(Some(Self::VotedForItself))
            }
            Some(candidate) => Some(Self::of_vote(node.node, candidate)),
            None if is_running => refused_candidate(view, node).map(Self::Refused).or(waits),
            None => None,
        }
    }

    pub(super) fn of_machine(view: &View, node: &NodeFrame) -> Option<Self> {
        let machine = node.machine;
        let is_slow = machine
            .sync_latency
            .is_some_and(|sync| sync.max_us > view.setup.disk.sync.max_us);
        let faults = [
            (machine.disk_full, Self::FullDisk),
            (is_slow, Self::SlowDisk),
            (machine.clock_ppm > 0, Self::FastClock),
            (machine.clock_ppm < 0, Self::SlowClock),
        ];
        faults
            .into_iter()
            .find_map(|(holds, fault)| holds.then_some(fault))
    }

    /// The forms of the label, the longest first. The `fault` of the node's machine follows its part in an election while there is room.
    pub(super) fn forms(&self, node: NodeId, fault: Option<Self>) -> Vec<String> {
        let [long, short] = self.texts(node);
        let mut forms = Vec::new();
        if let Some(fault) = fault.filter(|own| own != self) {
            let [long_fault, short_fault] = fault.texts(node);
            forms.push(format!("{long} · {long_fault}"));
            forms.push(format!("{short} · {long_fault}"));
            forms.push(format!("{short} · {short_fault}"));
        }
        forms.extend([long, short]);
        forms
    }

    /// The words of the label, and a short form for a narrow column.
    fn texts(&self, node: NodeId) -> [String; 2] {
        let (long, short): (Phrase, Phrase) = match *self {
            Self::Waits { left_us, .. } => (
                status::left(seconds(left_us, 1)),
                status::left_short(seconds(left_us, 1)),
            ),
            Self::VotedForItself => (
                status::voted_for_itself().into(),
                format!("✓ {node}").into(),
            ),
            Self::VotedFor(candidate) => (
                status::voted_for(candidate),
                format!("✓ {candidate}").into(),
            ),
            Self::StoresVote(candidate) if candidate == node => (
                status::stores_own_vote().into(),
                status::stores_vote_short().into(),
            ),
            Self::StoresVote(candidate) => (
                status::stores_vote(candidate),
                status::stores_vote_short().into(),
            ),
            Self::Refused(candidate) => {
                (status::refused(candidate), format!("✕ {candidate}").into())
            }
            Self::Conflicts(Conflict {
                term, leaders_term, ..
            }) => (
                phrase!(status::Conflicts, term, other = leaders_term),
                format!("{term} ≠ {leaders_term}").into(),
            ),
            Self::Deleted(ref value) => (status::deleted(value), format!("✕ {value}").into()),
            Self::SteppedDown => (status::stepped_down().into(), "↓".into()),
            Self::StoresEntry => (
                status::stores_entry().into(),
                status::stores_vote_short().into(),
            ),
            Self::FullDisk => (status::full_disk().into(), status::full().into()),
            Self::SlowDisk => (status::slow_disk().into(), status::slow().into()),
            Self::FastClock => (status::fast_clock().into(), status::clock().into()),
            Self::SlowClock => (status::slow_clock().into(), status::clock().into()),
        };
        [long.text(), short.text()]
    }

    /// What a click on the label of a node asks.
    pub(super) fn question(&self, node: NodeId) -> Option<Question> {
        match self {
            Self::Waits { .. } => Some(Question::Timer(node)),
            Self::VotedForItself | Self::VotedFor(_) | Self::StoresVote(_) | Self::Refused(_) => {
                Some(Question::Vote(node))
            }
            Self::Conflicts(conflict) => Some(Question::Entry {
                index: conflict.index,
                term: Some(conflict.term),
            }),
            Self::Deleted(_)
            | Self::SteppedDown
            | Self::StoresEntry
            | Self::FullDisk
            | Self::SlowDisk
            | Self::FastClock
            | Self::SlowClock => None,
        }
    }

    pub(super) fn class(&self) -> &'static str {
        match self {
            Self::Waits { is_first: true, .. } => "time-left first",
            Self::Waits { .. } => "time-left",
            Self::VotedForItself | Self::VotedFor(_) => "voted",
            Self::StoresVote(_) | Self::StoresEntry => "voted storing",
            Self::Refused(_) | Self::Conflicts(_) | Self::Deleted(_) | Self::SteppedDown => {
                "trouble refused"
            }
            Self::FullDisk | Self::SlowDisk | Self::FastClock | Self::SlowClock => "trouble",
        }
    }
}

/// Whether the caption counts the disks that have an entry, and leaves out this node although its log has it.
fn is_uncounted(view: &View, node: &NodeFrame) -> bool {
    let mut highlights = view
        .throttled
        .insight
        .subject
        .iter()
        .flat_map(|stop| &stop.highlights);
    node.role().is_some()
        && node.synced < node.last_index()
        && highlights.any(|told| matches!(told, Highlight::Pending(..)))
}

fn has_stepped_down(view: &View, node: &NodeFrame) -> bool {
    let subject = view.throttled.insight.subject.as_ref();
    let was_leader = subject
        .is_some_and(|stop| stop.node() == node.node && stop.was.role() == Some(Role::Leader));
    was_leader && node.role() == Some(Role::Follower) && view.setup.system.has_raft_log()
}

/// How long a node's election timer still runs, if its heartbeats are overdue.
fn time_left(view: &View, node: &NodeFrame) -> Option<Micros> {
    let timer = timer_arc::shown(view.setup.system, &view.frame, view.now, node)?;
    let options = &view.setup.options;
    let heartbeat_us = view.frame.raft_settings().heartbeat_us().map_or(
        options.tick_us * u64::from(options.heartbeat_ticks),
        Micros::from,
    );
    let is_overdue = view.now > timer.reset_at + MISSED_HEARTBEATS * heartbeat_us
        || view
            .phase()
            .is_some_and(|phase| phase.stage == Stage::Timers);
    if !is_overdue || !matches!(node.state, NodeState::Up(_)) {
        return None;
    }
    timer.expires_at.checked_sub(view.now)
}

/// Whether a node's timer is the first to expire among those whose heartbeats are overdue.
pub(super) fn is_first_to_time_out(view: &View, node: NodeId) -> bool {
    let own = view.frame.node(node).and_then(|own| time_left(view, own));
    // While a candidate is asking for votes, no timer counts as first, because its RequestVote will reset them before they expire.
    let is_asked = view
        .phase()
        .is_some_and(|phase| phase.stage == Stage::Candidate)
        || view.frame.in_flight.iter().any(|flight| {
            flight.packet.kind == MessageKind::VoteRequest && flight.arrives_at.is_some()
        });
    // Only in Raft does it matter which node times out first.
    !is_asked
        && view.setup.system.has_raft_log()
        && own.is_some()
        && own
            == view
                .frame
                .nodes
                .iter()
                .filter_map(|other| time_left(view, other))
                .min()
}

/// Whether the election of a term is over, because it has had a winner. That leader may be gone, so it is enough that a node
/// remembers it, or has one of its entries.
fn is_decided(frame: &Frame, term: u64) -> bool {
    frame.nodes.iter().any(|node| {
        let knows_leader = node.leader.is_some() || node.role() == Some(Role::Leader);
        let has_entry = node.term_at(node.last_index()) == Some(term);
        knows_leader && node.term == term || has_entry
    })
}

fn stands(view: &View, node: NodeId, term: u64) -> bool {
    view.frame
        .node(node)
        .is_some_and(|own| (own.role(), own.term) == (Some(Role::Candidate), term))
}

fn refused_candidate(view: &View, voter: &NodeFrame) -> Option<NodeId> {
    let insight = &view.throttled.insight;
    let end_of_log = |node: &NodeFrame| (node.term_at(node.last_index()), node.last_index());
    insight
        .story
        .iter()
        .chain(&insight.others)
        .find_map(|story| {
            let mut of_term = story
                .lines
                .iter()
                .skip_while(|line| line.story_event != StoryEvent::Stood(Some(voter.term)));
            of_term.find_map(|line| match line.story_event {
                StoryEvent::Denied(candidate)
                    if line.nodes.contains(&voter.node) && stands(view, candidate, voter.term) =>
                {
                    (end_of_log(voter) > end_of_log(view.frame.node(candidate)?))
                        .then_some(candidate)
                }
                _ => None,
            })
        })
}

fn shown_conflict(view: &View) -> Option<Conflict> {
    match view.phase()?.content {
        Content::Conflict(conflict) => Some(conflict),
        _ => None,
    }
}

/// The two entries of the conflict that the caption is about, or else the last entries of the voters that have refused a candidate and
/// of those candidates.
pub(super) fn compared_entries(view: &View) -> Vec<(NodeId, u64)> {
    if let Some(Conflict {
        index,
        node,
        leader,
        ..
    }) = shown_conflict(view)
    {
        return vec![(node, index), (leader, index)];
    }
    let pairs = view
        .frame
        .nodes
        .iter()
        .filter_map(|voter| match Status::of(view, voter)? {
            Status::Refused(candidate) => Some([voter, view.frame.node(candidate)?]),
            _ => None,
        });
    pairs
        .flatten()
        .map(|node| (node.node, node.last_index()))
        .collect()
}
