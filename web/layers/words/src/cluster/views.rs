//! The labels of the three views.

use glassraft_base::{NodeId, Role};
use glassraft_explanation::narration::{Subject, Tally};
use glassraft_run::{ChainEnd, StreamUse, systems};
use glassraft_world::raft_log::Effect;
use glassraft_world::{LossReason, MessageKind, Packet, SystemKind};

use crate::cluster::message_fields::Fields;
use crate::model::{DisplayState, LinkFault, MessageFlag};
use crate::shared::key_labels::key_label;
use crate::shared::user_text::{beginning, readable};
use crate::texts::{
    self, Phrase, Voice, consul, flights, list, messages, nodes, phrase, standing, views, zookeeper,
};
use crate::{ClientStatus, NodeFacts};

/// The longest name of a lock or key at a client.
const MAX_NAME_CHARS: usize = 12;

/// The longest key that a screen reader says.
const MAX_KEY_CHARS: usize = 24;

/// The longest type of a student's message.
const MAX_TYPE_CHARS: usize = 24;

/// The longest name of a receiver that does not exist.
const MAX_RECEIVER_CHARS: usize = 12;

/// The indexes beside a row of the logs.
pub fn indexes(row: &std::ops::RangeInclusive<u64>) -> String {
    match (row.start(), row.end()) {
        (first, last) if first < last => format!("{first}–{last}"),
        (only, _) => only.to_string(),
    }
}

/// The term on an entry. The letter keeps it from being taken for an index.
pub fn short_term(term: u64) -> String {
    format!("t{term}")
}

/// The short mark for a term in a system's own words. ZooKeeper has epochs, and the servers of Redis have neither terms nor epochs.
pub fn short_term_in(system: SystemKind, term: u64) -> Option<String> {
    match system {
        SystemKind::Redis => None,
        SystemKind::ZooKeeper => Some(format!("e{term}")),
        _ => Some(short_term(term)),
    }
}

/// The label of an entry that ZooKeeper or Consul logs for itself.
pub fn housekeeping(subject: &Subject) -> &'static str {
    match subject.effect() {
        Some(Effect::ServerHealth) => consul::health(),
        _ => zookeeper::session(),
    }
}

/// The word that stands in place of a missing value, and says whether the key was deleted.
pub fn absent(was_deleted: bool) -> &'static str {
    if was_deleted {
        views::deleted()
    } else {
        views::none()
    }
}

/// What a screen reader says of a key in a catalog.
pub fn spoken_value(key: &[u8], value: &str, is_absent: bool) -> String {
    let key = key_label(key, MAX_KEY_CHARS);
    if is_absent && value != absent(true) {
        views::no_key(key).text()
    } else {
        phrase!(views::KeyValue, key, value).text()
    }
}

/// What a screen reader says of a whole catalog. A crashed node can have lost its catalog, and then has to apply its log again.
pub fn spoken_catalog(values: &[String], is_lost: bool) -> String {
    if values.is_empty() {
        return String::new();
    }
    let values = list(values.iter().cloned());
    if is_lost {
        views::lost_catalog_said(values).text()
    } else {
        views::catalog_says(values).text()
    }
}

/// The word that stands in place of the empty value of a lock's key, and says whether its client holds the lock or waits.
pub fn locked(is_held: bool) -> &'static str {
    if is_held {
        views::locked()
    } else {
        views::waits()
    }
}

/// The words that follow the name of an entry from an older term.
pub fn of_term(voice: Voice, system: SystemKind, of: u64) -> String {
    let phrase = phrase!(
        nodes::OfTerm,
        voice = told(voice, system),
        term = of,
        system
    );
    format!(" {}", phrase.text())
}

/// How many voters are in the term of one of two leaders.
pub fn in_term(voice: Voice, system: SystemKind, voters: Tally, of: u64) -> String {
    phrase!(
        nodes::InTerm,
        voice = told(voice, system),
        voters = voters.count,
        of = voters.of,
        term = of
    )
    .text()
}

