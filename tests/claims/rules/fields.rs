//! The fields of the messages that a step produces, held to what their sender has.

use glassraft_world::{MessageKind as Kind, RaftMessage};

use crate::words::message_fields::{Field, of};

use super::facts::Facts;

pub(super) fn judge(facts: &Facts<'_>) -> Vec<String> {
    // A sync also releases the messages of earlier steps, and Consul may take several steps in one.
    if facts.is_waking() || facts.is.role().is_none() {
        return Vec::new();
    }
    let is_own = |message: &&RaftMessage| {
        !facts.has_synced()
            || message.packet.kind.is_from_leader() && facts.led()
            || facts.when_made(message).is_some()
    };
    let mut errors = Vec::new();
    for message in facts.sent.iter().filter(is_own).chain(facts.waiting) {
        let Some(shown) = of(facts.run.setup().system, message) else {
            continue;
        };
        let names: Vec<&str> = shown.fields.iter().map(|field| field.name).collect();
        if facts.is_paper() && names != in_paper(message, facts) {
            errors.push(format!("{} has the fields {names:?}", shown.name));
        }
        // A message that was held back carries the values of the step that made it.
        let fits = |then: &Facts<'_>| {
            shown
                .fields
                .iter()
                .all(|field| holds(field, message, then) == Some(true))
        };
        let earlier = facts
            .when_made(message)
            .or_else(|| facts.when_made_unseen(message).find(fits));
        let then = earlier.as_ref().unwrap_or(facts);
        let untrue = shown
            .fields
            .iter()
            .filter(|field| holds(field, message, then) != Some(true));
        errors.extend(untrue.map(|field| format!("{} has {field:?}", shown.name)));
    }
    errors
}

/// The fields of Figures 2 and 13 without the sender, and those of the fast back-up.
fn in_paper(message: &RaftMessage, f: &Facts<'_>) -> &'static [&'static str] {
    let packet = message.packet;
    let has_conflict = packet.reject && f.term() >= f.was.term && f.settings().fast_back_up();
    match packet.kind {
        Kind::Append => &[
            "term",
            "prevLogIndex",
            "prevLogTerm",
            "entries",
            "leaderCommit",
        ],
        Kind::Snapshot => &[
            "term",
            "lastIncludedIndex",
            "lastIncludedTerm",
            "offset",
            "data",
            "done",
        ],
        Kind::AppendResponse if f.is(Kind::Snapshot) => &["term"],
        Kind::AppendResponse if !has_conflict => &["term", "success"],
        Kind::AppendResponse if f.index() > f.was.last_index() => &["term", "success", "XLen"],
        Kind::AppendResponse => &["term", "success", "XTerm", "XIndex"],
        Kind::VoteRequest => &["term", "lastLogIndex", "lastLogTerm"],
        _ => &["term", "voteGranted"],
    }
}

fn holds(field: &Field, message: &RaftMessage, f: &Facts<'_>) -> Option<bool> {
    let packet = message.packet;
    let is = f.is;
    let index = u64::from(packet.index);
    let number = || field.value.parse::<u64>().ok();
    let term_of = |at| f.final_term(at).or_else(|| f.own_term(at));
    let is_flag = |real: bool| field.value == real.to_string();
    let commits = f.was.commit..=is.commit;
    Some(match (field.name, packet.kind) {
        ("term", Kind::PreVoteRequest) => number()? == is.term + 1,
        ("term", Kind::PreVoteResponse) if !packet.reject => number()? == f.term(),
        ("term", _) => number()? == is.term,
        ("prevLogIndex", Kind::Append) => number()? == index && index <= is.last_index(),
        ("prevLogTerm", Kind::Append) | ("lastIncludedTerm", Kind::Snapshot) => {
            number()? == term_of(index)?
        }
        ("entries", Kind::Append) => {
            let last = index + u64::from(packet.entries);
            let real = match packet.entries {
                0 => "none".to_owned(),
                1 => format!("#{last}"),
                _ => format!("#{}–{last}", index + 1),
            };
            field.value == real && last <= is.last_index()
        }
        ("leaderCommit", Kind::Append) | ("readIndex", Kind::ReadIndexResponse) => {
            number()? <= is.commit && (field.name == "readIndex" || commits.contains(&number()?))
        }
        ("commit", Kind::Heartbeat) => {
            let matched = f.matched(packet.to);
            commits
                .map(|commit| commit.min(matched))
                .any(|real| Some(real) == number())
        }
        ("success", Kind::AppendResponse) => {
            let matches = f.skips_check()
                || f.index() < f.was.snapshot_index
                || f.own_term(f.index()) == Some(f.log_term());
            let is_current = f.term() >= f.was.term;
            (is_current || f.is_paper()) && is_flag(is_current && (f.is(Kind::Snapshot) || matches))
        }
        ("XTerm", Kind::AppendResponse) => number()? == term_of(f.index())?,
        ("XIndex", Kind::AppendResponse) => {
            number()
                == (f.was.first_index.min(f.index())..=f.index())
                    .find(|it| term_of(*it) == term_of(f.index()))
        }
        ("matchIndex", Kind::AppendResponse) => {
            number()? <= is.last_index() && [f.last_new(), is.commit].contains(&number()?)
        }
        ("prevLogIndex", Kind::AppendResponse) => number()? == f.index(),
        ("hintIndex", Kind::AppendResponse) => {
            // The last entry up to the rejected one whose term is not later than prevLogTerm.
            let mut candidates = (0..=f.index().min(is.last_index())).rev();
            let may_match =
                |it: &u64| *it + 1 < is.first_index || term_of(*it) <= Some(f.log_term());
            number() == candidates.find(may_match)
        }
        ("hintTerm", Kind::AppendResponse) => number()? == term_of(message.reject_hint?.into())?,
        ("lastLogIndex", Kind::VoteRequest | Kind::PreVoteRequest)
        | ("XLen", Kind::AppendResponse) => number()? == is.last_index(),
        ("lastLogTerm", Kind::VoteRequest | Kind::PreVoteRequest) => {
            number()? == term_of(is.last_index())?
        }
        ("offset", Kind::Snapshot) => number()? == 0,
        ("data", Kind::Snapshot) => is.snapshot_index > 0,
        ("done", Kind::Snapshot) => is_flag(true),
        ("transfer", Kind::VoteRequest) => is_flag(f.is(Kind::TimeoutNow)),
        ("voteGranted", Kind::VoteResponse) => {
            is_flag(is.vote == Some(packet.to) && !packet.reject)
        }
        ("voteGranted", Kind::PreVoteResponse) => is_flag(!packet.reject && f.is_up_to_date()?),
        ("lastIncludedIndex", Kind::Snapshot) => {
            number()? == index && (is.first_index - 1..=is.applied).contains(&index)
        }
        _ => false,
    })
}
