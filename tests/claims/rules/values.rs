//! The comparisons and changes beside the rules. Each name is looked up, and each sign is checked.

use glassraft_base::NodeId;
use glassraft_lessons::paper::queries;
use glassraft_world::{MessageKind as Kind, PeerProgress};

use crate::words::rules::Rule;

use super::facts::Facts;

/// Whether a line of values is true. One that the judge cannot read is not.
pub(super) fn holds(line: &str, rule: Rule, facts: &Facts<'_>) -> bool {
    read(line, rule, facts) == Some(true)
}

/// A number, with nodes, `null` and booleans as numbers.
fn number(word: &str) -> Option<u64> {
    match word.trim_matches(['{', '}', ',', ')']) {
        "null" | "false" => Some(0),
        "true" => Some(1),
        digits => digits.trim_start_matches('n').parse().ok(),
    }
}

fn of_node(node: Option<NodeId>) -> u64 {
    node.map_or(0, |node| node.number().into())
}

/// The first and the last index of `log[6–10]`.
fn range(word: &str) -> Option<(u64, u64)> {
    let inside = word.strip_prefix("log[")?.strip_suffix(']')?;
    let (first, last) = inside.split_once('–').unwrap_or((inside, inside));
    Some((number(first)?, number(last)?))
}

fn read(line: &str, rule: Rule, f: &Facts<'_>) -> Option<bool> {
    let configuration = &f.was.configuration;
    let (voters, rest) = match line.split_once(": ") {
        Some(("C_old", rest)) => (&configuration.outgoing, rest),
        Some(("C_new", rest)) => (&configuration.voters, rest),
        _ => (&configuration.voters, line),
    };
    let lookup = Lookup { f, rule, voters };
    let is = |name: &str, value: &str| Some(lookup.shown(name)? == number(value)?);
    let numbers = |words: &[&str]| {
        words
            .iter()
            .map(|word| number(word))
            .collect::<Option<Vec<_>>>()
    };
    let words: Vec<&str> = rest.split(' ').collect();
    Some(match words[..] {
        ["+", added] => range(added) == f.written(),
        ["−", deleted] => range(deleted) == f.deleted(),
        [kept, "⊆", "entries"] => {
            range(kept)? == (f.index() + 1, f.last_new().min(f.was.last_index()))
                && f.deleted().is_none()
        }
        ["min(leaderCommit", one, "lastNewIndex", other, "=", lower] => {
            let shown = numbers(&[one, other, lower])?;
            shown == [f.commit(), f.last_new(), f.commit().min(f.last_new())]
                && f.is.commit == shown[2].max(f.was.commit)
        }
        ["matchIndex", first, ..] if first.starts_with('{') => {
            let mut real: Vec<u64> = voters.iter().map(|voter| f.matched(*voter)).collect();
            real.sort_by_key(|index| u64::MAX - index);
            numbers(&words[1..])? == real
        }
        [name @ ("C_old" | "C_new"), ..] => {
            let used = if rule == Rule::BothMajorities {
                configuration
            } else {
                &f.is.configuration
            };
            let real = if name == "C_old" {
                &used.outgoing
            } else {
                &used.voters
            };
            numbers(&words[1..])?
                .into_iter()
                .eq(real.iter().map(|it| of_node(Some(*it))))
        }
        ["confirmed", ..] => queries(f.is).iter().any(|query| {
            let real = query.confirmed.iter().map(|node| of_node(Some(*node)));
            numbers(&words[1..]) == Some(real.collect())
        }),
        [name, "←", value] => lookup.state(name, 1)? == number(value)?,
        [name, old, "→", new] => {
            let old = number(old)?;
            let new = number(new)?;
            let after = lookup.state(name, 1)?;
            // A new configuration may let the leader commit more, later in the same step.
            let commits_again =
                name == "commitIndex" && f.was.configuration != f.is.configuration && after > new;
            lookup.state(name, 0)? == old && old != new && (after == new || commits_again)
        }
        [name, value] => is(name, value)?,
        [name, "≠", other, value] => is(other, value)? && lookup.shown(name)? != number(value)?,
        [name, left, sign, other, right, ref minus @ ..] => {
            let less = match minus {
                [] => 0,
                ["−", less] => number(less)?,
                _ => return None,
            };
            let order = number(left)?.cmp(&(number(right)? - less));
            let is_signed = match sign {
                "<" => order.is_lt(),
                "≤" => order.is_le(),
                "=" => order.is_eq(),
                "≠" => order.is_ne(),
                "≥" => order.is_ge(),
                ">" => order.is_gt(),
                _ => return None,
            };
            is_signed && is(name, left)? && is(other, right)?
        }
        _ => return None,
    })
}