pub fn can_commit(can_commit: bool) -> &'static str {
    if can_commit {
        views::can_commit()
    } else {
        views::cannot_commit()
    }
}

pub fn term(voice: Voice, system: SystemKind, term: u64) -> String {
    phrase!(nodes::Term, voice = told(voice, system), term, system).text()
}

/// The voice to use for a system. Only etcd is told as the story of a library.
fn told(voice: Voice, system: SystemKind) -> Voice {
    match system {
        SystemKind::Etcd => voice,
        _ => Voice::Technical,
    }
}

/// How many voters a side of a partition has. `is_old` is whether those of the old configuration are counted.
pub fn side(up: Tally, is_old: bool) -> String {
    if is_old {
        phrase!(views::OldSide, voters = up.count, of = up.of).text()
    } else {
        phrase!(views::Side, voters = up.count, of = up.of).text()
    }
}

/// Tells a screen reader which nodes are on the same side of a partition as a node.
pub fn cut_off_with(others: &[NodeId]) -> String {
    match others {
        [] => views::alone().to_owned(),
        others => views::cut_off_with(list(others.iter().copied())).text(),
    }
}

pub fn side_majority(is_majority: bool) -> &'static str {
    if is_majority {
        views::majority()
    } else {
        views::no_majority()
    }
}

pub fn flag(flag: MessageFlag) -> &'static str {
    match flag {
        MessageFlag::Held => flights::held(),
        MessageFlag::Doomed => flights::doomed(),
        MessageFlag::Delayed => flights::delayed(),
        MessageFlag::Copy => flights::copy(),
    }
}

/// The number of operations that were judged, that of reads that may be old, and whether the verdict is
/// open.
pub fn judged(count: u64, may_be_old: u64, is_undecided: bool) -> String {
    let judged = if is_undecided {
        views::undecided(count)
    } else {
        views::linearizable(count)
    };
    match may_be_old {
        0 => judged.text(),
        reads => judged.and(" · ").and(views::may_be_old(reads)).text(),
    }
}

/// What stands in the box of a client: the client, and what it does if the next line does not say it.
pub fn client(voice: Voice, status: &ClientStatus) -> &'static str {
    match status {
        ClientStatus::Streams(StreamUse::Holds(_)) => nodes::client_holds(voice),
        ClientStatus::Streams(StreamUse::Queues(_)) => nodes::client_queues(voice),
        ClientStatus::Streams(StreamUse::Watches(_)) => nodes::client_watches(voice),
        ClientStatus::Streams(StreamUse::KeepsAlive) => nodes::client_renews(voice),
        _ => nodes::client(voice),
    }
}

/// The line below a client's name: what the client has heard, or what it uses.
pub fn client_status(status: &ClientStatus) -> String {
    client_status_within(status, MAX_NAME_CHARS)
}

/// Like [`client_status`], where the name of a lock or key has room for about `max_chars` characters.
pub fn client_status_within(status: &ClientStatus, max_chars: usize) -> String {
    let status = match status {
        ClientStatus::Waiting(1) => views::waits_for_answer(),
        ClientStatus::Waiting(count) => return views::waits_for(*count).text(),
        ClientStatus::Connected => views::connected(),
        ClientStatus::Paused => views::client_paused(),
        ClientStatus::Streams(of) => match of {
            StreamUse::Holds(name) | StreamUse::Queues(name) | StreamUse::Watches(name) => {
                return key_label(name, max_chars.min(MAX_NAME_CHARS));
            }
            StreamUse::KeepsAlive => views::a_lease(),
            StreamUse::Reconnects => views::reconnects(),
        },
        ClientStatus::Answered => views::answered(),
        ClientStatus::GaveUp => standing::no_answer(),
        ClientStatus::Failed => views::failed(),
    };
    status.to_owned()
}

