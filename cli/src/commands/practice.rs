//! `glassraft practice`: prints generated questions and their answers.

use std::process::ExitCode;

use anyhow::{bail, ensure};
use clap::{Arg, ArgMatches, Command};
use glassraft_base::Wording;
use glassraft_practice::{
    Field, Kind, LessonForm, MAX_VARIANTS, Question, QuestionId, Sheet, Variant,
};
use serde_json::{Value, json};

use crate::arguments::{
    number, one_of, option, repeatable, seed, subcommand, suggesting, value, values,
};
use crate::list_option::{self, Item};
use crate::output;
use crate::token::random_seed;

const DESCRIPTION: &str = "\
Prints a sheet of questions on Raft, in any number of variants and with an answer key. The questions are about \
Raft as the paper describes it, and the answers are those of the simulated nodes. The same seed gives the same \
questions in every release.

The key names each question by an id. Given such ids, the command prints those questions instead of a sheet.";

/// The options that describe a sheet.
const SHEET_OPTIONS: [&str; 4] = ["seed", "kinds", "questions", "variants"];

/// A form feed, at which a printer begins a new page.
const NEW_PAGE: &str = "\u{c}\n";

#[derive(Clone, Copy, Debug)]
enum Format {
    Text,
    Json,
}

/// What is printed of each question.
#[derive(Clone, Copy, Debug)]
struct Shown {
    question: bool,
    key: bool,
}

impl Shown {
    const fn new(question: bool, key: bool) -> Self {
        Self { question, key }
    }
}

pub(crate) fn command() -> Command {
    let keys = vec![
        ("with", Shown::new(true, true)),
        ("without", Shown::new(true, false)),
        ("only", Shown::new(false, true)),
    ];
    let formats = vec![("text", Format::Text), ("json", Format::Json)];
    let forms = vec![("watch", LessonForm::Watch), ("ask", LessonForm::AskFirst)];
    let summary = "Print generated questions on Raft, with an answer key";
    subcommand("practice", summary, DESCRIPTION)
        .override_usage("glassraft practice [OPTIONS] [ID…]")
        .args([
            repeatable(Arg::new("id").value_name("ID")).help("The id of a question, such as vote1-48213."),
            option("seed", "N").value_parser(seed).help("Generate the sheet from this seed. By default, a random one is drawn and reported on standard error."),
            repeatable(option("kinds", "KINDS"))
                .value_parser(suggesting(kind_names(), kinds))
                .help("Let these kinds of questions take turns; separate them with commas. The default is all but membership, snapshot and timing."),
            option("questions", "N")
                .value_parser(number::<usize>)
                .help("Put this many questions on the sheet. The default is 6."),
            option("variants", "N")
                .value_parser(variants)
                .help("Print this many variants, each on a new page. The default is 1."),
            option("key", "WHEN")
                .value_parser(one_of(keys))
                .help("Print the questions with or without the answer key, or only the key. The default is with."),
            option("format", "FORMAT")
                .value_parser(one_of(formats))
                .help("Print in this format. The default is text."),
            option("lesson", "FORM").value_parser(one_of(forms)).help(
                "Print one question as a lesson, in which simulated nodes show the answer. With `ask', a class votes first.",
            ),
            list_option::option("the kinds of questions"),
        ])
}

fn kind_names() -> Vec<&'static str> {
    Kind::ALL.iter().map(|kind| kind.key()).collect()
}

fn kinds(text: &str) -> Result<Vec<Kind>, String> {
    let unknown = |name| format!("`{name}' is not one of {}", kind_names().join(", "));
    let names = text.split(',').map(str::trim);
    names
        .map(|name| Kind::from_key(name).ok_or_else(|| unknown(name)))
        .collect()
}

fn variants(text: &str) -> Result<u32, String> {
    let count = Some(number(text)?).filter(|it| (1..=MAX_VARIANTS).contains(it));
    count.ok_or_else(|| format!("`{text}' is not between 1 and {MAX_VARIANTS}"))
}

