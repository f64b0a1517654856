//! The address at which this machine's own browser gets the app.

use std::process::ExitCode;

use glassraft_hosting::local;
use tokio::net::TcpListener;

use crate::output::Output;

/// Runs a server until it ends.
///
/// # Errors
/// The server fails.
pub(crate) fn run(server: impl AsyncFnOnce() -> anyhow::Result<()>) -> anyhow::Result<ExitCode> {
    let runtime = tokio::runtime::Builder::new_current_thread()
        .enable_all()
        .build()?;
    runtime.block_on(server())?;
    Ok(ExitCode::SUCCESS)
}

/// Listens for the app, prints its address, and opens it in the browser.
///
/// # Errors
/// The port is not free.
pub(crate) fn start(port: Option<u16>, fragment: &str, opens: bool) -> anyhow::Result<TcpListener> {
    let listener = local::listen(port)?;
    listener.set_nonblocking(true)?;
    let listener = TcpListener::from_std(listener)?;
    let url = local::url(listener.local_addr()?, port) + fragment;
    let mut output = Output::new();
    writeln!(output, "{}", local::announcement(&url));
    output.flush()?;
    if opens {
        local::open_browser(&url);
    }
    Ok(listener)
}