/// The status of a client in one line, which also says what the client does with a stream.
pub fn client_title(status: &ClientStatus) -> String {
    let name = || client_status(status);
    match status {
        ClientStatus::Streams(StreamUse::Holds(_)) => views::holds(name()).text(),
        ClientStatus::Streams(StreamUse::Queues(_)) => views::queues(name()).text(),
        ClientStatus::Streams(StreamUse::Watches(_)) => views::watches(name()).text(),
        ClientStatus::Streams(StreamUse::KeepsAlive) => views::renews().to_owned(),
        _ => name(),
    }
}

pub fn root(root: ChainEnd) -> &'static str {
    match root {
        ChainEnd::Action => views::caused_by_action(),
        ChainEnd::Timer => views::caused_by_timer(),
        ChainEnd::Beginning => views::caused_by_start(),
        ChainEnd::Dropped => views::causes_dropped(),
        ChainEnd::TooLong => views::more_causes(),
    }
}

pub fn role(voice: Voice, system: SystemKind, state: DisplayState) -> &'static str {
    let voice = told(voice, system);
    match state {
        DisplayState::Up(Role::Leader) if system == SystemKind::Redis => nodes::primary(),
        DisplayState::Up(Role::Follower) if system == SystemKind::Redis => nodes::replica(),
        DisplayState::Up(Role::Leader) => nodes::leader(voice),
        DisplayState::Up(Role::Follower) => nodes::follower(voice),
        DisplayState::Up(Role::PreCandidate) => nodes::pre_candidate(voice),
        DisplayState::Up(Role::Candidate) => nodes::candidate(voice),
        DisplayState::Learner => nodes::learner(),
        DisplayState::Waiting => nodes::joining(),
        DisplayState::Outside => crate::texts::whole_paper::outside(),
        DisplayState::Paused(_) => nodes::paused(),
        DisplayState::Crashed => nodes::crashed(),
        DisplayState::Removed => nodes::removed(),
    }
}

/// A leader that has not heard yet that another one has a newer term.
pub fn outdated(voice: Voice, system: SystemKind) -> String {
    nodes::outdated(told(voice, system), system).text()
}

/// The effect of a click on a node.
pub fn click_action(state: DisplayState) -> Option<&'static str> {
    match state {
        DisplayState::Removed => None,
        DisplayState::Crashed => Some(views::restart()),
        _ => Some(views::crash()),
    }
}

/// What a screen reader says of the log of a node.
pub fn spoken_log(system: SystemKind, facts: NodeFacts) -> String {
    let NodeFacts { entries, committed } = facts;
    let text = match (entries, committed.min(entries)) {
        (0, _) => views::no_entries().into(),
        // A primary of Redis waits for no majority.
        _ if system == SystemKind::Redis => views::entries(entries),
        (_, 0) => views::none_committed(entries),
        (_, committed) if committed == entries => views::all_committed(entries),
        (_, committed) => phrase!(views::SomeCommitted, entries, committed),
    };
    text.text()
}

/// What the keys do at a node.
pub fn click_hint(state: DisplayState) -> Option<&'static str> {
    match state {
        DisplayState::Removed => None,
        DisplayState::Crashed => Some(views::restart_hint()),
        _ => Some(views::crash_hint()),
    }
}

/// Why a message was lost.
pub fn lost(reason: LossReason) -> &'static str {
    match reason {
        LossReason::ReceiverDown => flights::receiver_down(),
        LossReason::NetworkFull => flights::network_full(),
        LossReason::Cut => flights::link_cut(),
        LossReason::Chance => flights::by_chance(),
        LossReason::Dropped => flights::dropped(),
        LossReason::NoReceiver => flights::no_receiver(),
        LossReason::OtherCluster => flights::other_cluster(),
        LossReason::OtherMember => flights::other_member(),
    }
}

