//! The subject of a chapter as a small picture of five nodes.

use yew::prelude::*;

use crate::model::Topic;

/// The picture of a chapter. Each word is a node: its role (`L`eader, `C`andidate, `F`ollower or `D`own), and then the terms of its
/// entries, of which `?` marks the one before as uncommitted. A `|` stands for a partition.
fn nodes_of(topic: Topic) -> &'static str {
    match topic {
        Topic::Basics => "F111 F111 L111 F111 F111",
        Topic::Writes => "F11 F111? L111? F111? F1",
        Topic::Elections => "F111 C111 D111 C11 F111",
        Topic::Failures => "L111? F111? | F1122 L1122 F1122",
        Topic::Figures => "L1123 F112 F11 F11?2? D11?3?",
        Topic::Clients => "F1111 L1111 F1111 F111 | F11",
        Topic::Operations => "L1122 F1122 F1122 D11 F",
        Topic::Systems => "D111 F11 L112 F112 F112",
        Topic::Rules => "L112? F11 F11 F11 L113?",
    }
}

const COLUMN_WIDTH: usize = 28;
const ROW_HEIGHT: usize = 9;

pub(super) fn sketch(topic: Topic) -> Html {
    let mut column = 0;
    let parts = nodes_of(topic).split(' ').map(|word| {
        let x = 10 + column * COLUMN_WIDTH;
        if word == "|" {
            return html! { <path class="sketched-cut" d={format!("M{} 4V72", x - 2)} /> };
        }
        column += 1;
        node(word, x)
    });
    html! { <svg class="sketch" viewBox="0 0 156 76" aria-hidden="true">{ for parts }</svg> }
}

fn node(word: &str, x: usize) -> Html {
    let (role, log) = word.split_at(1);
    let entries = log.match_indices(char::is_numeric).zip(0..).map(|((place, term), row)| {
        let is_open = log[place + 1..].starts_with('?');
        let colour = [(term == "2").then_some("second"), (term == "3").then_some("third")];
        let class = classes!("sketched-entry", colour, is_open.then_some("open"));
        html! { <rect {class} x="3" y={(19 + row * ROW_HEIGHT).to_string()} width="18" height="6.5" rx="2" /> }
    });
    let head = classes!(
        "sketched-role",
        (role == "L").then_some("leads"),
        (role == "C").then_some("stands")
    );
    html! {
        <g transform={format!("translate({x} 9)")}>
            <rect class={classes!("sketched-node", (role == "D").then_some("down"))} width="24" height="58" rx="4" />
            <rect class={head} x="2" y="2" width="20" height="13" rx="3" />
            { for entries }
        </g>
    }
}
