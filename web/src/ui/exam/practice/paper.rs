//! Sheets of questions on paper. Each variant begins a new page, and the answer keys follow after all variants.

use glassraft_practice::{Input, Part, Question, Reason, Value, Variant};
use yew::prelude::*;

use crate::texts::told;
use crate::ui::cluster::views::question_svg;

pub(super) fn sheets(variants: &[Variant], has_key: bool) -> Html {
    let keys = variants.iter().filter(|_| has_key).map(key);
    html! { <div class="printed" data-testid="practice-sheets">{ for variants.iter().map(sheet).chain(keys) }</div> }
}

fn sheet(variant: &Variant) -> Html {
    let question = |(number, question): (usize, &Question)| {
        html! {
            <li data-question={question.id().to_string()}>
                <h4><span class="number">{ number }</span>{ told(question.prompt()) }</h4>
                <div class="picture">{ question_svg(question, None) }</div>
                { for question.parts().iter().map(blank) }
            </li>
        }
    };
    html! {
        <div class="handout practice-sheet">
            <header><h3>{ told(&variant.title()) }</h3></header>
            <ol class="pictures">{ for (1..).zip(variant.questions()).map(question) }</ol>
        </div>
    }
}

/// A part with its choices to circle, or a line to write on.
fn blank(part: &Part) -> Html {
    let room = match part.input() {
        Input::Choice(values) if values.iter().all(|it| matches!(it, Value::Flag(_))) => {
            let choices: Vec<_> = values.iter().map(|it| told(&it.wording())).collect();
            html! { <span>{ choices.join(" / ") }</span> }
        }
        Input::Choice(_) | Input::Log { .. } | Input::Nodes(_) => html! { <i /> },
    };
    html! { <p class="blank-part"><span>{ told(part.label()) }</span>{ room }</p> }
}

fn key(variant: &Variant) -> Html {
    let answer = |(part, value): (&Part, &Value)| {
        html! { <p>{ told(part.label()) }{ " " }<b>{ told(&value.wording()) }</b></p> }
    };
    let reason = |reason: &Reason| {
        html! { <p class="decided">{ told(reason.rule()) }{ " " }<code>{ reason.check() }</code></p> }
    };
    let question = |(number, question): (usize, &Question)| {
        html! {
            <li>
                <h4><span class="number">{ number }</span><code>{ question.id().to_string() }</code></h4>
                <>{ for question.parts().iter().zip(question.right().values()).map(answer) }</>
                <>{ for question.reasons().iter().map(reason) }</>
            </li>
        }
    };
    html! {
        <div class="handout practice-sheet">
            <header><h3>{ told(&variant.key_title()) }</h3></header>
            <ol class="pictures">{ for (1..).zip(variant.questions()).map(question) }</ol>
        </div>
    }
}
