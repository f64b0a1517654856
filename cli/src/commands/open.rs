//! `glassraft open`: serves the app with a saved run, a lesson, a task or a backup.

use std::ffi::{OsStr, OsString};
use std::path::Path;
use std::process::ExitCode;

use anyhow::{Context as _, anyhow, ensure};
use axum::Router;
use axum::routing::get;
use bytes::Bytes;
use clap::{ArgMatches, Command};
use glassraft_assignments::{Assignment, Work, is_assignment};
use glassraft_base::BrokenRule;
use glassraft_base::stdio::decode_text;
use glassraft_diagnosis::is_trace;
use glassraft_lessons::lecture::{LectureSource, is_lecture};
use glassraft_lessons::lesson::LessonSource;
use glassraft_lessons::task::TaskSource;
use glassraft_run::Recording;
use glassraft_share::link;
use glassraft_world::orders::RuleChange;

use crate::arguments::{path_operand, subcommand, switch, value};
use crate::backup::Content;
use crate::built_in::{self, Names};
use crate::commands::{app, live, manual};
use crate::token::random_token;
use crate::voting::{Class, Listen};
use crate::{backup, input, lecture_file, list_option, server};

/// The longest link that the browser is started with. Windows has no room for a longer command.
const MAX_LINK_CHARS: usize = 32_000;

/// The names with which the addresses of the app's other places begin. The app itself reports a mistake in the rest.
const PLACES: [&str; 11] = [
    "action",
    "exam",
    "experiment",
    "explore",
    "learn",
    "practice",
    "search",
    "teach",
    "timing",
    "trace",
    "what-if",
];

/// How the app gets what it opens.
enum Delivery {
    /// As the fragment of the app's address.
    Fragment(String),
    /// As a text that the app loads, and opens like a dropped file.
    File(String),
    /// As a stream of pieces, like the run of a live cluster.
    Pieces(Box<Recording>),
}

const DESCRIPTION: &str = "\
Serves the app on this machine and opens a scenario, session, lesson, lecture or task in your browser. You can give a \
file, a link or a built-in name.

If the file is a backup made with `etcdctl snapshot save', this subcommand also prints which keys take up the most \
space. The app then lists the keys and can start a simulated cluster that contains them. A backup can also be a \
gzip, ZIP or tar file, or an etcd data directory.";

const NOTES: &str = "\
A run that is too large to fit in a URL is sent to the app in pieces, and the app shows its end first. To continue a \
saved etcd run in real time, use `glassraft live FILE'.";

pub(crate) fn command() -> Command {
    subcommand("open", "Open a saved run, lesson, task or etcd backup in the app", DESCRIPTION)
        .override_usage("glassraft open [OPTIONS] FILE|LINK|NAME")
        .args([
            path_operand("source", "FILE|LINK|NAME")
                .help("Open this file or link, or this built-in lesson, lecture or task. \
                       A link can be a full URL or just the part after `#'."),
            switch("keys-only")
                .help("Send only the keys of a backup to the app, because the values may contain secrets, as they do \
                       in Kubernetes."),
        ])
        .args(list_option::options("the built-in lessons, lectures and tasks"))
        .args(app::options())
        .after_help(NOTES)
}

/// Serves the app until the process is interrupted.
///
/// # Errors
/// The options or the file are invalid, or the port is not free.
pub(crate) fn open(matches: &ArgMatches) -> anyhow::Result<ExitCode> {
    if list_option::is_wanted(matches)? {
        return list_option::print(&Names::OPENED.items()?, matches);
    }
    let port = value(matches, "port");
    let opens = !matches.get_flag("no-open");
    let keys_only = matches.get_flag("keys-only");
    let source: OsString = value(matches, "source")
        .context("FILE is missing; name the file or link that you want to open")?;
    if let Some(address) = source.to_str().and_then(manual::page_in)
        && built_in::is_no_file(&source)
    {
        return manual::serve(address, port, opens);
    }
    let delivery = read(&source, keys_only)?;
    let (fragment, routes) = match delivery {
        Delivery::Pieces(recording) => {
            return server::run(async || live::show(&recording, port, opens).await);
        }
        Delivery::Fragment(fragment) => (fragment, Router::new()),
        Delivery::File(text) => file_route(text.into())?,
    };
    serve((&fragment, routes), port, opens)
}

/// The fragment that makes the app load a file, and the route that serves it.
pub(crate) fn file_route(content: Bytes) -> anyhow::Result<(String, Router)> {
    // Other websites cannot guess the address. The command line of the browser contains it.
    let token = random_token()?;
    let file = get(async move || ([("cache-control", "no-store")], content));
    let routes = Router::new().route(&format!("/file/{token}"), file);
    Ok((format!("file={token}"), routes))
}

