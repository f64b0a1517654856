//! Generates code for each message in `web/texts/`, so that the compiler reports a message that is missing, and an
//! argument that is missing or misnamed.
//!
//! Each file becomes a module. A message with at most one argument becomes a function, and a message with more becomes a
//! struct with a field for each. `src/lib.rs` shows how both are used.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::{env, fs};

use fluent_syntax::ast::{Entry, Expression, InlineExpression, Message, Pattern, PatternElement};

/// The files without functions: the words that all files may use, those of the script on the phones of a class, and
/// those that only the search's index has.
const WITHOUT_CODE: [&str; 3] = ["shared", "phone", "search_actions"];

fn main() {
    println!("cargo:rerun-if-changed=../../texts/en");
    let mut files = files(Path::new("../../texts/en"));
    let stories = files_in_story(&mut files);
    let mut code = String::new();
    for (name, messages) in &files {
        if !WITHOUT_CODE.contains(&name.as_str()) {
            write_module(&mut code, name, messages, stories.get(name));
        }
    }
    write_list(&mut code, &files, &stories);
    let out = PathBuf::from(env::var_os("OUT_DIR").expect("cargo sets it"));
    fs::write(out.join("texts.rs"), code).expect("cargo made the folder");
}

type Messages = BTreeMap<String, Text>;

/// What the code needs to know of a message.
struct Text {
    /// The message's first line, for the documentation of its function or struct.
    source: String,
    arguments: BTreeSet<String>,
    /// Whether the message contains code, values or links, as in Markdown.
    has_marks: bool,
}

/// The messages of each file.
fn files(folder: &Path) -> BTreeMap<String, Messages> {
    let paths = glassraft_sources::entries(folder).expect("the folder is in the repository");
    let is_fluent = |path: &PathBuf| path.extension().is_some_and(|ending| ending == "ftl");
    let files = paths.into_iter().filter(is_fluent).map(|path| {
        let name = path.file_stem().and_then(|name| name.to_str());
        let source =
            fs::read_to_string(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()));
        let messages = messages(&path.display().to_string(), &source);
        (name.expect("the name is plain").to_owned(), messages)
    });
    files.collect()
}

/// The files of the voice that explains the cluster as a library with readers and cards. They only replace messages in `files_of_raft`, and
/// the code of such a message takes the arguments of both versions.
fn files_in_story(files_of_raft: &mut BTreeMap<String, Messages>) -> BTreeMap<String, Messages> {
    let stories = files(Path::new("../../texts/en/library"));
    for (name, story) in &stories {
        for (id, text) in story {
            let told = files_of_raft
                .get_mut(name)
                .and_then(|messages| messages.get_mut(id))
                .unwrap_or_else(|| panic!("library/{name}.ftl: {name}.ftl has no {id}"));
            told.arguments.extend(text.arguments.iter().cloned());
            told.has_marks |= text.has_marks;
        }
    }
    stories
}

fn messages(file: &str, source: &str) -> Messages {
    let resource = fluent_syntax::parser::parse(source)
        .unwrap_or_else(|(_, errors)| panic!("{file}: {}", errors[0]));
    let mut messages = Messages::new();
    for entry in &resource.body {
        let Entry::Message(Message {
            id,
            value: Some(value),
            ..
        }) = entry
        else {
            continue;
        };
        let mut arguments = BTreeSet::new();
        add_arguments(value, &mut arguments);
        let start = format!("{} =", id.name);
        let line = source.lines().find(|line| line.starts_with(&start));
        let text = Text {
            source: line.unwrap_or_default().to_owned(),
            arguments,
            has_marks: has_marks(value),
        };
        let before = messages.insert(id.name.to_owned(), text);
        assert!(
            before.is_none(),
            "{file}: two messages are called {}",
            id.name
        );
    }
    messages
}

fn has_marks(pattern: &Pattern<&str>) -> bool {
    pattern.elements.iter().any(|element| match element {
        PatternElement::TextElement { value } => value.contains(['`', '*', '[']),
        PatternElement::Placeable { .. } => false,
    })
}

fn add_arguments(pattern: &Pattern<&str>, arguments: &mut BTreeSet<String>) {
    for element in &pattern.elements {
        if let PatternElement::Placeable { expression } = element {
            add_from_expression(expression, arguments);
        }
    }
}

fn add_from_expression(expression: &Expression<&str>, arguments: &mut BTreeSet<String>) {
    match expression {
        Expression::Inline(inline) => add_from_inline(inline, arguments),
        Expression::Select { selector, variants } => {
            add_from_inline(selector, arguments);
            for variant in variants {
                add_arguments(&variant.value, arguments);
            }
        }
    }
}

