//! The caption of a stop.

use std::ops::RangeInclusive;

use glassraft_base::etcd_api::lock_name;
use glassraft_base::{NodeId, Role};
use glassraft_explanation::narration::{Caption, Subject, Tally};
use glassraft_explanation::stop::{
    Count, Highlight, MemberFate, ReadResult, ReadStep, RefusedWrite, Stop, Verdict,
};
use glassraft_world::{Setup, SystemKind};

use crate::cluster::captions::narrated::sentence;
use crate::cluster::captions::{actions, keyed_writes, milestones, tampering};
use crate::cluster::rules;
use crate::shared::names;
use crate::texts::{
    Phrase, Piece, Voice, clients, consul, list, phrase, redis, stops, whole_paper, zookeeper,
};

/// All that has happened at a stop.
pub fn caption(voice: Voice, setup: &Setup, stop: &Stop) -> Phrase {
    let sentences = stop
        .highlights
        .iter()
        .map(|highlight| highlighted(voice, setup, stop, highlight));
    sentences.reduce(Phrase::then).unwrap_or_default()
}

/// One part of the caption of a stop.
#[expect(
    clippy::too_many_lines,
    reason = "it is a table with a row for each highlight"
)]
pub fn highlighted(voice: Voice, setup: &Setup, stop: &Stop, highlight: &Highlight) -> Phrase {
    let node = stop.node();
    let term = stop.is.term;
    let named = |subject: &Subject| {
        keyed_writes::writes(
            names::entry(voice, subject),
            stop.names_keys.then(|| subject.clone()).as_slice(),
        )
    };
    let all = |indexes: &RangeInclusive<u64>| match stop.is.entry(*indexes.end()) {
        Some(only) if indexes.start() == indexes.end() => named(&Subject::of_entry(only)),
        _ => rules::entries(indexes),
    };
    match highlight {
        // Only the catalog tells whether a key belongs to a lock. The voice that explains etcd as a library does not speak of queues.
        Highlight::Narrated(Caption::StartedWatch { key, from: 1.., .. }, _)
            if voice == Voice::Technical
                && stop.is.has_lock(key).is_some()
                && let Some(lock) = lock_name(key) =>
        {
            phrase!(clients::Queues, node, lock = names::key(lock))
        }
        Highlight::Narrated(said @ Caption::Crashed { node: crashed, .. }, _)
            if *crashed == node
                && setup.system.has_raft_log()
                && let Some(votes) = votes_at_crash(stop) =>
        {
            sentence(voice, setup.system, said).then(votes)
        }
        Highlight::Narrated(said, _) => {
            let told = sentence(voice, setup.system, said);
            if stop.names_keys {
                keyed_writes::sentence(told, said)
            } else {
                told
            }
        }
        Highlight::Milestone(at, reached) => milestones::sentence(*at, *reached),
        Highlight::Asked(subject) => {
            let asked = Caption::Requested {
                node,
                subject: subject.clone(),
                down: stop.is.role().is_none(),
            };
            let told = sentence(voice, setup.system, &asked);
            if stop.names_keys {
                keyed_writes::introduced(told, subject)
            } else {
                told
            }
        }
        Highlight::Executed {
            write,
            answers_ok: true,
        } if write.value().is_some() => {
            phrase!(redis::Written, node, entry = named(write))
        }
        Highlight::Executed { write, .. } => phrase!(redis::Executed, node, entry = named(write)),
        Highlight::Serves(leader) => phrase!(zookeeper::Serves, node, leader),
        Highlight::Decision => stop
            .step
            .as_ref()
            .map(|step| rules::plain_sentence(step, setup))
            .unwrap_or_default(),
        Highlight::Actions(taken) => actions::several(taken, stop.nodes, |action| {
            sentence(voice, setup.system, &Caption::Acted { action })
        }),
        Highlight::Forwarded(leader) => phrase!(stops::Forwards, node, leader),
        Highlight::Redirected(leader) => phrase!(stops::Redirects, node, leader),
        Highlight::Misdirected(leader) => phrase!(stops::RedirectsInVain, node, leader),
        Highlight::Repeated(write) => phrase!(stops::Repeats, node, entry = named(write)),
        Highlight::StoredSnapshot(leader) => phrase!(stops::StoredSnapshot, node, leader),
        Highlight::Placeholder => stops::placeholder(node),
        Highlight::Rival(other) => stops::rival(*other),
        Highlight::Pending(write, Tally { count, of }) => {
            phrase!(stops::Pending, entry = named(write), count, of)
        }
        Highlight::Tampered(message) => tampering::tampered(message),
        Highlight::SenderDown(sender) => stops::sender_down(*sender),
        Highlight::HandedOver(leader) => stops::handed_over(*leader),
        Highlight::Reunited(nodes) => stops::reunited(list(nodes.iter().copied())),
        Highlight::NoLeader => stops::no_leader(node),
        Highlight::Unreachable(leader) => phrase!(stops::Unreachable, node, leader),
        &Highlight::Outnumbered(Tally { count, of }) => {
            phrase!(stops::Outnumbered, node, count, of)
        }
        Highlight::Abandoned(write) => phrase!(stops::Abandoned, node, entry = named(write)),
        Highlight::Affected(packet) => phrase!(
            stops::WhichMessage,
            from = packet.from,
            to = packet.to,
            kind = crate::cluster::views::kind_name(Voice::Technical, packet)
        ),
        Highlight::Concerns(member, MemberFate::Voter) => stops::adds_voter(*member),
        Highlight::Concerns(member, MemberFate::Learner) => stops::adds_learner(*member),
        Highlight::Concerns(member, MemberFate::Removed) => stops::removes(*member),
        Highlight::Read(step) => read(stop, step),
        Highlight::Found(reading) if stop.names_keys => found_with_key(voice, reading),
        Highlight::Found(reading) => found(voice, reading),
        Highlight::Received {
            leader,
            entries,
            replaces: true,
        } => phrase!(stops::Replaces, leader, entries = rules::entries(entries)),
        Highlight::Received {
            leader, entries, ..
        } => phrase!(stops::Receives, node, leader, entries = all(entries)),
        Highlight::Stored { leader, entries } => {
            phrase!(stops::Stored, voice, node, leader, entry = all(entries))
        }
        Highlight::Counted(count) if count.from == node => {
            stops::own_disk(voice, node).then(verdict(voice, count, named))
        }
        Highlight::Counted(count) => {
            stops::arrives(voice, count.from).then(verdict(voice, count, named))
        }
        Highlight::Applied {
            entries,
            subject,
            learns,
            responds,
        } => applied(
            voice,
            node,
            subject.as_ref().map(named),
            rules::entries(entries),
            [*learns, *responds],
        ),
        Highlight::AppliedToo {
            count: 1,
            responds: true,
        } => stops::applies_it_and_responds(voice, node),
        Highlight::AppliedToo { count: 1, .. } => stops::applies_it(voice, node),
        Highlight::AppliedToo { .. } => stops::applies_them(node),
        Highlight::TooLate(leader, won) => phrase!(stops::TooLate, leader, term = won),
        Highlight::Refused(write) => refused(write, named(&write.subject)),
        Highlight::StoodAgain => phrase!(stops::StandsAgain, node, term),
        &Highlight::CannotWin(Tally { count, of }) => phrase!(stops::CannotWin, count, of),
        Highlight::Ignored { candidate, leader } if *leader == node => {
            phrase!(stops::LeaderIgnores, node, candidate, term)
        }
        Highlight::Ignored { candidate, leader } if setup.system == SystemKind::Consul => {
            phrase!(consul::Loyal, node, candidate, leader)
        }
        Highlight::Ignored { candidate, leader } => {
            phrase!(stops::Ignores, node, leader, candidate, term)
        }
        Highlight::Vote { from, votes } => stops::vote(*from).then(votes_of(voice, stop, *votes)),
        Highlight::SentVote(candidate) => phrase!(stops::SendsVote, node, candidate),
        Highlight::Unstored => stops::unstored().into(),
        Highlight::ReachesOnly(cut_off, peers) => phrase!(
            stops::ReachesOnly,
            node = cut_off,
            nodes = list(peers.iter().copied())
        ),
        Highlight::NoOp => stops::no_op(node),
        Highlight::SplitVote(candidates) => stops::split_vote(list(candidates.iter().copied())),
        Highlight::NewTerm => phrase!(stops::NewTerm, node, term),
        Highlight::Follows(leader) => phrase!(stops::Follows, node, leader, term),
        Highlight::CatalogFellBack(write) => stops::falls_back(named(write)),
        Highlight::LastMessages => stops::last_messages().into(),
        Highlight::Down(nodes) => stops::down(list(nodes.iter().copied())),
        Highlight::Restarted => phrase!(stops::Restarts, node, term, last = stop.is.last_index()),
        Highlight::KeptVote(candidate) if *candidate == node => stops::kept_own_vote(term),
        Highlight::KeptVote(candidate) => phrase!(stops::KeptVote, candidate, term),
        Highlight::FastClock => stops::fast_clock(node),
        Highlight::SlowLeader(leader) => stops::slow_leader(*leader),
        Highlight::CatalogLags => stops::lags().into(),
        Highlight::Majority(changed) => majority(stop, changed),
    }
}

