//! The texts and commands of a lesson as HTML.

use glassraft_base::stdio::StdStream;
use glassraft_console::ConsoleEntry;
use glassraft_lessons::lesson::{SpanStyle, Text};
use yew::prelude::*;

use crate::texts;
use crate::ui::shared::widgets::{terms_html, words_html};
use crate::words::clipped;

/// The maximum number of lines of output that are shown for a command. The console shows all.
const MAX_LINES: usize = 8;

/// The longest output that stands beside its command.
const MAX_BESIDE_CHARS: usize = 14;

pub(crate) fn text_html(text: &Text) -> Html {
    spans_html(text, |plain| plain.into())
}

fn spans_html(text: &Text, plain_html: fn(&str) -> Html) -> Html {
    let spans = text.spans.iter().map(|span| match span.style {
        SpanStyle::Plain => plain_html(&span.text),
        SpanStyle::Strong => html! { <strong>{ plain_html(&span.text) }</strong> },
        SpanStyle::Code if span.text.contains("--") => {
            html! { <code>{ words_html(&span.text) }</code> }
        }
        SpanStyle::Code => html! { <code>{ &span.text }</code> },
    });
    spans.collect()
}

/// The sentence to remember.
pub(crate) fn remember_html(text: &Text) -> Html {
    html! {
        <p class="remember" data-testid="remember"><strong>{ texts::lesson_texts::remember() }{ " " }</strong>{ text_html(text) }</p>
    }
}

pub(crate) fn paragraphs(texts: &[Text]) -> Html {
    let texts = texts
        .iter()
        .map(|text| html! { <p>{ text_html(text) }</p> });
    texts.collect()
}

/// Paragraphs in which the user can point at each term for its explanation.
pub(super) fn paragraphs_with_terms(texts: &[Text]) -> Html {
    texts
        .iter()
        .map(|text| html! { <p>{ spans_html(text, terms_html) }</p> })
        .collect()
}

/// A command as it was typed, and what it has printed. `ended` is false while the run has not come
/// to the pause for which the output is known.
pub(crate) fn command_html(entry: &ConsoleEntry, ended: bool) -> Html {
    let lines: Vec<&str> = entry.output.iter().map(|line| line.text.as_str()).collect();
    let is_silent = entry.exit == Some(0) && lines.is_empty();
    let (beside, below) = match (ended, &lines[..]) {
        (false, _) | (true, []) if !is_silent => (texts::lesson_texts::no_answer(), &[][..]),
        (true, [only]) if only.chars().count() <= MAX_BESIDE_CHARS => (*only, &[][..]),
        (true, all) => ("", all),
        (false, _) => ("", &[][..]),
    };
    let is_error = entry
        .output
        .iter()
        .any(|line| line.stream == StdStream::Stderr);
    let spans = below.iter().take(MAX_LINES).map(|line| {
        html! { <span class={if is_error { "err" } else { "out" }}>{ clipped(line, 200) }</span> }
    });
    html! {
        <div class="lesson-command">
            <span class="prompt">{ format!("{}$", entry.node) }</span>
            <span class="line">{ entry.line.trim_end_matches(" &") }</span>
            <span class="answer">{ beside }</span>
            { for spans }
        </div>
    }
}
