//! `glassraft` without a subcommand: serves the page on this machine, and opens it in the browser. From there, a class
//! can vote.

use std::net::{Ipv4Addr, TcpListener as StdTcpListener};
use std::process::ExitCode;

use anyhow::Context as _;
use axum::Router;
use axum::extract::Path;
use axum::routing::get;
use clap::{Arg, ArgMatches};
use tokio::net::TcpListener;

use crate::arguments::{option, parsed, switch, value};
use crate::class::{self, Class, Listen};
use crate::files;
use crate::live::accept;
use crate::output::Output;

/// The usual port. The browser keeps what users save by address, so it should stay the same.
const PORT: u16 = 8080;

/// The options `--port` and `--no-open`.
pub(crate) fn options() -> [Arg; 2] {
    [port_option("port"), no_open()]
}

/// An option for the port of the page.
pub(crate) fn port_option(name: &'static str) -> Arg {
    option(name, "P").value_parser(parsed::<u16>).help(format!(
        "port of the page; the default is {PORT}, or any other if it is not free"
    ))
}

pub(crate) fn no_open() -> Arg {
    switch("no-open").help("open no browser")
}

/// Serves the page until the process is interrupted.
///
/// # Errors
/// The port is not free.
pub(crate) fn page(matches: &ArgMatches) -> anyhow::Result<ExitCode> {
    let (port, opens) = (value(matches, "port"), !matches.get_flag("no-open"));
    run(async || {
        serve(
            &Class::new(Listen::default()),
            port,
            ("", Router::new()),
            opens,
        )
        .await
    })
}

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

/// Listens on the loopback address. The default is the usual port, or any free one if that is taken.
fn listen(port: Option<u16>) -> anyhow::Result<StdTcpListener> {
    let bind = |number: u16| StdTcpListener::bind((Ipv4Addr::LOCALHOST, number));
    match port {
        Some(port) => bind(port).with_context(|| format!("--port {port}")),
        None => bind(PORT).or_else(|error| {
            eprintln!(
                "glassraft: port {PORT} cannot be used ({error}), so the page has another. The browser keeps sessions \
                 and progress by port: those of {PORT} are back when it is free"
            );
            bind(0).context("no port is free")
        }),
    }
}

/// Listens for the page, prints its address, and opens it in the browser.
///
/// # Errors
/// The port is not free.
pub(crate) fn start(port: Option<u16>, fragment: &str, opens: bool) -> anyhow::Result<TcpListener> {
    let listener = listen(port)?;
    listener.set_nonblocking(true)?;
    let listener = TcpListener::from_std(listener)?;
    let url = format!("http://{}/{fragment}", listener.local_addr()?);
    let mut output = Output::new();
    writeln!(output, "Glassraft is at {url}\nEnd with Ctrl-C.");
    output.flush()?;
    if opens && let Err(error) = open::that_detached(&url) {
        eprintln!("glassraft: no browser could be opened: {error}");
    }
    Ok(listener)
}

/// Serves the page until the process is interrupted. `fragment` is the end of the address that the browser opens,
/// and `more` has the routes that it needs.
///
/// # Errors
/// The port is not free.
pub(crate) async fn serve(
    class: &Class,
    port: Option<u16>,
    (fragment, more): (&str, Router),
    opens: bool,
) -> anyhow::Result<()> {
    let listener = start(port, fragment, opens)?;
    let file = |name: &str| files::response(name, class::HEAD);
    let page = Router::new()
        .route("/", get(async move || file(files::INDEX)))
        .route(
            "/{name}",
            get(async move |Path(name): Path<String>| file(&name)),
        )
        .merge(files::former_pages())
        .merge(class::routes(class.clone()))
        .merge(more);
    tokio::select! {
        () = accept(&listener, |_| page.clone()) => {}
        interrupted = tokio::signal::ctrl_c() => interrupted?,
    }
    Ok(())
}
