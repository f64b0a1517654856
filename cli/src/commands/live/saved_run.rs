//! Shows a saved run that is too large for an address. The app gets it in pieces, like the run of a live cluster.

use glassraft_base::Micros;
use glassraft_run::Recording;
use glassraft_share::run_log::{self, Mark};

use super::app_routes::{Followed, files};
use super::feed::Board;
use super::record::log_of;
use crate::interrupt;
use crate::server::{self, accept};
use crate::token::random_token;

/// How long the run continues after its last action, so that the app shows what that action led to.
const AFTER_US: Micros = 1_000_000;

/// Serves the app until the process is interrupted.
///
/// # Errors
/// The port is not free.
pub(crate) async fn show(run: &Recording, port: Option<u16>, opens: bool) -> anyhow::Result<()> {
    let end = run.actions.last().map_or(0, |action| action.at);
    let end = Mark {
        until: end + AFTER_US,
        checkpoint: None,
    };
    let (_open, feed) = Board::new(&(log_of(run) + &run_log::mark_line(&end) + "\n"));
    // The run has ended. What a user does in the app begins a branch there.
    let token = random_token()?;
    let page = files(feed, &token, Followed::SavedRun);
    let listener = server::start_with_token(port, &token, opens)?;
    tokio::select! {
        () = accept(&listener, |_| page.clone()) => {}
        interrupted = interrupt::interrupted() => interrupted?,
    }
    Ok(())
}
