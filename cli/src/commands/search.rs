//! `glassraft search`: the app's search, in a terminal.

use std::io::{IsTerminal as _, stdout};
use std::process::ExitCode;

use anyhow::{Context as _, anyhow, ensure};
use clap::{Arg, ArgMatches, Command};
use glassraft_search::{Hit, Index};
use serde_json::json;

use crate::arguments::{
    BaseUrl, format_option, is_strict, option, repeatable, subcommand, value, values, wants_json,
};
use crate::embedded::Embedded;
use crate::output::{self, wrapped};
use crate::status::Status;

const DESCRIPTION: &str = "\
Finds the lessons, tasks, experiments, rule changes, terms, sections of the manual, and actions and marks of the app that answer a \
question. The results are those of the search in the app, and each has an address there, which you can pass in quotes to \
`glassraft open'.";

const PARTIAL: &str =
    "The closest result fits only some of your words, so it may not answer you.\n";

const ENGLISH: &str = "en";

pub(crate) fn command() -> Command {
    subcommand(
        "search",
        "Find the lesson or page that answers a question",
        DESCRIPTION,
    )
    .override_usage("glassraft search [OPTIONS] WORDS…")
    .args([
        repeatable(Arg::new("words").value_name("WORDS"))
            .help("A question, a few words or an error message."),
        option("lang", "TAG")
            .help("Search this language, such as de or pt-BR, as well as English."),
        format_option("the results"),
        BaseUrl::option(),
    ])
    .after_help("With --strict, the exit status is 1 if nothing was found.")
}

/// Prints the results, best first.
///
/// # Errors
/// The words are missing, or the app lacks the language.
pub(crate) fn search(matches: &ArgMatches) -> anyhow::Result<ExitCode> {
    let words = values::<String>(matches, "words");
    let query = Vec::from_iter(words.iter().map(|word| word.trim_start())).join(" ");
    ensure!(
        !query.trim().is_empty(),
        "WORDS is missing; ask a question such as `what is split brain'"
    );
    let (language, own) = corpus(
        value::<String>(matches, "lang")
            .as_deref()
            .unwrap_or(ENGLISH),
    )?;
    let index = Index::from_json(corpus(ENGLISH)?.1, (language != ENGLISH).then_some(own))
        .map_err(|reason| anyhow!(reason))?;
    let mut results = index.search(&query);
    let base = BaseUrl::read(matches);
    for hit in &mut results {
        hit.address = base.join(&hit.address);
    }
    output::write(&if wants_json(matches) {
        format!(
            "{:#}\n",
            json!({ "query": query, "language": language, "results": results })
        )
    } else if results.is_empty() {
        "Nothing in Glassraft fits these words. Try others, or add --lang if they are not English.\n".to_owned()
    } else {
        let caveat = results[0].is_partial.then(|| PARTIAL.to_owned());
        Vec::from_iter(caveat.into_iter().chain(results.iter().map(described))).join("\n")
    })?;
    if let Some(first) = results.first()
        && !wants_json(matches)
        && stdout().is_terminal()
    {
        output::write(&format!(
            "\nTo see the first result, run: glassraft open '{}'\n",
            first.address
        ))?;
    }
    Ok(Status::Failed
        .when(results.is_empty() && is_strict(matches))
        .into())
}

/// The tag and the texts of a language. `pt` and `de_AT` name the variant that the app has.
fn corpus(wanted: &str) -> anyhow::Result<(&'static str, &'static str)> {
    let all = Embedded::get().corpora;
    let code = |tag: &str| tag.split(['-', '_']).next().map(str::to_lowercase);
    let exact = all.iter().find(|(tag, _)| tag.eq_ignore_ascii_case(wanted));
    let found = exact.or_else(|| all.iter().find(|(tag, _)| code(tag) == code(wanted)));
    found.copied().with_context(|| {
        let tags = Vec::from_iter(all.iter().map(|(tag, _)| *tag)).join(", ");
        format!("there is no language `{wanted}'; --lang takes one of {tags}")
    })
}

fn described(hit: &Hit) -> String {
    let Hit {
        kind,
        title,
        place,
        line,
        address,
        ..
    } = hit;
    let colon = if place.is_empty() { "" } else { ": " };
    format!(
        "{title} ({}{colon}{place})\n{}  {address}\n",
        kind.name(),
        wrapped("  ", line)
    )
}
