//! Parts of sorted sets: by place or by score, in both directions.

use crate::data::parse_float;
use crate::reply::Reply;

use super::call::{Call, CommandResult, now, syntax_error};
use super::slices::range;
use super::sorted_sets::{in_order, listed, remove};

/// An end of a range of scores.
#[derive(Clone, Copy, Debug)]
struct Bound {
    score: f64,
    /// Whether the score itself is outside, as in `(5`.
    is_open: bool,
}

impl Bound {
    fn parse(text: &[u8]) -> Result<Self, Reply> {
        let (text, is_open) = match text.strip_prefix(b"(") {
            Some(text) => (text, true),
            None => (text, false),
        };
        let score = parse_float(text).ok_or_else(|| Reply::error("min or max is not a float"))?;
        Ok(Self { score, is_open })
    }
}

fn is_between(score: f64, low: Bound, high: Bound) -> bool {
    let is_above = score > low.score || !low.is_open && score >= low.score;
    let is_below = score < high.score || !high.is_open && score <= high.score;
    is_above && is_below
}

/// What a command asks for.
#[derive(Default)]
struct Options {
    by_score: bool,
    is_reversed: bool,
    with_scores: bool,
    /// How many members are left out first, and how many are shown at most; all if negative.
    limit: Option<(i64, i64)>,
}

impl Options {
    /// The options that the name of the command implies, and those behind the range. `ZRANGE` has more
    /// than its older relatives.
    fn parse(call: &Call<'_>) -> Result<Self, Reply> {
        let name = call.name();
        let mut options = Self {
            by_score: name.ends_with("byscore"),
            is_reversed: name.starts_with("zrev"),
            ..Self::default()
        };
        let is_general = name == "zrange";
        let mut place = 4;
        while place < call.arguments.len() {
            if call.is(place, "WITHSCORES") {
                options.with_scores = true;
            } else if call.is(place, "LIMIT") && place + 2 < call.arguments.len() {
                options.limit = Some((call.integer(place + 1)?, call.integer(place + 2)?));
                place += 2;
            } else if is_general && call.is(place, "BYSCORE") {
                options.by_score = true;
            } else if is_general && call.is(place, "REV") {
                options.is_reversed = true;
            } else if is_general && call.is(place, "BYLEX") {
                return Err(Reply::error("the simulation has no BYLEX"));
            } else {
                return Err(syntax_error());
            }
            place += 1;
        }
        if options.limit.is_some() && !options.by_score {
            return Err(Reply::error(
                "syntax error, LIMIT is only supported in combination with either BYSCORE or BYLEX",
            ));
        }
        Ok(options)
    }
}

/// `ZRANGE` and its older relatives `ZREVRANGE`, `ZRANGEBYSCORE` and `ZREVRANGEBYSCORE`.
pub(super) fn zrange(call: &mut Call<'_>) -> CommandResult {
    let options = Options::parse(call)?;
    if !options.by_score {
        let first = call.integer(2)?;
        let last = call.integer(3)?;
        let members = call.server.data.scores(&call.arguments[1], call.now_ms)?;
        let places = range(members.len(), first, last);
        let part = in_order(&members, options.is_reversed)
            .take(places.end)
            .skip(places.start);
        return now(listed(part, options.with_scores));
    }
    let first = &call.arguments[2];
    let last = &call.arguments[3];
    // From the highest score down, the first end is the higher one.
    let (low, high) = if options.is_reversed {
        (Bound::parse(last)?, Bound::parse(first)?)
    } else {
        (Bound::parse(first)?, Bound::parse(last)?)
    };
    let members = call.server.data.scores(&call.arguments[1], call.now_ms)?;
    let found =
        in_order(&members, options.is_reversed).filter(|(_, score)| is_between(**score, low, high));
    let (skipped, count) = options.limit.unwrap_or((0, -1));
    // A negative offset leaves out everything, and a negative count nothing.
    let skipped = usize::try_from(skipped).unwrap_or(usize::MAX);
    let count = usize::try_from(count).unwrap_or(usize::MAX);
    let part = found.skip(skipped).take(count);
    now(listed(part, options.with_scores))
}

pub(super) fn zcount(call: &mut Call<'_>) -> CommandResult {
    let (low, high) = bounds(call)?;
    let members = call.server.data.scores(&call.arguments[1], call.now_ms)?;
    let found = members
        .iter()
        .filter(|(_, score)| is_between(**score, low, high));
    now(Reply::count(found.count()))
}

fn bounds(call: &Call<'_>) -> Result<(Bound, Bound), Reply> {
    let [low, high] = [2, 3].map(|place| Bound::parse(&call.arguments[place]));
    Ok((low?, high?))
}

pub(super) fn zremrangebyscore(call: &mut Call<'_>) -> CommandResult {
    let (low, high) = bounds(call)?;
    let members = call.server.data.scores(&call.arguments[1], call.now_ms)?;
    let found = members
        .iter()
        .filter(|(_, score)| is_between(**score, low, high));
    remove(call, "zremrangebyscore", found.map(|(name, _)| name))
}

pub(super) fn zremrangebyrank(call: &mut Call<'_>) -> CommandResult {
    let first = call.integer(2)?;
    let last = call.integer(3)?;
    let members = call.server.data.scores(&call.arguments[1], call.now_ms)?;
    let places = range(members.len(), first, last);
    remove(
        call,
        "zremrangebyrank",
        members.names().take(places.end).skip(places.start),
    )
}