fn add_from_inline(inline: &InlineExpression<&str>, arguments: &mut BTreeSet<String>) {
    match inline {
        InlineExpression::VariableReference { id } => {
            arguments.insert(id.name.to_owned());
        }
        InlineExpression::FunctionReference {
            arguments: given, ..
        } => {
            for argument in &given.positional {
                add_from_inline(argument, arguments);
            }
        }
        InlineExpression::Placeable { expression } => add_from_expression(expression, arguments),
        _ => {}
    }
}

/// The item for a file, with its English text. The comments are for translators, so they stay out of the download.
fn file_item(item: &str, name: &str) -> String {
    let source =
        fs::read_to_string(format!("../../texts/en/{name}.ftl")).expect("the file can be read");
    let kept = source.lines().filter(|line| !line.starts_with('#'));
    let english: String = kept.flat_map(|line| [line, "\n"]).collect();
    format!("static {item}: File = File {{ name: \"{name}\", english: {english:?} }};\n")
}

fn write_module(code: &mut String, name: &str, messages: &Messages, story: Option<&Messages>) {
    let mut items = file_item("FILE", name);
    if story.is_some() {
        items += &file_item("STORY", &format!("library/{name}"));
    }
    for (id, text) in messages {
        let has_voice = story.is_some_and(|told| told.contains_key(id));
        let file = if has_voice {
            "voiced(voice, &FILE, &STORY)"
        } else {
            "&FILE"
        };
        let item = match text.arguments.len() {
            0 | 1 => function(id, text, file, has_voice),
            _ => structure(id, text, file, has_voice),
        };
        writeln!(items, "/// `{}`\n{item}", text.source).expect("strings are unlimited");
    }
    writeln!(code, "pub mod {name} {{\nuse super::*;\n{items}}}").expect("strings are unlimited");
}

/// The function for a message with at most one argument. `file` is the expression that chooses its file.
fn function(id: &str, text: &Text, file: &str, has_voice: bool) -> String {
    let voice = if has_voice { "voice: Voice, " } else { "" };
    let start = format!("pub fn {}({voice}", snake_case(id));
    match text.arguments.first() {
        Some(argument) => {
            let name = snake_case(argument);
            let body = format!("filled({file}, {id:?}, [({argument:?}, {name}.into())])");
            format!("{start}{name}: impl Into<Argument>) -> Phrase {{ {body} }}")
        }
        None if text.has_marks => format!("{start}) -> Phrase {{ filled({file}, {id:?}, []) }}"),
        None => format!("{start}) -> &'static str {{ fixed({file}, {id:?}) }}"),
    }
}

/// The struct for a message with several arguments. It has no type parameters and derives nothing, so each message costs
/// the compiler one small function.
fn structure(id: &str, text: &Text, file: &str, has_voice: bool) -> String {
    let mut fields = Vec::from_iter(has_voice.then(|| "pub voice: Voice".to_owned()));
    let mut given = Vec::new();
    for argument in &text.arguments {
        let field = snake_case(argument);
        fields.push(format!("pub {field}: Argument"));
        given.push(format!("({argument:?}, self.{field})"));
    }
    let name = camel_case(id);
    let fields = fields.join(", ");
    let given = given.join(", ");
    let voice = if has_voice {
        "let voice = self.voice; "
    } else {
        ""
    };
    let body = format!("{voice}filled({file}, {id:?}, [{given}])");
    format!(
        "pub struct {name} {{ {fields} }}\nimpl {name} {{ pub fn phrase(self) -> Phrase {{ {body} }} }}"
    )
}

fn snake_case(dashed: &str) -> String {
    dashed.replace('-', "_")
}

fn camel_case(dashed: &str) -> String {
    let words = dashed
        .split('-')
        .filter_map(|word| word.split_at_checked(1));
    words
        .map(|(first, rest)| first.to_uppercase() + rest)
        .collect()
}

/// All messages with their arguments, for the test that formats them.
fn write_list(
    code: &mut String,
    files: &BTreeMap<String, Messages>,
    stories: &BTreeMap<String, Messages>,
) {
    let mut list = String::new();
    for (name, messages) in files {
        for (id, text) in messages {
            let arguments: Vec<&String> = text.arguments.iter().collect();
            list += &format!("(\"{name}\", \"{id}\", &{arguments:?}),\n");
            if stories.get(name).is_some_and(|it| it.contains_key(id)) {
                list += &format!("(\"library/{name}\", \"{id}\", &{arguments:?}),\n");
            }
        }
    }
    writeln!(
        code,
        "#[cfg(all(test, not(target_family = \"wasm\")))]\nconst MESSAGES: &[(&str, &str, &[&str])] = &[{list}];"
    )
    .expect("strings are unlimited");
}
