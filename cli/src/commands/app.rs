//! `glassraft` without a subcommand: serves the app on this machine, and opens it in the browser. From there, a class
//! can vote.

use std::process::ExitCode;

use axum::Router;
use axum::extract::Path;
use axum::http::HeaderMap;
use axum::routing::get;
use clap::{Arg, ArgMatches};
use glassraft_hosting::files::INDEX;
use glassraft_hosting::local::PORT;

use crate::app_files;
use crate::arguments::{number, option, switch, value};
use crate::server::{accept, run, start};
use crate::voting::{self, Class, Listen};

/// The options `--port` and `--no-open`.
pub(crate) fn options() -> [Arg; 2] {
    [port_option("port").visible_alias("app-port"), no_open()]
}

/// An option for the port of the app.
pub(crate) fn port_option(name: &'static str) -> Arg {
    option(name, "P").value_parser(number::<u16>).help(format!(
        "Serve the app on this port. The default is {PORT}, or a spare port if that one is taken."
    ))
}

pub(crate) fn no_open() -> Arg {
    switch("no-open").help("Print the app's URL without opening a browser.")
}

/// Serves the app until the process is interrupted.
///
/// # Errors
/// The port is not free.
pub(crate) fn page(matches: &ArgMatches) -> anyhow::Result<ExitCode> {
    let port = value(matches, "port");
    let opens = !matches.get_flag("no-open");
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

/// Serves the app until the process is interrupted. `fragment` is the end of the address that the browser opens,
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
    let file = |name: &str, wishes: &HeaderMap| app_files::response(name, voting::HEAD, wishes);
    let page = Router::new()
        .route("/", get(async move |wishes| file(INDEX, &wishes)))
        .route(
            "/{name}",
            get(async move |Path(name): Path<String>, wishes| file(&name, &wishes)),
        )
        .merge(app_files::former_pages())
        .merge(app_files::manual())
        .merge(voting::routes(class.clone()))
        .merge(more);
    tokio::select! {
        () = accept(&listener, |_| page.clone()) => {}
        interrupted = tokio::signal::ctrl_c() => interrupted?,
    }
    Ok(())
}
