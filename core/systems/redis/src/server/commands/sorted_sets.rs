//! Sorted sets: members with scores.

use bytes::Bytes;

use crate::data::{SortedSet, parse_float, score_text};
use crate::reply::Reply;

use super::call::{Call, CommandResult, now, syntax_error, word};

type Scored<'a> = (&'a Bytes, &'a f64);

/// The members from the lowest score up, or from the highest down.
pub(super) fn in_order(members: &SortedSet, is_reversed: bool) -> impl Iterator<Item = Scored<'_>> {
    let mut rest = members.iter();
    std::iter::from_fn(move || {
        if is_reversed {
            rest.next_back()
        } else {
            rest.next()
        }
    })
}

fn score_reply(score: Option<f64>) -> Reply {
    score.map_or(Reply::Nil, |score| Reply::text(score_text(score)))
}

/// The members, each perhaps followed by its score.
pub(super) fn listed<'a>(
    members: impl IntoIterator<Item = Scored<'a>>,
    with_scores: bool,
) -> Reply {
    let members = members.into_iter();
    let replies = members.flat_map(|(member, score)| {
        let score = with_scores.then(|| Reply::text(score_text(*score)));
        [Reply::Bulk(member.clone())].into_iter().chain(score)
    });
    Reply::Array(replies.collect())
}

/// The options of `ZADD`.
#[derive(Default)]
struct AddOptions {
    only_new: bool,
    only_known: bool,
    only_greater: bool,
    only_less: bool,
    /// The reply counts the changed members, too.
    counts_changed: bool,
    /// The score is added to that of the member.
    adds: bool,
}

impl AddOptions {
    /// Reads the options. Returns them with the place of the first score.
    fn parse(call: &Call<'_>) -> Result<(Self, usize), Reply> {
        let mut options = Self::default();
        let mut place = 2;
        while let Some(option) = call.arguments.get(place) {
            let flag = match &*option.to_ascii_uppercase() {
                b"NX" => &mut options.only_new,
                b"XX" => &mut options.only_known,
                b"GT" => &mut options.only_greater,
                b"LT" => &mut options.only_less,
                b"CH" => &mut options.counts_changed,
                b"INCR" => &mut options.adds,
                _ => break,
            };
            *flag = true;
            place += 1;
        }
        let pairs = call.arguments.len() - place;
        if pairs == 0 || !pairs.is_multiple_of(2) {
            return Err(syntax_error());
        }
        let compares = options.only_greater || options.only_less;
        let problem = if options.only_new && options.only_known {
            "XX and NX options at the same time are not compatible"
        } else if options.only_greater && options.only_less || options.only_new && compares {
            "GT, LT, and/or NX options at the same time are not compatible"
        } else if options.adds && pairs > 2 {
            "INCR option supports a single increment-element pair"
        } else {
            return Ok((options, place));
        };
        Err(Reply::error(problem))
    }

    /// The new score of a member; `None` if it stays as it is.
    fn score(&self, known: Option<f64>, given: f64) -> Option<f64> {
        let Some(known) = known else {
            return (!self.only_known).then_some(given);
        };
        let score = if self.adds { known + given } else { given };
        let is_refused = self.only_new
            || self.only_greater && score <= known
            || self.only_less && score >= known;
        (!is_refused).then_some(score)
    }
}

pub(super) fn zadd(call: &mut Call<'_>) -> CommandResult {
    let key = &call.arguments[1];
    let (options, first) = AddOptions::parse(call)?;
    let pairs = call.arguments[first..].as_chunks::<2>().0.iter();
    let parsed: Option<Vec<(f64, &Bytes)>> = pairs
        .map(|[score, member]| Some((parse_float(score)?, member)))
        .collect();
    let scores = parsed.ok_or_else(|| Reply::error("value is not a valid float"))?;
    let mut new = 0;
    let mut changed = 0;
    let mut sum = None;
    call.server.data.edit_scores(key, |members| {
        for (given, member) in scores {
            let known = members.get(member).copied();
            let score = options.score(known, given).filter(|score| !score.is_nan());
            if let Some(score) = score {
                new += usize::from(members.insert(member, score));
                changed += usize::from(known.is_none_or(|old| old.total_cmp(&score).is_ne()));
                sum = Some(score);
            }
        }
    })?;
    if sum.is_some() {
        call.edited("zadd", key);
    }
    now(if options.adds {
        score_reply(sum)
    } else if options.counts_changed {
        Reply::count(changed)
    } else {
        Reply::count(new)
    })
}

