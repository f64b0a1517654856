//! What the app offers besides lessons and tasks: experiments, "What happens if …", rule changes, actions and marks.

use anyhow::Result;
use glassraft_languages::{ENGLISH, Language};
use glassraft_search::{Entry, Kind};

use crate::blocks::plain;
use crate::sources;

/// The name of each experiment in addresses, and in `experiment.ftl`.
const EXPERIMENTS: [(&str, &str); 3] = [
    ("failover", "failover"),
    ("write-cost", "cost"),
    ("data-centres", "centres"),
];

/// The questions in `what_happens_if.ftl` that only end a fault, or reword another one for Redis.
const DEPENDENT_QUESTIONS: [&str; 7] = [
    "restart",
    "resume",
    "heal",
    "usual-timing",
    "primary-after-ok",
    "primary-mid-write",
    "slow-primary",
];

pub(crate) fn entries(language: &Language) -> Result<Vec<Entry>> {
    Ok([
        experiments(language),
        what_ifs(language)?,
        changes(language)?,
        described(Kind::Action, "search_actions", language),
        described(Kind::Mark, "legend", language),
    ]
    .concat())
}

fn entry(kind: Kind, name: &str, title: &str, line: &str) -> Entry {
    Entry {
        kind,
        title: plain(title),
        line: plain(line),
        address: format!("#{}={name}", kind.name()),
        names: vec![plain(title)],
        paragraphs: vec![plain(line)],
        ..Entry::default()
    }
}

fn experiments(language: &Language) -> Vec<Entry> {
    let texts = language.plain_messages("experiment");
    let read = |(name, id): (&str, &str)| {
        let mut found = entry(
            Kind::Experiment,
            name,
            texts.get(id)?,
            texts.get(&format!("about-{id}"))?,
        );
        found.names.push(format!("{} {name}", texts.get("title")?));
        Some(found)
    };
    EXPERIMENTS.into_iter().filter_map(read).collect()
}

fn what_ifs(language: &Language) -> Result<Vec<Entry>> {
    let texts = language.plain_messages("what_happens_if");
    let search = language.plain_messages("search_actions");
    let read = |message: &str| {
        let (name, _) = message.strip_suffix('?')?.split_once(" = ")?;
        if DEPENDENT_QUESTIONS.contains(&name) {
            return None;
        }
        let ending = texts.get(name)?;
        // In Chinese and Japanese, the question does not continue the heading.
        let start = texts
            .get("title")?
            .strip_suffix('…')
            .unwrap_or_default()
            .trim_end();
        Some(Entry {
            paragraphs: vec![ending.clone()],
            ..entry(
                Kind::WhatIf,
                name,
                format!("{start} {ending}").trim(),
                search.get("what-if-about")?,
            )
        })
    };
    Ok(sources::read("web/texts/en/what_happens_if.ftl")?
        .lines()
        .filter_map(read)
        .collect())
}

/// Extracts the texts from the core's declarations, each of which has three strings: name, label and description.
fn changes(language: &Language) -> Result<Vec<Entry>> {
    let source = sources::read("core/world/src/orders/rule_changes.rs")?;
    let translated = |english: &str| match language.tag.as_str() {
        ENGLISH => Some(english.to_owned()),
        _ => language.po_files.get("core")?.get(english).cloned(),
    };
    let read = |pieces: &[&str]| match pieces {
        [name, between, label, _, description] if between.ends_with(": wording!(") => {
            let mut found = entry(
                Kind::Change,
                name,
                &translated(label)?,
                &translated(description)?,
            );
            found.names.push((*name).to_owned());
            Some(found)
        }
        _ => None,
    };
    Ok(Vec::from_iter(source.split('"'))
        .windows(5)
        .filter_map(read)
        .collect())
}

/// Each `ID` of a file that has an `ID-about`. `ID-words` lists further names, and `ID-forms` the words that it explains.
fn described(kind: Kind, file: &str, language: &Language) -> Vec<Entry> {
    let texts = language.plain_messages(file);
    let read = |(id, title): (&String, &String)| {
        let part = |name| texts.get(&format!("{id}-{name}"));
        let mut found = entry(kind, id, title, part("about")?);
        if let Some(words) = part("words") {
            let names = words.split([',', '、', '，']);
            found.names.extend(names.map(|name| name.trim().to_owned()));
        }
        // The inflections are indexed as a paragraph, because as names each would count as a separate mention of the same word.
        found.paragraphs.extend(part("forms").cloned());
        Some(found)
    };
    texts.iter().filter_map(read).collect()
}
