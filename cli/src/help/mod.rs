//! Lays out the help: the groups of subcommands, their examples, their pages of the manual, and the summary for `-h`.

mod topics;

use clap::{Arg, Command};

use glassraft_hosting::local::PORT;
use topics::{GENERAL, GROUPS, Topic};

/// The help is wrapped at the width of the terminal, but at no more than this many columns.
const MAX_HELP_COLUMNS: usize = 110;

/// The most examples in a summary.
const MAX_SHORT_EXAMPLES: usize = 2;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Length {
    /// The short help of `-h`.
    Summary,
    Whole,
}

fn topic(name: &str) -> Option<&'static Topic> {
    let mut all = GROUPS.iter().flat_map(|(_, topics)| *topics);
    all.find(|topic| topic.name == name)
}

/// The file of the manual that explains a subcommand, perhaps with an anchor.
pub(crate) fn manual_page(subcommand: &str) -> Option<&'static str> {
    topic(subcommand).map(|topic| topic.page)
}

/// What `glassraft manual` calls a file or an address: `tasks` for `tasks/README.md` and `manual/tasks/index.html`.
pub(crate) fn page_name(path: &str) -> &str {
    let mut name = path;
    for folder in ["manual/", "docs/"] {
        name = name.rsplit_once(folder).map_or(name, |(_, rest)| rest);
    }
    for end in [".md", ".html", "README", "index", "/"] {
        name = name.strip_suffix(end).unwrap_or(name);
    }
    if name.is_empty() { "index" } else { name }
}

impl Topic {
    fn of(command: &Command) -> &'static Self {
        topic(command.get_name()).unwrap_or(&GENERAL)
    }

    fn examples(&self, most: usize) -> String {
        let shown = self.examples.iter().take(most);
        let lines = shown.map(|(purpose, line)| format!("  {purpose}:\n    {line}\n"));
        format!("Examples:\n{}", lines.collect::<String>())
    }

    fn further_reading(&self) -> String {
        let (file, anchor) = self
            .page
            .split_at(self.page.find('#').unwrap_or(self.page.len()));
        let name = page_name(file);
        let address = glassraft_manual::address(file);
        format!(
            "Manual:\n  glassraft manual {name}{anchor}\n  \
             http://127.0.0.1:{PORT}/manual/{address}{anchor} (while the app runs)\n"
        )
    }
}

/// Adds the examples and the page of the manual to a declaration, for its man page.
pub(crate) fn with_examples(command: Command) -> Command {
    let topic = Topic::of(&command);
    let notes = command.get_after_help().map(|text| format!("{text}\n\n"));
    let examples = topic.examples(usize::MAX);
    let reading = topic.further_reading();
    command.mut_args(with_aliases).after_help(format!(
        "{}{examples}\n{reading}",
        notes.unwrap_or_default()
    ))
}

/// Unlike the help, a man page does not list the aliases of an option by itself.
fn with_aliases(argument: Arg) -> Arg {
    let Some(aliases) = argument.get_visible_aliases().filter(|all| !all.is_empty()) else {
        return argument;
    };
    let help = format!(
        "{} [alias: --{}]",
        argument.get_help().unwrap_or_default(),
        aliases.join(", --")
    );
    argument.help(help)
}

/// The help of the program, which has these subcommands. clap cannot group them.
pub(crate) fn general(program: Command, subcommands: &[Command], length: Length) -> String {
    let mut groups = String::new();
    for (heading, topics) in GROUPS {
        let names = topics.iter().map(|topic| topic.name);
        if length == Length::Summary {
            groups += &format!("{heading}:\n  {}\n", Vec::from_iter(names).join(", "));
            continue;
        }
        groups += &format!("{heading}:\n");
        for command in names.filter_map(|name| subcommands.iter().find(|it| it.get_name() == name))
        {
            groups += &format!(
                "  {:12} {}",
                command.get_name(),
                command.get_about().unwrap_or_default()
            );
            groups.push('\n');
        }
        groups.push('\n');
    }
    let template = format!(
        "usage: {{usage}}\n\n{{before-help}}{}\n\nOptions:\n{{options}}{{after-help}}",
        groups.trim_end()
    );
    render(program.help_template(template), "glassraft", length)
}

/// The help of a subcommand.
pub(crate) fn of_subcommand(command: Command, length: Length) -> String {
    let name = format!("glassraft {}", command.get_name());
    render(command, &name, length)
}

/// Renders a help. The examples are added after clap has wrapped the rest, so that they can be copied from a narrow terminal.
fn render(command: Command, name: &str, length: Length) -> String {
    let topic = Topic::of(&command);
    let text = |shown: Command| {
        shown
            .bin_name(name)
            .max_term_width(MAX_HELP_COLUMNS)
            .render_help()
    };
    if length == Length::Whole {
        return format!(
            "{}\n{}\n{}",
            text(command),
            topic.examples(usize::MAX),
            topic.further_reading()
        );
    }
    let summary = format!("{}.", command.get_about().unwrap_or_default());
    let short = command
        .before_help(summary)
        .after_help(None::<&str>)
        .mut_args(shortened);
    format!(
        "{}\n{}\nFor all options and details, run `{name} --help'.\n",
        text(short),
        topic.examples(MAX_SHORT_EXAMPLES)
    )
}

/// A summary has the first sentence on each argument, and omits those under a heading of their own.
fn shortened(argument: Arg) -> Arg {
    if argument.get_help_heading().is_some() || argument.get_id() == "help" {
        return argument.hide(true);
    }
    let help = argument.get_help().unwrap_or_default().to_string();
    let end = [". ", ":\n"]
        .iter()
        .filter_map(|mark| help.find(mark))
        .min();
    let Some(at) = end else {
        return argument;
    };
    let hides_values = argument.is_hide_possible_values_set() && !help.contains(":\n");
    argument
        .help(format!("{}.", &help[..at]))
        .hide_possible_values(hides_values)
}