/// The name of a message.
pub fn message(voice: Voice, kind: MessageKind) -> &'static str {
    match kind {
        MessageKind::Proposal => messages::proposal(voice),
        MessageKind::Append => messages::append(voice),
        MessageKind::AppendResponse => messages::append_response(voice),
        MessageKind::VoteRequest => messages::vote_request(voice),
        MessageKind::VoteResponse => messages::vote_response(voice),
        MessageKind::PreVoteRequest => messages::pre_vote_request(voice),
        MessageKind::PreVoteResponse => messages::pre_vote_response(voice),
        MessageKind::Heartbeat => messages::heartbeat(voice),
        MessageKind::HeartbeatResponse => messages::heartbeat_response(voice),
        MessageKind::Snapshot => messages::snapshot(voice),
        MessageKind::ReadIndex => messages::read_index(voice),
        MessageKind::ReadIndexResponse => messages::read_index_response(voice),
        MessageKind::LeaseRequest => messages::lease_request(voice),
        MessageKind::LeaseResponse => messages::lease_response(voice),
        MessageKind::TimeoutNow => messages::timeout_now(voice),
        MessageKind::TransferLeader => messages::transfer_leader(voice),
    }
}

/// The type of messages, and how many there are on the same way.
pub fn same_messages(own_type: &str, count: usize) -> String {
    let own_type = readable(own_type.as_bytes(), MAX_TYPE_CHARS);
    match count {
        0 | 1 => own_type,
        count => format!("{own_type} ×{count}"),
    }
}

/// The label of the cross at which a message to an unknown receiver ends. It is empty if there is no room for a letter of the name.
pub fn no_such_receiver(receiver: &str, letters: usize) -> String {
    let room = letters.saturating_sub(1).min(MAX_RECEIVER_CHARS);
    if receiver.chars().count() <= room {
        format!("{}?", beginning(receiver.as_bytes(), room))
    } else if room <= 2 {
        String::new()
    } else {
        // The sign of the omission needs room, too.
        format!("{}?", beginning(receiver.as_bytes(), room - 1))
    }
}

/// What has happened to a message whose receiver does not exist.
pub fn to_nobody(own_type: &str, receiver: &str) -> String {
    let own_type = readable(own_type.as_bytes(), MAX_TYPE_CHARS);
    let receiver = beginning(receiver.as_bytes(), MAX_RECEIVER_CHARS);
    phrase!(flights::NoSuchNode, message = own_type, receiver).text()
}

/// What a screen reader says for a message with this name.
pub fn from_to(name: &str, packet: &Packet) -> Phrase {
    phrase!(flights::FromTo, name, from = packet.from, to = packet.to)
}

/// The name of a message in its own system.
pub fn kind_name(voice: Voice, packet: &Packet) -> &'static str {
    match packet.label {
        0 => message(voice, packet.kind),
        _ => systems::message_name(packet),
    }
}

/// What a screen reader says for a message.
pub fn message_name(voice: Voice, packet: &Packet) -> Phrase {
    let message = from_to(kind_name(voice, packet), packet);
    match packet.kind {
        _ if packet.label != 0 => message,
        MessageKind::Append if packet.entries > 0 => phrase!(
            flights::WithEntries,
            message,
            index = packet.index + 1,
            entries = packet.entries
        ),
        MessageKind::Append => message,
        _ if packet.reject => flights::rejected(message),
        _ => message,
    }
}

/// A message in a list of others on the same link, with what tells it apart from them.
pub(crate) fn message_summary(packet: &Packet) -> Phrase {
    let name = kind_name(Voice::Technical, packet);
    match packet.kind {
        _ if packet.label != 0 => name.into(),
        _ if packet.reject => flights::rejected(name),
        MessageKind::Append if packet.entries > 0 => phrase!(
            flights::WithEntries,
            message = name,
            index = packet.index + 1,
            entries = packet.entries
        ),
        MessageKind::Append | MessageKind::Heartbeat => {
            texts::series([name.into(), flights::commit_up_to(packet.commit)])
        }
        MessageKind::AppendResponse => {
            texts::series([name.into(), flights::has_entry(packet.index)])
        }
        _ => name.into(),
    }
}