pub(super) fn zincrby(call: &mut Call<'_>) -> CommandResult {
    let key = &call.arguments[1];
    let member = &call.arguments[3];
    let by = call.float(2)?;
    let known = call
        .server
        .data
        .scores(key, call.now_ms)?
        .get(member)
        .copied();
    let sum = known.unwrap_or(0.0) + by;
    if sum.is_nan() {
        return Err(Reply::error("resulting score is not a number (NaN)"));
    }
    let change = |members: &mut SortedSet| members.insert(member, sum);
    call.server.data.edit_scores(key, change)?;
    call.edited("zincr", key);
    now(score_reply(Some(sum)))
}

pub(super) fn zscore(call: &mut Call<'_>) -> CommandResult {
    let members = call.server.data.scores(&call.arguments[1], call.now_ms)?;
    now(score_reply(members.get(&call.arguments[2]).copied()))
}

pub(super) fn zmscore(call: &mut Call<'_>) -> CommandResult {
    let members = call.server.data.scores(&call.arguments[1], call.now_ms)?;
    let asked = call.arguments[2..].iter();
    let replies = asked.map(|member| score_reply(members.get(member).copied()));
    now(Reply::Array(replies.collect()))
}

pub(super) fn zcard(call: &mut Call<'_>) -> CommandResult {
    let members = call.server.data.scores(&call.arguments[1], call.now_ms)?;
    now(Reply::count(members.len()))
}

/// `ZRANK`, and `ZREVRANK`, which counts from the highest score.
pub(super) fn zrank(call: &mut Call<'_>) -> CommandResult {
    let members = call.server.data.scores(&call.arguments[1], call.now_ms)?;
    let mut known = members.iter();
    let place = known.position(|(member, _)| *member == call.arguments[2]);
    let rank = place.map(|place| {
        if call.name() == "zrevrank" {
            members.len() - 1 - place
        } else {
            place
        }
    });
    now(rank.map_or(Reply::Nil, Reply::count))
}

/// Removes members, and replies with their number.
pub(super) fn remove<'a>(
    call: &mut Call<'_>,
    event: &str,
    names: impl IntoIterator<Item = &'a Bytes>,
) -> CommandResult {
    let key = &call.arguments[1];
    let removed = call
        .server
        .data
        .edit_scores(key, |members| members.remove_all(names))?;
    if removed > 0 {
        call.edited(event, key);
    }
    now(Reply::count(removed))
}

pub(super) fn zrem(call: &mut Call<'_>) -> CommandResult {
    let removed = &call.arguments[2..];
    remove(call, "zrem", removed)
}

/// `ZPOPMIN` and `ZPOPMAX`: takes the members with the lowest or the highest scores.
pub(super) fn zpop(call: &mut Call<'_>) -> CommandResult {
    if call.arguments.len() > 3 {
        return Err(syntax_error());
    }
    let key = &call.arguments[1];
    let name = call.name();
    let count = call.count(2)?.unwrap_or(1);
    let before = call.server.data.scores(key, call.now_ms)?;
    let taken: Vec<_> = in_order(&before, name != "zpopmin").take(count).collect();
    if !taken.is_empty() {
        let names = taken.iter().map(|(member, _)| *member);
        call.server
            .data
            .edit_scores(key, |members| members.remove_all(names.clone()))?;
        let words = [word("ZREM"), key.clone()].into_iter();
        call.changed(words.chain(names.cloned()));
        call.notify_edited(&name, key);
    }
    now(listed(taken, true))
}