/// Serves the app with further routes, until the process is interrupted.
pub(crate) fn serve(
    (fragment, routes): (&str, Router),
    port: Option<u16>,
    opens: bool,
) -> anyhow::Result<ExitCode> {
    let class = Class::new(Listen::default());
    server::run(async || app::serve(&class, port, (&format!("#{fragment}"), routes), opens).await)
}

fn read(source: &OsStr, keys_only: bool) -> anyhow::Result<Delivery> {
    let (name, text) = if input::is_link(source) {
        input::read_file_or_link(source)?
    } else if let Some(fragment) = built_in::fragment(source) {
        (source.display().to_string(), fragment)
    } else {
        match backup::content_of(source.as_ref())
            .map_err(|error| Names::OPENED.explain(source, error))?
        {
            Content::Backup(found) => {
                let described = backup::describe(source.as_ref(), found, keys_only)?;
                return Ok(Delivery::File(described.to_json()));
            }
            Content::Other(file) => {
                let name = file.name.clone();
                let text =
                    decode_text(&file.bytes(input::MAX_RUN_BYTES as u64)?).with_context(|| {
                        format!("{name} is neither an intact etcd snapshot nor a text")
                    })?;
                (name, text)
            }
        }
    };
    ensure!(
        !keys_only,
        "--keys-only applies only to etcd backups, and {} is not one",
        source.display()
    );
    delivery_of(source, name, text)
}

fn delivery_of(source: &OsStr, name: String, text: String) -> anyhow::Result<Delivery> {
    let is_markdown = Path::new(source)
        .extension()
        .is_some_and(|extension| extension == "md");
    let is_address = text.trim().lines().count() == 1 && !text.contains('{');
    if is_trace(text.as_bytes()) {
        return Ok(Delivery::File(text));
    }
    if is_assignment(&text) {
        Assignment::parse(&text).context(name)?;
        return Ok(Delivery::File(text));
    }
    if is_lecture(&text) {
        let (_, whole) = lecture_file::checked(source.as_ref(), &text)?;
        return Ok(Delivery::File(whole));
    }
    if is_markdown && !is_address {
        return Ok(Delivery::File(text));
    }
    let whole = if is_address {
        link::fragment_of(text.trim())
    } else {
        String::new()
    };
    let named = link::without_view(&whole);
    if let Some(lesson) = check_lesson(named) {
        lesson.map_err(|error| anyhow!("{name}: {error}"))?;
        return Ok(if whole.len() <= MAX_LINK_CHARS {
            Delivery::Fragment(whole)
        } else {
            Delivery::File(text)
        });
    }
    let session = input::read_session(&text).with_context(|| name.clone())?;
    if session.branches.branches.len() > 1 {
        if glassraft_share::read_session(&text).is_ok() {
            return Ok(Delivery::File(text));
        }
        eprintln!(
            "glassraft: {name} is too large to open with all its branches, so only the selected branch will be opened"
        );
    }
    let recording = input::recording_of(&session).context(name)?;
    Ok(match link::encode(&recording) {
        Ok(run) if run.len() <= MAX_LINK_CHARS => {
            let moment = session.shown.map(|shown| link::with_moment(&run, shown));
            Delivery::Fragment(moment.unwrap_or(run) + &whole[named.len()..])
        }
        _ => Delivery::Pieces(Box::new(recording)),
    })
}

/// Whether the lesson, task, lecture, rule change, assignment or place of a fragment exists; `None` if it names none.
fn check_lesson(fragment: &str) -> Option<Result<(), String>> {
    let lesson = LessonSource::from_fragment(link::split_moment(fragment).0);
    let task = || Some(TaskSource::from_fragment(fragment)?.map(drop));
    let lecture = || Some(LectureSource::from_fragment(fragment)?.map(drop));
    lesson
        .map(|found| found.map(drop))
        .or_else(task)
        .or_else(lecture)
        .or_else(|| fragment.strip_prefix("change=").map(check_change))
        .or_else(|| Some(Assignment::from_fragment(fragment)?.map(drop)))
        .or_else(|| Some(Work::from_fragment(fragment)?.map(drop)))
        .or_else(|| {
            PLACES
                .contains(&fragment.split(['=', '&']).next()?)
                .then_some(Ok(()))
        })
}

fn check_change(name: &str) -> Result<(), String> {
    let exists = RuleChange::from_name(name).is_some() || BrokenRule::from_name(name).is_some();
    if exists {
        Ok(())
    } else {
        Err(format!("there is no rule change `{name}'"))
    }
}
