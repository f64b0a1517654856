//! The title of a step, and the lines about the paper, about a broken rule and about an uncommitted entry.

use glassraft_base::{BrokenRule, Role, TimerKind};
use glassraft_raft::RaftContents;
use glassraft_run::NodeFrame;
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{MessageKind as Kind, ProgressState, SystemKind};

use crate::claims::message::plain;
use crate::texts::Phrase;
use crate::words::rules::Note;

use super::facts::Facts;
use super::reading::{Claim, holds_one_of, names_message, only_message};

const DEPARTURES: &[Claim] = &[
    (&["raft_rules/note-no-reply()"], |f, _| {
        f.term() < f.was.term && f.answer().is_none()
    }),
    (&["raft_rules/note-bare-reply()"], |f, _| {
        f.term() < f.was.term && f.accepts() == Some(0)
    }),
    (&["raft_rules/note-committed-prefix()"], |f, _| {
        f.is(Kind::Append) && f.index() < f.was.commit
    }),
    (&["raft_rules/note-hint(index)"], |f, a| {
        f.answer()
            .and_then(|answer| answer.reject_hint)
            .is_some_and(|hint| a.number(0) == u64::from(hint))
    }),
    (&["raft_rules/note-heartbeat()"], |f, _| {
        f.is(Kind::Heartbeat)
    }),
    (&["raft_rules/note-lease()"], |f, _| {
        f.was.leader.is_some() && f.answer().is_none() && f.is.term < f.term()
    }),
    (&["raft_rules/note-pre-vote()"], |f, _| {
        f.is(Kind::PreVoteRequest) || f.is(Kind::PreVoteResponse) || f.has_role(Role::PreCandidate)
    }),
    (&["raft_rules/note-known-leader()"], |f, _| {
        f.refuses() && f.is.vote.is_none()
    }),
    (&["raft_rules/note-timer-reset()"], |f, _| {
        f.refuses() && f.is.term > f.was.term && f.run.setup().system == SystemKind::Etcd
    }),
    (&["raft_rules/note-defeat()"], |f, _| {
        f.says_no() && f.has_role(Role::Follower)
    }),
    (&["raft_rules/note-no-op()"], |f, _| {
        let first = f.is.entry(f.was.last_index() + 1);
        !f.led()
            && first.is_some_and(|it| {
                it.term() == f.is.term && (it.data().is_empty() || it.as_command() == Some("noop"))
            })
    }),
    (&["raft_rules/note-pipelining()"], |f, _| {
        f.followers().any(|it| {
            it.next_index() > it.match_index() + 1 && f.sends(Kind::Append, it.peer()).is_some()
        })
    }),
    (&["raft_rules/note-skip(index, term)"], |f, a| {
        let hint = f.got.and_then(|got| got.reject_hint);
        hint.is_some_and(|hint| [a.number(0), a.number(1)] == [hint.into(), f.log_term()])
    }),
    (&["raft_rules/note-fall-back()"], |f, _| {
        f.from()
            .map(|from| f.progress(from))
            .is_some_and(|[before, after]| {
                before.is_some_and(|it| it.state() == ProgressState::Replicate)
                    && after.is_some_and(|it| it.next_index() == it.match_index() + 1)
            })
    }),
    (&["raft_rules/note-resend()"], |f, _| {
        f.is(Kind::HeartbeatResponse)
            && f.from()
                .is_some_and(|from| f.matched(from) < f.was.last_index())
    }),
    (&["raft_rules/note-own-disk()"], |f, _| {
        f.has_synced() && f.has_raised(f.node)
    }),
    (&["raft_rules/note-check-quorum()"], |f, _| {
        f.led() && f.has_role(Role::Follower) && f.is.term == f.was.term
    }),
    (&["raft_rules/note-kept-commit()"], |f, _| {
        f.was.role().is_none() && f.is.commit > 0
    }),
    (&["raft_rules/note-whole-snapshot()"], |f, _| {
        f.has_installed() || f.sends_any(Kind::Snapshot)
    }),
    (&["raft_rules/note-kept-log()"], |f, _| {
        f.is.first_index == f.was.first_index && f.is.commit == f.index()
    }),
    (&["raft_rules/note-when-applied()"], |f, _| {
        f.was.configuration != f.is.configuration && f.is.applied > f.was.applied
    }),
    (&["raft_rules/note-unapplied-change()"], |f, _| {
        f.timed_out(TimerKind::Election) && f.was.applied < f.was.commit
    }),
];

/// What the raft crate does, although etcd does not.
const OF_CRATE: &[Claim] = &[(&["raft_rules/note-commit-by-vote()"], |f, _| {
    f.is.commit == f.commit() && f.is.commit > f.was.commit
})];