struct Lookup<'a> {
    f: &'a Facts<'a>,
    rule: Rule,
    /// The voters of the configuration that the line is about.
    voters: &'a [NodeId],
}

impl Lookup<'_> {
    /// A variable of the node before (0) or after (1) the step.
    fn state(&self, name: &str, when: usize) -> Option<u64> {
        let f = self.f;
        let node = [self.f.was, self.f.is][when];
        Some(match name.split_once('[') {
            Some((array, rest)) => {
                let peer = NodeId::new(u8::try_from(number(rest.strip_suffix(']')?)?).ok()?)?;
                match array {
                    "matchIndex" if when == 1 => f.matched(peer),
                    "matchIndex" => f.progress(peer)[when]?.match_index(),
                    "nextIndex" => f.progress(peer)[when]?.next_index(),
                    _ => return None,
                }
            }
            None => match name {
                "currentTerm" => node.term,
                "votedFor" => of_node(node.vote),
                "leaderId" => of_node(node.leader),
                "commitIndex" => node.commit,
                "lastApplied" => node.applied,
                "lastIndex" => node.last_index(),
                "firstIndex" => node.first_index,
                "snapshotIndex" => node.snapshot_index,
                _ => return None,
            },
        })
    }

    /// What a name stands for at the moment of the check.
    fn shown(&self, name: &str) -> Option<u64> {
        let f = self.f;
        let of = |kinds: &[Kind], value: u64| kinds.contains(&f.kind()?).then_some(value);
        let votes = [Kind::VoteRequest, Kind::PreVoteRequest];
        let of_all = |value: fn(&glassraft_world::PeerProgress) -> u64| {
            let first = value(f.followers().next()?);
            f.followers().all(|it| value(it) == first).then_some(first)
        };
        if let Some(entry) = name.strip_suffix("].term") {
            return match entry.split_once('[')? {
                ("log", "commitIndex") => Some(f.final_term(f.is.commit).unwrap_or(0)),
                ("log", index) => f.own_term(number(index)?),
                ("entries", index) => f.final_term(number(index)?),
                _ => None,
            };
        }
        match (name, self.rule) {
            ("term", Rule::AskFirst) => {
                let mut requests = f
                    .produced()
                    .filter(|it| it.packet.kind == Kind::PreVoteRequest);
                Some(requests.next()?.packet.term.into())
            }
            ("term", _) => Some(f.term()),
            ("prevLogIndex", _) if f.is(Kind::AppendResponse) => f.says_no().then(|| f.index()),
            ("prevLogIndex", _) => of(&[Kind::Append], f.index()),
            ("prevLogTerm", _) => of(&[Kind::Append], f.log_term()),
            ("leaderCommit", _) => of(&[Kind::Append], f.commit()),
            ("lastNewIndex", _) => of(&[Kind::Append], f.last_new()),
            ("commit", _) => of(&[Kind::Heartbeat], f.commit()),
            ("matchIndex", _) => of(&[Kind::AppendResponse], f.index()),
            ("lastLogIndex", _) => of(&votes, f.index()),
            ("lastLogTerm", _) => of(&votes, f.log_term()),
            ("candidateId", _) => of(&votes, of_node(f.from())),
            ("voteGranted", _) => of(
                &[Kind::VoteResponse, Kind::PreVoteResponse],
                (!f.says_no()).into(),
            ),
            ("lastIncludedIndex", _) => of(&[Kind::Snapshot], f.index()),
            ("lastIncludedTerm", _) => of(&[Kind::Snapshot], f.log_term()),
            ("votedFor", Rule::OneVote) => Some(of_node(f.vote_and_leader().0)),
            ("votes", _) => {
                Some(self.voters.iter().filter(|it| f.has_vote_of(**it)).count() as u64)
            }
            ("majority", _) => (0..).find(|count| 2 * count > self.voters.len() as u64),
            ("N", _) => Some(f.on_majority(&f.was.configuration)),
            ("nextIndex[]", _) => of_all(PeerProgress::next_index),
            ("matchIndex[]", _) => of_all(PeerProgress::match_index),
            (_, Rule::Send) if f.is_paper() => self.state(name, 1),
            // A follower that the step has added begins at the leader's last entry.
            (_, Rule::Send) if name.starts_with("nextIndex") => {
                self.state(name, 0).or(Some(f.was.last_index()))
            }
            (
                _,
                Rule::Persist
                | Rule::Start
                | Rule::Send
                | Rule::SendSnapshot
                | Rule::Compact
                | Rule::Recover
                | Rule::KnowCommit,
            ) => self.state(name, 1),
            _ => self.state(name, 0),
        }
    }
}
