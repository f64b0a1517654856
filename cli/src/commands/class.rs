//! `glassraft class`: a lecture with the app on the projector, and a class that votes with its phones.

use std::net::IpAddr;
use std::process::ExitCode;

use anyhow::{Context as _, bail};
use axum::Router;
use clap::{Arg, ArgMatches, Command, ValueHint};
use glassraft_lessons::lecture::{LectureSource, is_lecture};
use glassraft_lessons::lesson::{Lesson, LessonSource};

use crate::arguments::{number, option, parsed, subcommand, value};
use crate::built_in::Names;
use crate::commands::app;
use crate::voting::{self, Class, Listen, PHONES_PORT};
use crate::{input, lecture_file, list_option, server};

/// The lesson that is played by default.
const DEFAULT_LESSON: &str = "minority-cannot-write";

const DESCRIPTION: &str = "\
Opens a lesson or a lecture in the app, together with a QR code that students scan with their phones. At each question, the class \
votes before the run reveals the answer. The phones must be on the same network as this machine. Press Ctrl-C to end \
the class.";

const NOTES: &str = "\
Anyone on the network can open the voting page, but they cannot control the lesson. The app that you show on the \
projector is reachable only from this machine, on the port that --app-port sets.";

pub(crate) fn command() -> Command {
    let summary = "Present a lesson or lecture while the class votes by phone";
    subcommand("class", summary, DESCRIPTION)
        .args([
            Arg::new("lesson")
                .value_name("LESSON")
                .value_hint(ValueHint::AnyPath)
                .help(format!(
                    "Present this built-in lesson or lecture, or this Markdown file. The default is {DEFAULT_LESSON}."
                )),
            option("listen", "ADDRESS")
                .value_parser(parsed::<IpAddr>)
                .help(
                    "Listen for phones on this IP address. The default is this machine's address on the local \
                     network.",
                ),
            option("port", "P")
                .visible_alias("phone-port")
                .value_parser(number::<u16>)
                .help(format!(
                    "Listen for phones on this port. The default is {PHONES_PORT}, or any free port if that one is \
                     taken."
                )),
            app::port_option("app-port"),
            app::no_open(),
        ])
        .args(list_option::options("the built-in lessons and lectures"))
        .after_help(NOTES)
}

/// Serves the app and the phones of a class until the process is interrupted.
///
/// # Errors
/// The options are invalid, there is no such lesson, or no port is free.
pub(crate) fn class(matches: &ArgMatches) -> anyhow::Result<ExitCode> {
    if list_option::is_wanted(matches)? {
        return list_option::print(&Names::PRESENTED.items()?, matches);
    }
    let lesson: Option<String> = value(matches, "lesson");
    let listen = Listen {
        ip: value(matches, "listen").unwrap_or(Listen::default().ip),
        port: value(matches, "port"),
    };
    let opens = !matches.get_flag("no-open");
    let fragment = fragment(lesson.as_deref().unwrap_or(DEFAULT_LESSON))?;
    server::run(async move || {
        let class = Class::new(listen);
        voting::admit_phones(&class)?;
        app::serve(
            &class,
            value(matches, "app-port"),
            (&format!("#{fragment}"), Router::new()),
            opens,
        )
        .await
    })
}

/// The end of the address that opens a lesson or a lecture: a built-in one, or that of a file.
fn fragment(lesson: &str) -> anyhow::Result<String> {
    let too_long = || {
        format!("{lesson} is too long to fit in a URL; open the file from within the app instead")
    };
    if let Some(lecture) = LectureSource::built_in(lesson) {
        return lecture.to_fragment().with_context(too_long);
    }
    let source = match LessonSource::built_in(lesson) {
        Some(source) => source,
        None => {
            let file = input::read_file(lesson.as_ref());
            LessonSource::Text(
                file.map_err(|error| Names::PRESENTED.explain(lesson.as_ref(), error))?
                    .1,
            )
        }
    };
    if is_lecture(source.text()) {
        let (_, whole) = lecture_file::checked(lesson.as_ref(), source.text())?;
        return LectureSource::Text(whole)
            .to_fragment()
            .with_context(too_long);
    }
    if let Err(error) = Lesson::parse(source.text()) {
        bail!("{lesson}: {error}");
    }
    source.to_fragment().with_context(too_long)
}
