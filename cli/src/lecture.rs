//! `glassraft class`: a lecture with the page on the projector, and a class that votes with its phones.

use std::net::IpAddr;
use std::process::ExitCode;

use anyhow::{Context as _, bail};
use axum::Router;
use clap::{Arg, ArgMatches, Command, ValueHint};
use glassraft_core::scene::{Scene, SceneSource};

use crate::arguments::{option, parsed, subcommand, value};
use crate::class::{self, Class, Listen, PHONES_PORT};
use crate::{input, page, server};

/// The scene that is played by default.
const DEFAULT_SCENE: &str = "minority-cannot-write";

const DESCRIPTION: &str = "\
Opens the page with a scene, and a code for the phones of a class. At each question, everybody votes before the run \
shows what happens. Phones and this machine have to be in the same network. Ctrl-C ends the class.";

const NOTES: &str = "\
Everybody in the network can open the address of the phones, but not act on the scene. The page for the projector is \
served to this machine alone.";

pub(crate) fn command() -> Command {
    let summary = "let a class vote with its phones while a scene plays";
    subcommand("class", summary, DESCRIPTION)
        .args([
            Arg::new("scene")
                .value_name("SCENE")
                .value_hint(ValueHint::AnyPath)
                .help("name of a built-in scene, or a Markdown file; `glassraft scene --list' lists the names"),
            option("listen", "ADDRESS")
                .value_parser(parsed::<IpAddr>)
                .help("IP address for the phones; the default is that of this machine in its network"),
            option("port", "P").value_parser(parsed::<u16>).help(format!(
                "port for the phones; the default is {PHONES_PORT}, or any other if it is not free"
            )),
            page::port_option("page-port"),
            page::no_open(),
        ])
        .after_help(NOTES)
}

/// Serves the page and the phones of a class until the process is interrupted.
///
/// # Errors
/// The options are invalid, there is no such scene, or no port is free.
pub(crate) fn class(matches: &ArgMatches) -> anyhow::Result<ExitCode> {
    let scene: Option<String> = value(matches, "scene");
    let listen = Listen {
        ip: value(matches, "listen").unwrap_or(Listen::default().ip),
        port: value(matches, "port"),
    };
    let opens = !matches.get_flag("no-open");
    let fragment = fragment(scene.as_deref().unwrap_or(DEFAULT_SCENE))?;
    server::run(async move || {
        let class = Class::new(listen);
        class::admit_phones(&class)?;
        page::serve(
            &class,
            value(matches, "page-port"),
            (&format!("#{fragment}"), Router::new()),
            opens,
        )
        .await
    })
}

/// The end of the address that opens a scene: a built-in one, or that of a file.
fn fragment(scene: &str) -> anyhow::Result<String> {
    let source = match SceneSource::built_in(scene) {
        Some(source) => source,
        None => {
            let file = input::read_file(scene.as_ref());
            let hint = "`glassraft scene --list' lists the built-in scenes";
            SceneSource::Text(file.context(hint)?.1)
        }
    };
    if let Err(error) = Scene::parse(source.text()) {
        bail!("{scene}: {error}");
    }
    source
        .to_fragment()
        .with_context(|| format!("{scene} is too long for an address; open it in the page"))
}
