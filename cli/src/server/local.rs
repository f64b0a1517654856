//! The address at which this machine's own browser gets the app.

use std::net::SocketAddr;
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
    start_at(port, |address| local::url(address, port) + fragment, opens)
}

/// Like [`start`], for an app that needs a token in its address.
///
/// # Errors
/// The port is not free.
pub(crate) fn start_with_token(
    port: Option<u16>,
    token: &str,
    opens: bool,
) -> anyhow::Result<TcpListener> {
    start_at(
        port,
        |address| format!("http://{address}/?token={token}"),
        opens,
    )
}

fn start_at(
    port: Option<u16>,
    url_of: impl FnOnce(SocketAddr) -> String,
    opens: bool,
) -> anyhow::Result<TcpListener> {
    let listener = local::listen(port)?;
    listener.set_nonblocking(true)?;
    let listener = TcpListener::from_std(listener)?;
    let url = url_of(listener.local_addr()?);
    let mut output = Output::new();
    writeln!(output, "{}", local::announcement(&url));
    output.flush()?;
    if opens {
        local::open_browser(&url);
    }
    Ok(listener)
}
