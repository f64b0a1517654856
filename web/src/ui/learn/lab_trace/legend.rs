//! The legends below the pictures of a trace.

use yew::prelude::*;

use crate::texts::{Voice, nodes};

/// The class and the meaning of a mark.
pub(super) type Meaning = (&'static str, &'static str);

pub(super) fn roles() -> Vec<Meaning> {
    vec![
        ("acts-as leads", nodes::leader(Voice::Technical)),
        ("acts-as stands", nodes::candidate(Voice::Technical)),
        ("acts-as", nodes::follower(Voice::Technical)),
    ]
}

pub(super) fn with_legend(drawing: Html, legend: &[Meaning]) -> Html {
    let items = legend
        .iter()
        .map(|&(class, name)| html! { <li {class}>{ name }</li> });
    html! {
        <div>
            <div class="picture">{ drawing }</div>
            <ul class="table-legend sequence" aria-hidden="true">{ for items }</ul>
        </div>
    }
}