/// How near to winning a candidate was when it crashed.
fn votes_at_crash(stop: &Stop) -> Option<Phrase> {
    let was = &stop.was;
    if was.role() != Some(Role::Candidate) || !was.configuration.outgoing.is_empty() {
        return None;
    }
    let votes = Tally::of(&was.configuration.voters, |voter| {
        was.votes.contains(&voter)
    });
    if votes.count == 0 || votes.count >= votes.majority() {
        return None;
    }
    Some(phrase!(
        stops::CrashedCandidate,
        votes = votes.count,
        needed = votes.majority()
    ))
}

pub(crate) fn refused(write: &RefusedWrite, entry: Phrase) -> Phrase {
    phrase!(
        stops::Refused,
        node = write.node,
        entry,
        error = Piece::Code(write.error.clone())
    )
}

fn votes_of(voice: Voice, stop: &Stop, votes: Option<Tally>) -> Phrase {
    let node = stop.node();
    let term = stop.is.term;
    match votes.map(|tally| (tally.count, tally.of, tally.majority())) {
        None => stops::has_won(node),
        Some((count, of, needed)) if count < needed => {
            phrase!(stops::FewVotes, count, of, node, needed)
        }
        Some((count, of, _)) => phrase!(stops::Wins, voice, count, of, node, term),
    }
}