pub(crate) fn fault_name(fault: LinkFault) -> &'static str {
    match fault {
        LinkFault::Cut => flights::cut(),
        LinkFault::Lossy => flights::lossy(),
        LinkFault::Slow => flights::slow(),
        LinkFault::Changed => flights::changed(),
    }
}

/// The sign of a fault where its name has no room.
fn fault_symbol(fault: LinkFault) -> &'static str {
    match fault {
        LinkFault::Cut => "✕",
        LinkFault::Lossy => "%",
        LinkFault::Slow => "◷",
        LinkFault::Changed => "!",
    }
}

/// The texts for the sign of a fault in both directions of a link, the longest first.
pub fn fault_both_ways(fault: LinkFault) -> Vec<String> {
    let name = match fault {
        LinkFault::Cut => format!("✕ {}", fault_name(fault)),
        _ => fault_name(fault).to_owned(),
    };
    vec![name, fault_symbol(fault).to_owned()]
}

/// The texts for the sign of a fault in one direction, the longest first. Their arrow points as the direction does in the picture.
pub fn fault_one_way(
    fault: LinkFault,
    [left, right]: [NodeId; 2],
    heads_right: bool,
) -> Vec<String> {
    let arrow = if heads_right { "→" } else { "←" };
    let symbol = fault_symbol(fault);
    let name = match fault {
        LinkFault::Cut => symbol,
        _ => fault_name(fault),
    };
    vec![
        format!("{name} {left} {arrow} {right}"),
        format!("{name} {arrow}"),
        format!("{symbol}{arrow}"),
    ]
}

fn yes_or_no(reject: bool) -> &'static str {
    if reject {
        flights::no()
    } else {
        flights::yes()
    }
}

/// The numbers in a message of Redis or ZooKeeper, by the names that their protocols give them. `None` for any other system.
pub fn own_message_fields(
    system: SystemKind,
    packet: &Packet,
) -> Option<Vec<(&'static str, String)>> {
    let mut fields = Vec::new();
    match system {
        SystemKind::Redis => {
            if packet.term > 0 {
                fields.push(("epoch", packet.term.to_string()));
            }
            if packet.index > 0 || packet.entries > 0 {
                fields.push(("offset", packet.index.to_string()));
            }
        }
        SystemKind::ZooKeeper => {
            let zxid = u64::from(packet.term) << 32 | u64::from(packet.index);
            if zxid > 0 {
                fields.push(("zxid", format!("{zxid:#x}")));
            }
        }
        _ => return None,
    }
    Some(fields)
}

/// The fields of a message, each with its name.
pub fn message_fields(packet: &Packet, in_paper: Option<Fields>) -> Vec<(&'static str, String)> {
    let Packet {
        kind,
        term,
        index,
        log_term,
        commit,
        entries,
        reject,
        ..
    } = *packet;
    let is_append = kind == MessageKind::Append;
    let index_name = if is_append {
        flights::after_index()
    } else {
        flights::index()
    };
    if let Some(message) = in_paper {
        return message
            .fields
            .into_iter()
            .map(|field| (field.name, field.value))
            .collect();
    }
    let numbers = [
        (flights::term(), term, term > 0),
        (index_name, index, index > 0 || is_append),
        (flights::of_term(), log_term, log_term > 0),
        (flights::entries(), entries.into(), is_append),
        (flights::commit(), commit, commit > 0),
    ];
    let told = numbers.into_iter().filter(|(_, _, is_told)| *is_told);
    let mut fields: Vec<_> = told
        .map(|(name, number, _)| (name, number.to_string()))
        .collect();
    if kind.is_vote() || kind == MessageKind::AppendResponse {
        fields.push((flights::says(), yes_or_no(reject).to_owned()));
    }
    fields
}