/// Prints a sheet, or the questions with the given ids.
///
/// # Errors
/// An id cannot be read, the sheet is too long, or the options contradict each other.
pub(crate) fn practice(matches: &ArgMatches) -> anyhow::Result<ExitCode> {
    if matches.get_flag("list") {
        let items = Kind::ALL.iter().map(|kind| Item {
            name: kind.key().to_owned(),
            kind: "question",
            title: kind.name().to_string(),
        });
        return list_option::print(&Vec::from_iter(items), matches);
    }
    let words = values::<String>(matches, "id");
    let ids = words.iter().map(|word| word.parse::<QuestionId>());
    let questions: Vec<Question> = ids
        .map(|id| id.map(Question::of))
        .collect::<Result<_, _>>()?;
    let given = |names: &[&'static str]| names.iter().copied().find(|it| matches.contains_id(it));
    if !questions.is_empty()
        && let Some(name) = given(&SHEET_OPTIONS)
    {
        bail!("--{name} describes a sheet, so it cannot be used with the id of a question");
    }
    if let Some(form) = value(matches, "lesson") {
        return match (&questions[..], given(&["key", "format"])) {
            ([question], None) => output::print(&question.lesson(form, Wording::to_string)),
            ([_], Some(name)) => bail!("--{name} cannot be used with --lesson"),
            _ => bail!("--lesson needs the id of one question, such as `vote1-48213'"),
        };
    }
    let shown = value(matches, "key").unwrap_or(Shown::new(true, true));
    let format = value(matches, "format").unwrap_or(Format::Text);
    output::print(&match format {
        _ if questions.is_empty() => sheet(matches, shown, format)?,
        Format::Text => questions_text(&questions, shown),
        Format::Json => format!(
            "{}\n",
            json!({"questions": questions_json(&questions, shown)})
        ),
    })
}

fn sheet(matches: &ArgMatches, shown: Shown, format: Format) -> anyhow::Result<String> {
    let given: Option<u64> = value(matches, "seed");
    ensure!(
        given.is_some() || shown.question,
        "--key only needs the --seed of its sheet, which was reported when the sheet was printed"
    );
    let seed = given.map_or_else(random_seed, Ok)?;
    let sheet = Sheet::new(
        seed,
        &values::<Vec<Kind>>(matches, "kinds").concat(),
        value(matches, "questions").unwrap_or(6),
    )?;
    if given.is_none() {
        eprintln!(
            "glassraft: The seed of this sheet is {seed}. Keep it secret. To print the key, repeat the command with \
             `--seed {seed} --key only'."
        );
    }
    let numbers = 1..=value(matches, "variants").unwrap_or(1);
    let all = numbers.map(|number| sheet.variant(number));
    Ok(match format {
        Format::Text => sheet_text(all, shown),
        Format::Json => {
            let each = all.map(|it| {
                json!({"variant": it.number(), "questions": questions_json(it.questions(), shown)})
            });
            format!("{}\n", json!({"variants": each.collect::<Value>()}))
        }
    })
}

/// The text of a sheet. All answer keys follow the last variant, so that a teacher can take them off the pile.
fn sheet_text(variants: impl Iterator<Item = Variant>, shown: Shown) -> String {
    let mut pages = Vec::new();
    let mut keys = Vec::new();
    for variant in variants {
        pages.extend(shown.question.then(|| variant.text(Wording::to_string)));
        keys.extend(shown.key.then(|| variant.key_text(Wording::to_string)));
    }
    pages.append(&mut keys);
    pages.join(NEW_PAGE)
}

fn questions_text(questions: &[Question], shown: Shown) -> String {
    let mut texts = Vec::new();
    for question in questions {
        texts.extend(shown.question.then(|| question.text(Wording::to_string)));
        texts.extend(shown.key.then(|| question.key_text(Wording::to_string)));
    }
    texts.join("\n")
}

fn questions_json(questions: &[Question], shown: Shown) -> Value {
    let each = questions.iter().map(|question| {
        let poll = question.poll();
        let mut object = json!({"kind": question.kind().key()});
        if shown.question {
            let nodes = question.rows().iter().map(|row| {
                let node = row.node().number();
                let state = fields_json(row.facts());
                let mut fields = json!({"node": node, "log": row.log(), "leads": row.is_leader(), "state": state});
                if row.compacted() > 0 { fields["snapshot"] = row.compacted().into(); }
                fields
            });
            let message = question.message().map(
                |it| json!({"title": it.title().to_string(), "fields": fields_json(it.fields())}),
            );
            let labels = question.parts().iter().map(|it| it.label().to_string());
            let options: Value = poll.options().iter().map(Wording::to_string).collect();
            object["prompt"] = question.prompt().to_string().into();
            object["nodes"] = nodes.collect();
            object["message"] = message.into();
            object["parts"] = labels.collect();
            object["poll"] = json!({"question": poll.question().to_string(), "options": options});
        }
        if shown.key {
            let reasons = question.reasons().iter();
            object["id"] = question.id().to_string().into();
            object["topic"] = question.topic().key().into();
            object["answer"] = question.right().to_string().into();
            object["right_option"] = poll.right().into();
            object["reasons"] = reasons
                .map(|it| json!({"rule": it.rule().to_string(), "check": it.check()}))
                .collect();
        }
        object
    });
    each.collect()
}

fn fields_json(fields: &[Field]) -> Value {
    let pairs = fields.iter().map(|it| (it.name(), it.value().to_string()));
    pairs.collect()
}
