//! The title of a step, and the lines about the paper, about a broken rule and about an uncommitted entry.

use glassraft_base::{BrokenRule, Role, TimerKind};
use glassraft_raft::RaftContents;
use glassraft_run::NodeFrame;
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{MessageKind as Kind, ProgressState, SystemKind};

use crate::words::rules::Note;

use super::facts::Facts;
use super::sentences::{names_message, with_parts};

/// A part of a note, and what must hold when it appears. The condition gets the numbers in the note.
pub(super) type Claim = (&'static str, fn(&Facts<'_>, &[u64]) -> bool);

const DEPARTURES: &[Claim] = &[
    ("gets no reply", |f, _| {
        f.term() < f.was.term && f.answer().is_none()
    }),
    ("not marked as a rejection", |f, _| {
        f.term() < f.was.term && f.accepts() == Some(0)
    }),
    ("would check the log here", |f, _| {
        f.is(Kind::Append) && f.index() < f.was.commit
    }),
    ("carries a hint", |f, numbers| {
        f.answer()
            .and_then(|answer| answer.reject_hint)
            .is_some_and(|hint| numbers == [u64::from(hint)])
    }),
    ("not an empty AppendEntries", |f, _| f.is(Kind::Heartbeat)),
    ("neither replies nor adopts", |f, _| {
        f.was.leader.is_some() && f.answer().is_none() && f.is.term < f.term()
    }),
    ("trial election", |f, _| {
        f.is(Kind::PreVoteRequest) || f.is(Kind::PreVoteResponse) || f.has_role(Role::PreCandidate)
    }),
    ("votedFor is still empty", |f, _| {
        f.refuses() && f.is.vote.is_none()
    }),
    ("restarts the election timer", |f, _| {
        f.refuses() && f.is.term > f.was.term && f.run.setup().system_kind() == SystemKind::Etcd
    }),
    ("ignores refusals", |f, _| {
        f.says_no() && f.has_role(Role::Follower)
    }),
    ("no-op entry", |f, _| {
        let first = f.is.entry(f.was.last_index() + 1);
        !f.led()
            && first.is_some_and(|it| {
                it.term() == f.is.term && (it.data().is_empty() || it.as_command() == Some("noop"))
            })
    }),
    ("as soon as it sends entries", |f, _| {
        f.followers().any(|it| {
            it.next_index() > it.match_index() + 1 && f.sends(Kind::Append, it.peer()).is_some()
        })
    }),
    ("lowers nextIndex by one", |f, numbers| {
        let hint = f.got.and_then(|got| got.reject_hint);
        hint.is_some_and(|hint| numbers == [hint.into(), f.log_term()])
    }),
    ("falls back to matchIndex + 1", |f, _| {
        f.from()
            .map(|from| f.progress(from))
            .is_some_and(|[before, after]| {
                before.is_some_and(|it| it.state() == ProgressState::Replicate)
                    && after.is_some_and(|it| it.next_index() == it.match_index() + 1)
            })
    }),
    ("does not retry on a timer", |f, _| {
        f.is(Kind::HeartbeatResponse)
            && f.from()
                .is_some_and(|from| f.matched(from) < f.was.last_index())
    }),
    ("counts its own replica", |f, _| {
        f.has_synced() && f.has_raised(f.node)
    }),
    ("keeps its role until", |f, _| {
        f.led() && f.has_role(Role::Follower) && f.is.term == f.was.term
    }),
    ("keeps a commit index on disk", |f, _| {
        f.was.role().is_none() && f.is.commit > 0
    }),
    ("a single message", |f, _| {
        f.has_installed() || f.sends_any(Kind::Snapshot)
    }),
    ("only treats them as committed", |f, _| {
        f.is.first_index == f.was.first_index && f.is.commit == f.index()
    }),
    ("when the node applies it", |f, _| {
        f.was.configuration != f.is.configuration && f.is.applied > f.was.applied
    }),
    ("waiting to be applied", |f, _| {
        f.timed_out(TimerKind::Election) && f.was.applied < f.was.commit
    }),
];

/// What the raft crate does, although etcd does not.
const OF_CRATE: &[Claim] = &[("also carry a commit index", |f, _| {
    f.is.commit == f.commit() && f.is.commit > f.was.commit
})];

/// What the paper's Raft does beyond Figure 2.
pub(super) const ADDITIONS: &[Claim] = &[
    ("no-op entry", |f, _| {
        let first = f.is.entry(f.was.last_index() + 1);
        f.settings().no_op() && !f.led() && first.and_then(LogEntry::as_command) == Some("noop")
    }),
    ("how far to back up", |f, _| {
        f.settings().fast_back_up() && f.answer().is_some_and(|it| it.reject_hint.is_some())
    }),
    ("just past its end", |f, _| {
        f.log_term() == 0 && backs_up_to(f) == hint(f).map(|length| length + 1)
    }),
    ("just past the last of them", |f, numbers| {
        numbers == [f.log_term()] && backs_up_to(f) == last_of_term(f).map(|last| last + 1)
    }),
    ("to where that term begins", |f, numbers| {
        numbers == [f.log_term()] && last_of_term(f).is_none() && backs_up_to(f) == hint(f)
    }),
    ("does not execute it again", |f, _| {
        // A request that is executed raises the serial number of its client.
        let serials = |node: &NodeFrame| -> Vec<(String, u64)> {
            let store = node
                .contents
                .as_ref()
                .and_then(|it| it.get::<RaftContents>());
            let clients = store.into_iter().flat_map(RaftContents::serial_numbers);
            clients
                .map(|(name, serial)| (name.to_owned(), serial))
                .collect()
        };
        let applied = f.is.applied - f.was.applied;
        applied > 1 || applied == 1 && serials(f.was) == serials(f.is)
    }),
];

