//! Phrases as HTML.

use glassraft_base::NodeId;
use glassraft_component::component;
use glassraft_lessons::lesson::LessonSource;
use yew::prelude::*;

use crate::browser;
use crate::session::use_view;
use crate::words::legend::split_at_terms;
use crate::words::{Phrase, Piece};

/// Renders a phrase, with marks for names and code.
pub(crate) fn phrase_html(phrase: &Phrase) -> Html {
    caption_html(phrase, None, false)
}

/// Renders a phrase in which the name of the leader is gold, like its crown. With `has_terms`, its terms can be explained.
pub(crate) fn caption_html(phrase: &Phrase, leader: Option<NodeId>, has_terms: bool) -> Html {
    let pieces = phrase.0.iter().map(|piece| match piece {
        Piece::Text(text) if has_terms => terms_html(text),
        Piece::Text(text) => html! { <>{ text }</> },
        Piece::Node(node) => {
            let class = classes!("node-name", (leader == Some(*node)).then_some("leads"));
            html! { <b {class}>{ node.to_string() }</b> }
        }
        Piece::Code(text) => html! { <code>{ text }</code> },
        Piece::Strong(text) => html! { <b>{ text }</b> },
        Piece::Lesson(term, name) => lesson_link(term, name),
    });
    pieces.collect()
}

/// Renders a text about Raft, in which the user can point at each term for its explanation.
pub(crate) fn terms_html(text: &str) -> Html {
    html! { <Terms text={text.to_owned()} /> }
}

#[derive(PartialEq, Properties)]
struct TermsProps {
    text: String,
}

/// A word such as “lease” means something else outside etcd, so only the terms of the shown system are marked.
#[component]
fn Terms(TermsProps { text }: &TermsProps) -> Html {
    let system = use_view(|view| view.setup.system);
    let pieces = split_at_terms(text)
        .into_iter()
        .map(|(piece, term)| match term {
            Some(mark) if mark.holds_in(system) => {
                html! { <span data-mark={mark.id()}>{ piece }</span> }
            }
            _ => piece.into(),
        });
    pieces.collect()
}

/// Renders a command, which wraps between its words rather than at the hyphens of a flag.
pub(crate) fn words_html(command: &str) -> Html {
    let words = command.split(' ').enumerate().map(|(at, word)| {
        html! {
            <>{ (at > 0).then_some(" ") }<span class="unbroken">{ word }</span></>
        }
    });
    words.collect()
}

/// A link to the lesson about a term. It opens a new tab, because the lesson would replace what is shown.
fn lesson_link(term: &str, name: &str) -> Html {
    let lesson = LessonSource::built_in(name).and_then(|lesson| lesson.to_fragment());
    let Some(fragment) = lesson else {
        return html! { <>{ term }</> };
    };
    html! { <a href={browser::with_own_language(&fragment)} target="_blank" rel="noopener">{ term }</a> }
}
