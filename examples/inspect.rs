//! Replays the run of a link, and reports its crashes, its leaders, and whether the system kept its promises.
//!
//! The link can come from *Share* on the page, or from the example `failover`:
//!
//! ```sh
//! cargo run -p glassraft-examples --example inspect -- '#nodes=5&seed=7'
//! ```

use glassraft_core::prelude::*;
use std::error::Error;

/// How long the run goes on after its last action, so that the effects of that action appear.
const AFTERMATH_US: Micros = 10_000_000;

fn main() -> Result<(), Box<dyn Error>> {
    let address = std::env::args().nth(1).ok_or("usage: inspect LINK")?;
    let fragment = link::fragment_of(&address);
    let recording = link::decode(link::without_view(&fragment), Start::default())?;

    let mut run = Run::replay(&recording)?;
    let mut observer = RunObserver::new();
    let end = run.now() + AFTERMATH_US;
    observer.advance(&mut run, end)?;

    for (_, event) in run.trace().since(EventId(0)) {
        if let Some(news) = describe(event) {
            println!("{:>6} ms  {} {news}", event.at / 1_000, event.node());
        }
    }
    for (promise, verdict) in observer.verdicts() {
        match verdict {
            Verdict::Held => println!("{}: held", promise.name()),
            Verdict::Violated { evidence, .. } => println!("{}: {evidence}", promise.name()),
        }
    }
    Ok(())
}

/// What has happened to the node of an event, if it is worth a line.
fn describe(event: &Event) -> Option<String> {
    let EventKind::Node { event: change, .. } = &event.kind else {
        return None;
    };
    match change {
        NodeEvent::Crashed(_) => Some("crashes".to_owned()),
        NodeEvent::Became {
            role: Role::Leader,
            term,
            ..
        } => Some(format!("leads term {term}")),
        _ => None,
    }
}
