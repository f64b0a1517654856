//! `glassraft manual`: opens or prints a page of the manual.

use std::process::ExitCode;

use anyhow::{Context as _, bail};
use axum::Router;
use clap::{Arg, ArgMatches, Command};
use glassraft_manual::{Place, address, headings, moved_pages, new_place};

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
        return output::print(&without_comments(find(&typed)?.1));
    }
    serve(&typed, value(matches, "port"), !matches.get_flag("no-open"))
}

/// The part of a search result's address that names a page of the manual, if it is one.
pub(crate) fn page_in(address: &str) -> Option<&str> {
    let path = address
        .split('#')
        .next()
        .filter(|it| it.ends_with(".html"))?;
    // A link to a run may also be hosted in a folder called `manual`, but unlike a page it has parameters.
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
    let name = page_name(path);
    let pages = Embedded::get().manual;
    let named = pages.iter().find(|(file, title, _)| {
        name.eq_ignore_ascii_case(page_name(file)) || name.eq_ignore_ascii_case(title)
    });
    let Some((file, _, text)) = named else {
        if let Some(known) = manual_page(typed) {
            return find(known);
        }
        if let Some(moved) = moved_pages().find(|it| page_name(it.old.file) == name) {
            return follow(new_place(moved.old.file, anchor).unwrap_or(moved.new));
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
    if let Some(place) = new_place(file, anchor) {
        return follow(place);
    }
    let part = section(text, anchor).with_context(|| {
        let known = Vec::from_iter(headings(text).into_iter().map(|it| it.anchor)).join(", ");
        format!("the page `{name}' has no section `{anchor}'; its sections are {known}")
    })?;
    Ok((format!("{whole}#{anchor}"), part))
}

/// What `find` gives for the place to which an old address leads.
fn follow(place: Place) -> anyhow::Result<(String, &'static str)> {
    if let Some(file) = place.beside_the_code() {
        bail!(
            "that text is no longer in the manual, but in the file {file} of Glassraft's sources"
        );
    }
    find(&format!("{}#{}", place.file, place.anchor))
}

/// The section that has an anchor, with its subsections.
fn section<'a>(text: &'a str, anchor: &str) -> Option<&'a str> {
    let all = headings(text);
    let place = all.iter().position(|it| it.anchor == anchor)?;
    let next = all[place + 1..]
        .iter()
        .find(|it| it.level <= all[place].level);
    Some(&text[all[place].range.start..next.map_or(text.len(), |it| it.range.start)])
}

/// Markdown without the comments, which a browser does not show either.
fn without_comments(markdown: &str) -> String {
    let mut text = String::new();
    let mut is_open = false;
    for line in markdown.lines() {
        let is_comment = is_open || line.trim_start().starts_with("<!--");
        is_open = is_comment && !line.contains("-->");
        if is_comment || line.is_empty() && text.ends_with("\n\n") {
            continue;
        }
        text.extend([line, "\n"]);
    }
    text
}
