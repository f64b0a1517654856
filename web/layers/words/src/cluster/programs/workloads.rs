//! Texts about tests of a student's program.

use glassraft_base::NodeId;
use glassraft_maelstrom::figures::{Broadcast, Figure, Rating};
use glassraft_maelstrom::line::MessageLine;
use glassraft_maelstrom::transactions::Dependency;
use glassraft_run::check::spread::{Novelty, Party, Telling};
use glassraft_world::{ServiceMessage, Staleness};

use crate::shared::names::{code, key};
use crate::texts::numbers::{decimal, grouped, seconds};
use crate::texts::{Argument, Phrase, Piece, phrase, workloads};

pub(crate) fn service(node: NodeId, call: &ServiceMessage) -> Phrase {
    let service = call.service.name();
    let line = MessageLine::parse(&call.line);
    let message = code(line.as_ref().map_or("", |known| &known.body.kind));
    if call.is_reply {
        phrase!(workloads::ServiceAnswers, service, node, message)
    } else {
        phrase!(workloads::AsksService, node, message, service)
    }
}

pub(crate) fn stale(node: NodeId, stale: &Staleness) -> Phrase {
    let key = key(stale.key.as_bytes());
    let newest = code(&stale.newest);
    match &stale.seen {
        Some(seen) => phrase!(workloads::Stale, node, key, seen = code(seen), newest),
        None => phrase!(workloads::StaleMissing, node, key, newest),
    }
}

/// Which node heard a number last, of those that have; `None` if it has reached no other.
pub fn slowest_way(broadcast: &Broadcast) -> Option<Phrase> {
    let (node, way) = broadcast
        .ways
        .iter()
        .filter(|(_, way)| way.links > 0)
        .max_by_key(|(_, way)| way.took_us)?;
    let number = Piece::Strong(broadcast.number.to_string());
    Some(phrase!(
        workloads::SlowestWay,
        node,
        number,
        seconds = seconds(way.took_us, 2),
        first = broadcast.node,
        links = way.links
    ))
}

pub fn party(party: Party) -> String {
    match party {
        Party::Node(node) => node.to_string(),
        Party::Service(service) => service.name().to_owned(),
    }
}

/// The name of what a message was to its receiver, also for styles.
pub fn told_name(told: Novelty) -> &'static str {
    match told {
        Novelty::First => "first",
        Novelty::Again => "again",
        Novelty::Exchange => "exchange",
        Novelty::Lost => "lost",
    }
}

pub fn telling(telling: &Telling) -> Phrase {
    phrase!(
        workloads::Told,
        from = Piece::Strong(party(telling.from)),
        told = Argument::Choice(told_name(telling.told))
    )
}

/// The name of the transaction at a place of a cycle.
pub fn transaction(place: usize) -> Piece {
    Piece::Strong(format!("T{}", place + 1))
}

/// Why the transaction at one place of a cycle precedes that at another.
pub fn dependency(why: Dependency, from: usize, to: usize) -> Phrase {
    let one = transaction(from);
    let other = transaction(to);
    let strong = |number: i64| Piece::Strong(number.to_string());
    match why {
        Dependency::WriteWrite { key, first, second } => phrase!(
            workloads::Overwrites,
            one,
            first = strong(first),
            key = strong(key),
            other,
            second = strong(second)
        ),
        Dependency::WriteRead { key, value } => phrase!(
            workloads::Reads,
            one,
            value = strong(value),
            key = strong(key),
            other
        ),
        Dependency::ReadWrite { key, missed } => phrase!(
            workloads::Misses,
            one,
            key = strong(key),
            other,
            value = strong(missed)
        ),
        Dependency::Time => phrase!(workloads::Precedes, one, other),
    }
}

pub fn figure_name(figure: Figure) -> &'static str {
    match figure {
        Figure::Messages => workloads::messages(),
        Figure::MedianLatency => workloads::median(),
        Figure::MaxLatency => workloads::maximum(),
    }
}

pub fn figure_value(figure: Figure, value: u64) -> String {
    match figure {
        Figure::Messages => decimal(value as f64 / 1e3, 1),
        Figure::MedianLatency | Figure::MaxLatency => {
            workloads::milliseconds(grouped(value / 1_000)).text()
        }
    }
}

/// The name of a rating, also for styles.
pub fn rating_name(rating: Rating) -> &'static str {
    match rating {
        Rating::Below => "below",
        Rating::Uncertain => "uncertain",
        Rating::Above => "above",
    }
}
