//! The figures of a test of programs, as they are typed and printed.

use crate::notation;
use glassraft_base::text::parse_decimal;
use glassraft_maelstrom::figures::{Figure, Figures, Rating};

/// What the error of a condition says if a busy computer may have caused it.
pub const NOT_CERTAIN: &str = "this is not certain";

pub(super) fn parse_limit(figure: Figure, word: &str) -> Option<u64> {
    match figure {
        Figure::Messages => parse_decimal(word, 1_000)?.try_into().ok(),
        Figure::MedianLatency | Figure::MaxLatency => notation::parse_time_us(word),
    }
}

pub(super) fn limit_text(figure: Figure, limit: u64) -> String {
    match figure {
        Figure::Messages => (limit as f64 / 1e3).to_string(),
        Figure::MedianLatency | Figure::MaxLatency => notation::time(limit),
    }
}

/// What a figure is, and whether that is certain.
pub(super) fn describe(figure: Figure, limit: u64, figures: Option<&Figures>) -> String {
    let Some((all, value)) = figures.and_then(|all| Some((all, all.get(figure)?))) else {
        return "it has not been measured, because no clients have tested a program".to_owned();
    };
    let ms = |us: Option<u64>| us.unwrap_or(0) / 1_000;
    match (figure, all.rate(figure, limit)) {
        (Figure::Messages, Some(Rating::Uncertain)) => format!(
            "it is {:.1}, but {NOT_CERTAIN}: the computer is so busy that some responses took {} ms, so the clients \
             made fewer requests",
            value as f64 / 1e3,
            ms(all.busy_us())
        ),
        (Figure::Messages, _) => format!("it is {:.1}", value as f64 / 1e3),
        (_, Some(Rating::Uncertain)) => format!(
            "it is {} ms, but {NOT_CERTAIN}: the computer is so busy that some responses took {} ms, and the \
             network alone accounts for {} ms",
            ms(Some(value)),
            ms(all.busy_us()),
            ms(all.of_network(figure))
        ),
        _ => format!("it is {} ms", ms(Some(value))),
    }
}
