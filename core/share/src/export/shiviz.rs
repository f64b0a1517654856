//! A log for ShiViz, which draws the causal order of events.
//!
//! Each event has two lines: its description, then its host with a vector clock. The hosts are the
//! nodes, `user` for the user's actions, `clients` for requests and streams, and `network` for lost
//! messages. The clock of an event is the maximum of its host's last clock and that of its cause.

use std::fmt::{self, Write};

use glassraft_base::{MAX_PROGRAM_NODES, NodeId};
use glassraft_world::{Event, EventId, EventKind};

use super::text::description;

/// The regular expression with which ShiViz parses the log. It is the default of ShiViz.
pub const SHIVIZ_PARSER: &str = r"(?<event>.*)\n(?<host>\S*) (?<clock>{.*})";

/// The maximum number of hosts.
const HOSTS: usize = MAX_PROGRAM_NODES as usize + 3;

/// The index of the first host that is not a node. The clients and the network follow it.
const USER: usize = MAX_PROGRAM_NODES as usize;
const CLIENTS: usize = USER + 1;
const NETWORK: usize = CLIENTS + 1;

/// A vector clock: the number of events of each host.
type Clock = [u32; HOSTS];

/// Writes a log for ShiViz.
///
/// It keeps the clocks of all events in memory, 112 bytes each.
///
/// # Errors
/// Writing to `out` fails.
pub fn shiviz<'a>(
    out: &mut impl Write,
    events: impl IntoIterator<Item = (EventId, &'a Event)>,
) -> fmt::Result {
    let mut hosts = [[0; HOSTS]; HOSTS];
    let mut known: Vec<Clock> = Vec::new();
    let mut first = None;
    for (id, event) in events {
        let first = *first.get_or_insert(id.0);
        let host = host(event);
        let clock = &mut hosts[host];
        let cause = event
            .cause()
            .and_then(|cause| cause.0.checked_sub(first))
            .and_then(|place| known.get(usize::try_from(place).ok()?));
        for (own, learned) in clock.iter_mut().zip(cause.into_iter().flatten()) {
            *own = (*own).max(*learned);
        }
        clock[host] += 1;
        known.push(*clock);
        writeln!(
            out,
            "{} at {} µs: {}",
            id.0,
            event.at,
            description(id, event)
        )?;
        write_clock(out, host, clock)?;
    }
    Ok(())
}

fn host(event: &Event) -> usize {
    match &event.kind {
        EventKind::Node { .. } | EventKind::Sent { .. } | EventKind::Delivered { .. } => {
            event.node().index()
        }
        EventKind::Acted { .. } => USER,
        EventKind::Requested { .. }
        | EventKind::Responded { .. }
        | EventKind::Stream { .. }
        | EventKind::Program { .. } => CLIENTS,
        EventKind::Lost { .. } | EventKind::Rerouted { .. } => NETWORK,
    }
}

fn write_clock(out: &mut impl Write, host: usize, clock: &Clock) -> fmt::Result {
    write_host(out, host)?;
    out.write_str(" {")?;
    let known = clock.iter().enumerate().filter(|(_, count)| **count > 0);
    for (place, (other, count)) in known.enumerate() {
        out.write_str(if place == 0 { "\"" } else { ", \"" })?;
        write_host(out, other)?;
        write!(out, "\": {count}")?;
    }
    out.write_str("}\n")
}

fn write_host(out: &mut impl Write, host: usize) -> fmt::Result {
    match host {
        USER => out.write_str("user"),
        CLIENTS => out.write_str("clients"),
        NETWORK => out.write_str("network"),
        _ => {
            let node = u8::try_from(host + 1)
                .ok()
                .and_then(NodeId::new)
                .expect("the first hosts are nodes");
            write!(out, "{node}")
        }
    }
}