fn hint(f: &Facts<'_>) -> Option<u64> {
    f.got?.reject_hint.map(u64::from)
}

fn backs_up_to(f: &Facts<'_>) -> Option<u64> {
    Some(f.progress(f.from()?)[1]?.next_index())
}

/// The leader's last entry with the term that a rejection names.
fn last_of_term(f: &Facts<'_>) -> Option<u64> {
    (f.was.first_index..=f.was.last_index()).rfind(|index| f.own_term(*index) == Some(f.log_term()))
}

const BROKEN: &[Claim] = &[
    ("forgets its vote", |f, _| {
        f.breaks(BrokenRule::ForgetVote) && forgets_vote(f)
    }),
    ("before they are on its disk", |f, _| {
        f.breaks(BrokenRule::AcknowledgeUnsynced) && acknowledges_unsynced(f)
    }),
    ("before they are committed", |f, _| {
        f.breaks(BrokenRule::AnswerEarly) && f.led()
    }),
    ("whatever its term", |f, _| {
        f.breaks(BrokenRule::CommitByCounting) && commits_old_entry(f)
    }),
    ("several voters at once", |f, _| {
        f.breaks(BrokenRule::ChangeAtOnce)
            && f.was.configuration.voters != f.is.configuration.voters
    }),
    ("a second time", |f, _| {
        f.breaks(BrokenRule::ApplyTwice) && f.was.role().is_none()
    }),
];

fn forgets_vote(f: &Facts<'_>) -> bool {
    f.was.role().is_none() && f.was.vote.is_some() && f.is.vote.is_none()
}

fn acknowledges_unsynced(f: &Facts<'_>) -> bool {
    let mut replies = f
        .sent
        .iter()
        .filter(|it| it.packet.kind == Kind::AppendResponse);
    f.written().is_some() && replies.any(|reply| u64::from(reply.packet.index) > f.is.synced)
}

fn commits_old_entry(f: &Facts<'_>) -> bool {
    let leads = f.led() && f.has_role(Role::Leader);
    leads
        && f.is.commit > f.was.commit
        && f.own_term(f.is.commit)
            .is_some_and(|term| term != f.is.term)
}

fn uses_variant(f: &Facts<'_>) -> bool {
    let appends_no_op = !f.led() && f.has_role(Role::Leader) && f.settings().no_op();
    let backs_up = hint(f).is_some() && f.led() && f.has_role(Role::Leader) && !f.is_unmoved();
    appends_no_op || backs_up || f.answer().is_some_and(|it| it.reject_hint.is_some())
}

fn numbers(text: &str) -> Vec<u64> {
    let words = text.split([' ', ',', '.']);
    words.filter_map(|word| word.parse().ok()).collect()
}

pub(super) fn judge(note: Option<&Note>, facts: &Facts<'_>) -> Option<String> {
    let misbehaves =
        forgets_vote(facts) || acknowledges_unsynced(facts) || commits_old_entry(facts);
    let (claims, text) = match note {
        Some(Note::Broken(text)) => (BROKEN, text.text()),
        _ if misbehaves && facts.is.role().is_some() => {
            return Some("a broken rule is not told".to_owned());
        }
        Some(Note::Departure(text)) if facts.is_paper() => (ADDITIONS, text.text()),
        None if facts.is_paper() && uses_variant(facts) => {
            return Some("a variant is not told".to_owned());
        }
        Some(Note::Departure(text)) => (DEPARTURES, text.text()),
        Some(Note::OfCrate(text)) => (OF_CRATE, text.text()),
        None => return None,
    };
    let claim = claims.iter().find(|(words, _)| text.contains(words));
    let is_true = claim.is_some_and(|(_, holds)| holds(facts, &numbers(&text)));
    (!is_true).then(|| format!("the note is untrue: {text}"))
}

pub(super) fn judge_title(title: &str, f: &Facts<'_>) -> Option<String> {
    let is_true = match with_parts(title, f).as_str() {
        "X's election timer expires" => f.timed_out(TimerKind::Election),
        "X checks for a majority" => f.timed_out(TimerKind::CheckQuorum),
        "X finishes a disk write" => f.has_synced(),
        "X has something to replicate" => f.led() && f.written().is_some(),
        "X goes down" => f.is.role().is_none(),
        "X starts" => f.was.role().is_none(),
        "X receives a query" => f.got.is_none() && f.takes_queries(),
        "X takes a step" => f.got.is_none(),
        other => other.strip_prefix("X receives ").is_some_and(|name| {
            names_message(f, name.trim_start_matches("a ").trim_end_matches(" from Y"))
        }),
    };
    (!is_true).then(|| format!("the title is untrue: {title}"))
}

/// The line appears exactly when a leader knows that a majority has an uncommitted entry of an earlier term.
pub(super) fn judge_uncommitted(line: Option<&str>, f: &Facts<'_>) -> Option<String> {
    let index = f.on_majority(&f.is.configuration);
    let term = f.is.entry(index).map(LogEntry::term);
    let old =
        term.filter(|term| f.has_role(Role::Leader) && index > f.is.commit && *term < f.is.term);
    let expected = old.map(|earlier| vec![index, earlier, f.is.term]);
    (line.map(numbers) != expected)
        .then(|| format!("{line:?} stands for the uncommitted {expected:?}"))
}