/// What the paper's Raft does beyond Figure 2.
pub(super) const ADDITIONS: &[Claim] = &[
    (&["raft_rules/note-no-op()"], |f, _| {
        let first = f.is.entry(f.was.last_index() + 1);
        f.settings().no_op() && !f.led() && first.and_then(LogEntry::as_command) == Some("noop")
    }),
    (&["paper/note-conflict()"], |f, _| {
        f.settings().fast_back_up() && f.answer().is_some_and(|it| it.reject_hint.is_some())
    }),
    (&["paper/note-past-end()"], |f, _| {
        f.log_term() == 0 && backs_up_to(f) == hint(f).map(|length| length + 1)
    }),
    (&["paper/note-past-term(term)"], |f, a| {
        a.number(0) == f.log_term() && backs_up_to(f) == last_of_term(f).map(|last| last + 1)
    }),
    (&["paper/note-before-term(term)"], |f, a| {
        a.number(0) == f.log_term() && last_of_term(f).is_none() && backs_up_to(f) == hint(f)
    }),
    (&["paper/note-duplicate()"], |f, _| {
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
    (&["raft_rules/broken-vote()"], |f, _| {
        f.breaks(BrokenRule::ForgetVote) && forgets_vote(f)
    }),
    (&["raft_rules/broken-unsynced()"], |f, _| {
        f.breaks(BrokenRule::AcknowledgeUnsynced) && acknowledges_unsynced(f)
    }),
    (&["raft_rules/broken-early()"], |f, _| {
        f.breaks(BrokenRule::AnswerEarly) && f.led()
    }),
    (&["raft_rules/broken-counting()"], |f, _| {
        f.breaks(BrokenRule::CommitByCounting) && commits_old_entry(f)
    }),
    (&["raft_rules/broken-at-once()"], |f, _| {
        f.breaks(BrokenRule::ChangeAtOnce)
            && f.was.configuration.voters != f.is.configuration.voters
    }),
    (&["raft_rules/broken-twice()"], |f, _| {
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

const TITLES: &[Claim] = &[
    (&["raft_rules/title-timeout()"], |f, _| {
        f.timed_out(TimerKind::Election)
    }),
    (&["raft_rules/title-quorum()"], |f, _| {
        f.timed_out(TimerKind::CheckQuorum)
    }),
    (&["raft_rules/title-synced()"], |f, _| f.has_synced()),
    (&["raft_rules/title-proposal()"], |f, _| {
        f.led() && f.written().is_some()
    }),
    (&["raft_rules/title-down()"], |f, _| f.is.role().is_none()),
    (&["raft_rules/title-start()"], |f, _| f.was.role().is_none()),
    (&["whole_paper/title-query()"], |f, _| {
        f.got.is_none() && f.takes_queries()
    }),
    (&["raft_rules/title-other()"], |f, _| f.got.is_none()),
    (&["raft_rules/title-receives(kind, name)"], |f, a| {
        names_message(f, a.text(0), a.text(1))
    }),
];

const UNCOMMITTED: &[Claim] = &[(
    &["raft_rules/still-uncommitted(index, term, current)"],
    |f, a| old_uncommitted_entry(f) == Some((a.number(0), a.number(1))) && a.number(2) == f.is.term,
)];

/// All claims of this module.
pub(super) const CLAIMS: &[&[Claim]] =
    &[DEPARTURES, OF_CRATE, ADDITIONS, BROKEN, TITLES, UNCOMMITTED];

pub(super) fn judge(note: Option<&Note>, facts: &Facts<'_>) -> Option<String> {
    let misbehaves =
        forgets_vote(facts) || acknowledges_unsynced(facts) || commits_old_entry(facts);
    let (claims, text) = match note {
        Some(Note::Broken(text)) => (BROKEN, text.text()),
        _ if misbehaves && facts.is.role().is_some() => {
            return Some("a broken rule is not told".to_owned());
        }
        Some(Note::Addition(text, _)) if facts.is_paper() => (ADDITIONS, text.text()),
        None if facts.is_paper() && uses_variant(facts) => {
            return Some("a variant is not told".to_owned());
        }
        Some(Note::Departure(text)) if is_in_the_paper(text) => {
            return Some(format!("the paper describes this itself: {}", text.text()));
        }
        Some(Note::Departure(text) | Note::Addition(text, _)) => (DEPARTURES, text.text()),
        Some(Note::OfCrate(text)) => (OF_CRATE, text.text()),
        None => return None,
    };
    judge_line(claims, &text, facts)
}

/// Whether the paper describes what a note says, in §8, §6, §5.3 or §9.3, so that it must not be called unlike the paper.
fn is_in_the_paper(note: &Phrase) -> bool {
    let described = [
        "no-op entry at once",
        "recently heard from its leader",
        "hint",
        "without waiting for the reply",
    ];
    described.iter().any(|words| note.text().contains(words))
}

pub(super) fn judge_title(title: &str, facts: &Facts<'_>) -> Option<String> {
    judge_line(TITLES, title, facts)
}

/// The line appears exactly when a leader knows that a majority has an uncommitted entry of an earlier term.
pub(super) fn judge_uncommitted(line: Option<&str>, facts: &Facts<'_>) -> Option<String> {
    match line {
        Some(marked) => judge_line(UNCOMMITTED, marked, facts),
        None => old_uncommitted_entry(facts)
            .map(|(index, _)| format!("no line tells of the uncommitted entry {index}")),
    }
}

fn judge_line(claims: &[Claim], marked: &str, facts: &Facts<'_>) -> Option<String> {
    let is_true = only_message(marked).is_some_and(|message| holds_one_of(claims, &message, facts));
    (!is_true).then(|| format!("untrue: {}", plain(marked)))
}

/// The index and the term of an uncommitted entry of an earlier term that the leader knows to be on a majority.
fn old_uncommitted_entry(f: &Facts<'_>) -> Option<(u64, u64)> {
    let index = f.on_majority(&f.is.configuration);
    let term = f.is.entry(index)?.term();
    (f.has_role(Role::Leader) && index > f.is.commit && term < f.is.term).then_some((index, term))
}
