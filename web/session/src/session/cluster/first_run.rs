//! The first run of a visitor. Its catalogs already contain a book, which gives the first screen something to show.

use glassraft_base::{Micros, NodeId};
use glassraft_console::Console;
use glassraft_share::RunStart;
use glassraft_world::{Setup, SetupError};

use crate::session::state::Session;
use crate::words;

/// How long a first command may take, in µs of virtual time.
const LIMIT_US: Micros = 30_000_000;

impl Session {
    /// A run at the moment at which its first commands have ended.
    pub(crate) fn fresh(start: RunStart, setup: Setup) -> Result<Self, SetupError> {
        let mut session = Self::new(start, setup)?;
        let system = session.setup().system_kind();
        // The user's own console stays empty.
        let mut console = Console::new();
        let run = session.branches.run_mut();
        let key = words::systems::first_key(system);
        let write = words::systems::write_line(system, key, "dune", true);
        for line in ["until leader", &write, "until quiet", "sleep 1"] {
            let leader = run.frame().leader().map(|node| node.node);
            let Some(node) = leader.or(NodeId::new(1)) else {
                continue;
            };
            console.submit(run, node, line);
            let until = run.now() + LIMIT_US;
            console.advance_until_idle(run, until, || false);
        }
        let prepared = session.recording().actions.len();
        session.origin.hand_over_after(prepared);
        session.show_newest();
        session.run_checks();
        Ok(session)
    }
}
