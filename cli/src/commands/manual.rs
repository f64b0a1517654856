//! `glassraft manual`: opens or prints a page of the manual.

use std::process::ExitCode;

use anyhow::{Context as _, bail};
use axum::Router;
use clap::{Arg, ArgMatches, Command};
use glassraft_manual::{address, headings};

use crate::arguments::{repeatable, subcommand, switch, value, values};
use crate::built_in::similar;
use crate::commands::app;
use crate::embedded::Embedded;
use crate::help::{manual_page, page_name};
use crate::list_option::{self, Item};
use crate::voting::{Class, Listen};
use crate::{output, server};

const DESCRIPTION: &str = "\
Serves the manual on this machine, together with the app, and opens a page in your browser. The manual is part of this \
program, so it needs no network.";

/// The pages that are merged into others, and the alias of `lesson`, each with its page and section.
const OTHER_NAMES: [(&str, &str, &str); 10] = [
    ("consul", "other-systems", "consul"),
    ("embedding", "publishing", "embedding"),
    ("internal-limits", "limits", ""),
    ("kubernetes", "live", "kubernetes"),
    ("languages", "page", "languages"),
    ("paper", "paper-raft", "differences-from-etcd"),
    ("redis", "other-systems", "redis-and-sentinel"),
    ("scene", "scenes", ""),
    ("simulation", "etcd", "what-is-real-and-what-is-simulated"),
    ("zookeeper", "other-systems", "zookeeper"),
];

pub(crate) fn command() -> Command {
    let topic = repeatable(Arg::new("page").value_name("PAGE"));
    subcommand("manual", "Open or print a page of the manual", DESCRIPTION)
        .override_usage("glassraft manual [OPTIONS] [PAGE]")
        .args([
            topic.help(
                "Show this page, or the one on this subcommand. PAGE#SECTION names a section.",
            ),
            switch("print").help("Print the page or the section as Markdown instead."),
        ])
        .args(list_option::options("the pages"))
        .args(app::options())
}

/// Prints a page, or serves the manual until the process is interrupted.
///
/// # Errors
/// There is no such page or section, or the port is not free.
pub(crate) fn manual(matches: &ArgMatches) -> anyhow::Result<ExitCode> {
    if list_option::is_wanted(matches)? {
        let items = Embedded::get().manual.iter().map(|(file, title, _)| Item {
            name: page_name(file).to_owned(),
            kind: "page",
            title: (*title).to_owned(),
        });
        return list_option::print(&Vec::from_iter(items), matches);
    }
    let typed = values::<String>(matches, "page").join(" ");
    if matches.get_flag("print") {
        return output::print(&without_marks(find(&typed)?.1));
    }
    serve(&typed, value(matches, "port"), !matches.get_flag("no-open"))
}

/// The part of a search result's address that names a page of the manual, if it is one.
pub(crate) fn page_in(address: &str) -> Option<&str> {
    let path = address
        .split('#')
        .next()
        .filter(|it| it.ends_with(".html"))?;
    // A link to a run has parameters, whatever its host calls the folder.
    path.rfind("manual/")
        .map(|at| &address[at..])
        .filter(|page| !page.contains('='))
}

/// Serves the app and opens a page of its manual, until the process is interrupted.
pub(crate) fn serve(typed: &str, port: Option<u16>, opens: bool) -> anyhow::Result<ExitCode> {
    let (path, _) = find(typed)?;
    let class = Class::new(Listen::default());
    server::run(async || app::serve(&class, port, (&path, Router::new()), opens).await)
}

/// The address and the Markdown of a page or a section.
fn find(typed: &str) -> anyhow::Result<(String, &'static str)> {
    let (path, anchor) = typed.split_once('#').unwrap_or((typed, ""));
    let (name, pages) = (page_name(path), Embedded::get().manual);
    let named = pages.iter().find(|(file, title, _)| {
        name.eq_ignore_ascii_case(page_name(file)) || name.eq_ignore_ascii_case(title)
    });
    let Some((file, _, text)) = named else {
        if let Some(known) = manual_page(typed) {
            return find(known);
        }
        if let Some((_, target, start)) = OTHER_NAMES.iter().find(|(other, ..)| *other == name) {
            return match find(&format!("{target}#{anchor}")) {
                Ok(found) if !anchor.is_empty() => Ok(found),
                _ => find(&format!("{target}#{start}")),
            };
        }
        match similar(
            name,
            &Vec::from_iter(pages.iter().map(|(file, ..)| page_name(file))),
        ) {
            Some(known) => bail!("the manual has no page `{name}'; did you mean `{known}'?"),
            None => bail!(
                "the manual has no page `{name}'; `glassraft manual --list' lists the pages, and `glassraft search' searches them"
            ),
        }
    };
    let whole = format!("manual/{}", address(file));
    if anchor.is_empty() {
        return Ok((whole, text));
    }
    let part = section(text, anchor).with_context(|| {
        let known = Vec::from_iter(headings(text).into_iter().map(|it| it.anchor)).join(", ");
        format!("the page `{name}' has no section `{anchor}'; its sections are {known}")
    })?;
    Ok((format!("{whole}#{anchor}"), part))
}

/// The section that has or contains an anchor, with its subsections.
fn section<'a>(text: &'a str, anchor: &str) -> Option<&'a str> {
    let all = headings(text);
    let place = all.iter().position(|it| it.anchor == anchor).or_else(|| {
        let at = text.find(&format!("<a id=\"{anchor}\">"))?;
        all.iter().rposition(|it| it.range.start <= at)
    })?;
    let next = all[place + 1..]
        .iter()
        .find(|it| it.level <= all[place].level);
    Some(&text[all[place].range.start..next.map_or(text.len(), |it| it.range.start)])
}

/// Markdown without the comments and anchors, which a browser does not show either.
fn without_marks(markdown: &str) -> String {
    let mut text = String::new();
    for line in markdown.lines() {
        let is_comment = line.trim_start().starts_with("<!--") && line.ends_with("-->");
        if is_comment || line.is_empty() && text.ends_with("\n\n") {
            continue;
        }
        let mut rest = line;
        while let Some((before, mark)) = rest.split_once("<a id=\"")
            && let Some((_, after)) = mark.split_once("\"></a>")
        {
            text += before;
            rest = after;
        }
        text.extend([rest, "\n"]);
    }
    text
}