fn majority(stop: &Stop, changed: &[NodeId]) -> Phrase {
    let node = stop.node();
    let nodes = list(changed.iter().copied());
    let [earlier, voters] = [&stop.was, &stop.is].map(|state| state.configuration.voters.len());
    let before = earlier / 2 + 1;
    let needed = voters / 2 + 1;
    if voters > earlier {
        phrase!(
            stops::MoreVoters,
            nodes,
            node,
            before,
            earlier,
            needed,
            voters
        )
    } else {
        phrase!(
            stops::FewerVoters,
            nodes,
            node,
            before,
            earlier,
            needed,
            voters
        )
    }
}

fn read(stop: &Stop, step: &ReadStep) -> Phrase {
    let node = stop.node();
    let configuration = &stop.was.configuration;
    match step {
        ReadStep::Local => stops::reads_locally(node),
        ReadStep::Logged => stops::read_is_logged().into(),
        ReadStep::Asks(leader) => phrase!(stops::AsksForIndex, node, leader),
        ReadStep::AwaitsCommit => whole_paper::awaits_commit(node),
        ReadStep::Checks(index) => phrase!(stops::Checks, node, index),
        ReadStep::Confirmed {
            from,
            by,
            is_majority,
            ..
        } => {
            let arrival = phrase!(stops::Confirms, from, node);
            let tally = Tally::of(&configuration.voters, |voter| by.contains(&voter));
            if *is_majority {
                arrival.then(stops::most_confirm(node))
            } else if configuration.outgoing.is_empty() {
                arrival.then(phrase!(
                    stops::FewConfirm,
                    count = tally.count,
                    of = tally.of,
                    needed = tally.majority()
                ))
            } else {
                arrival
            }
        }
        ReadStep::Grants(to, index) => phrase!(stops::GrantsIndex, node, to, index),
        ReadStep::Receives { index, waits: true } => {
            phrase!(stops::AwaitsIndex, node, index)
        }
        ReadStep::Receives { index, .. } => phrase!(stops::HasIndex, node, index),
    }
}

