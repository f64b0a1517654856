//! Prepares the words for clap: requests for help or for a list take effect whatever follows them, and some operands look like options.

use std::ffi::OsString;

use clap::Command;
use glassraft_base::stdio::nearest;

/// The switches that only print something.
const PRINTING_SWITCHES: [&str; 4] = ["-h", "--help", "--version", "--list"];

/// The option, with its value, that only prints something.
const PRINTING_OPTION: &str = "--break=list";

/// The only option that may stand before a subcommand.
const GLOBAL_SWITCH: &str = "--strict";

/// The words of a command line that clap gets to see, without the name of the program.
///
/// A command line ends with its first request to print something, so `glassraft lesson --list --oops` lists the
/// lessons, and `glassraft help oops` prints the general help. clap would refuse both. Only the format of a list
/// may follow.
pub(crate) fn effective_words(program: &Command, mut words: Vec<OsString>) -> Vec<OsString> {
    put_subcommand_first(&mut words);
    let subcommand = |name: Option<&OsString>| program.find_subcommand(name?);
    if words.first().is_some_and(|first| first == "help") {
        words.retain(|word| word != GLOBAL_SWITCH);
        let topic = subcommand(words.get(1)).map(Command::get_name);
        let is_check = topic == Some("task") && words.get(2).is_some_and(|word| word == "check");
        return topic
            .into_iter()
            .chain(is_check.then_some("check"))
            .chain(["--help"])
            .map(Into::into)
            .collect();
    }
    let command = subcommand(words.first()).unwrap_or(program);
    if command.get_name() == "logs" {
        words.iter_mut().for_each(protect_empty_log);
    }
    if command.get_name() == "search" {
        protect_pasted_flags(command, &mut words[1..]);
    }
    let mut rest = words.iter().map(|word| word.to_string_lossy()).enumerate();
    while let Some((at, mut word)) = rest.next().filter(|(_, word)| word != "--") {
        if takes_next_word(command, &word)
            && let Some((_, value)) = rest.next()
        {
            word = format!("{word}={value}").into();
        }
        if word.starts_with("-h") {
            word = "-h".into();
        }
        let name = word.split('=').next();
        let switch = PRINTING_SWITCHES.into_iter().find(|it| Some(*it) == name);
        if let Some(request) = switch.or((word == PRINTING_OPTION).then_some(PRINTING_OPTION)) {
            let ignored = words.split_off(at);
            let has_format = command.get_arguments().any(|it| it.get_id() == "format");
            if request == "--list" && has_format && asks_for_json(&ignored) {
                words.push("--format=json".into());
            }
            words.push(request.into());
            break;
        }
    }
    words
}

/// Turns `--strict check` into `check --strict`. clap is told to refuse the app's options before a subcommand, and makes
/// no exception for a global one.
fn put_subcommand_first(words: &mut [OsString]) {
    if let Some(at) = words.iter().position(|word| word != GLOBAL_SWITCH)
        && !words[at].to_string_lossy().starts_with('-')
    {
        words.swap(0, at);
    }
}

fn asks_for_json(words: &[OsString]) -> bool {
    words.iter().any(|word| word == "--format=json")
        || words.windows(2).any(|pair| pair == ["--format", "json"])
}

/// Puts a space before a table that begins with an empty log, such as `- 1 1`, so that clap does not take it for an
/// option.
fn protect_empty_log(word: &mut OsString) {
    let rest = word.to_str().and_then(|text| text.strip_prefix('-'));
    if rest.is_some_and(|rest| rest.starts_with(|next: char| next != '-' && !next.is_alphabetic()))
    {
        *word = format!(" {}", word.display()).into();
    }
}

/// Keeps clap from parsing another program's flag in a question, or a quoted message such as `--- FAIL: …`, as an option. A word that
/// may be a mistyped option of our own remains an error.
fn protect_pasted_flags(command: &Command, words: &mut [OsString]) {
    let options = command.get_arguments().filter_map(clap::Arg::get_long);
    let own = Vec::from_iter(options.chain(["help"]));
    let is_question = words.len() > 1;
    for word in words.iter_mut().take_while(|word| *word != "--") {
        let text = word.to_string_lossy();
        let name = text
            .trim_start_matches('-')
            .split('=')
            .next()
            .unwrap_or_default();
        let is_own = name == "h" || nearest(name, own.iter().copied()).is_some();
        if text.starts_with('-') && !is_own && (is_question || name.contains([' ', '-'])) {
            *word = format!(" {text}").into();
        }
    }
}

/// Whether a word is an option that takes the next word as its value, whatever that looks like.
fn takes_next_word(command: &Command, word: &str) -> bool {
    let Some(name) = word.strip_prefix("--") else {
        return false;
    };
    command
        .get_arguments()
        .filter(|option| option.is_allow_hyphen_values_set())
        .flat_map(|option| option.get_long_and_visible_aliases().unwrap_or_default())
        .any(|known| known == name)
}