pub(crate) fn found_with_key(voice: Voice, reading: &ReadResult) -> Phrase {
    let newer = reading.newer.as_ref().and_then(|(_, held)| held.as_deref());
    let values = Vec::from_iter(reading.value.as_deref().into_iter().chain(newer));
    keyed_writes::held(found(voice, reading), &reading.key, &values)
}

pub(crate) fn found(voice: Voice, reading: &ReadResult) -> Phrase {
    let result = match &reading.value {
        Some(read) => phrase!(
            clients::Finds,
            voice,
            node = reading.node,
            value = names::value(read)
        ),
        None => clients::finds_nothing(voice, reading.node),
    };
    match &reading.newer {
        Some((node, Some(newer))) => {
            result.then(phrase!(stops::Stale, node, value = names::value(newer)))
        }
        Some((node, None)) => result.then(stops::stale_deleted(*node)),
        None => result,
    }
}

fn verdict(voice: Voice, tally: &Count, named: impl Fn(&Subject) -> Phrase) -> Phrase {
    let node = tally.leader;
    let entry = named(&tally.subject);
    let count = tally.counted.len();
    let of = count + tally.missing.len();
    let others = list(tally.missing.iter().copied());
    let needed = of / 2 + 1;
    let told = match tally.verdict {
        Verdict::Late => phrase!(stops::Late, voice, node, entry),
        Verdict::Learner => stops::learner(tally.from),
        Verdict::EarlierTerm => phrase!(stops::EarlierTerm, node, entry),
        Verdict::TooFew if tally.is_joint => phrase!(stops::NeedsBoth, node, entry),
        Verdict::TooFew => phrase!(stops::Needs, voice, count, of, node, needed, entry),
        Verdict::Commits(_) if tally.is_joint => phrase!(stops::HasBoth, node, entry),
        Verdict::Commits(_) if count == of => phrase!(stops::Majority, voice, node, entry),
        Verdict::Commits(_) if tally.missing.contains(&node) => {
            phrase!(stops::BeforeDisk, voice, count, of, node, entry)
        }
        Verdict::Commits(_) => phrase!(stops::Commits, voice, count, of, node, entry, others),
    };
    match &tally.verdict {
        Verdict::Commits(Some(earlier)) if *earlier != tally.subject => {
            told.then(stops::also(voice, named(earlier)))
        }
        _ => told,
    }
}

fn applied(
    voice: Voice,
    node: NodeId,
    only: Option<Phrase>,
    all: Phrase,
    [learns, responds]: [bool; 2],
) -> Phrase {
    match (only, all) {
        (Some(entry), _) | (None, entry) if responds => {
            phrase!(stops::Responds, voice, node, entry)
        }
        (Some(entry), _) if learns => phrase!(stops::Learns, voice, node, entry),
        (Some(entry), _) => phrase!(stops::Applies, voice, node, entry),
        (None, entries) if learns => phrase!(stops::LearnsAll, node, entries),
        (None, entries) => phrase!(stops::AppliesAll, node, entries),
    }
}
