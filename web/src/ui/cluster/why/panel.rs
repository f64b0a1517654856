//! The first questions of a moment, in the side panel.

use std::rc::Rc;

use glassraft_component::component;
use glassraft_reasons::questions;
use icondata_lu::LuChevronRight;
use yew::prelude::*;

use crate::session::{View, WhyCommand, use_store, use_view};
use crate::ui::shared::widgets::{icon, phrase_html};
use crate::{texts, words};

const MAX_IN_PANEL: usize = 3;

/// The questions that follow an outcome. While a story is still being told, they would change faster than they can be read. The
/// style sheet leaves them out of a low window.
#[component]
pub(crate) fn WhyQuestions() -> Html {
    let store = use_store();
    let asked = use_view(|view| Some(view.why.answer()?.question.clone()));
    let at_rest = use_view(state_at_rest);
    let offered = use_memo(at_rest, |state| {
        if state.is_none() {
            return Vec::new();
        }
        store.query(|session| questions(session.moment()))
    });
    let buttons = offered.iter().take(MAX_IN_PANEL).map(|answer| {
        let is_asked = asked.as_ref() == Some(&answer.question);
        html! {
            <button type="button" aria-pressed={is_asked.to_string()} onclick={store.on_click(WhyCommand::Ask(answer.question.clone()))}>
                <span>{ phrase_html(&words::why::title(answer)) }</span>{ icon(LuChevronRight) }
            </button>
        }
    });
    html! {
        <div class="offer-list why-questions" data-testid="why-questions" role="group" aria-label={texts::why::title()}
            hidden={offered.is_empty()}>{ for buttons }</div>
    }
}

/// What the questions depend on, so that heartbeats do not renew them; `None` if the panel offers none.
fn state_at_rest(view: &View) -> Option<impl Clone + PartialEq + use<>> {
    if view.outcome().is_none() || !view.may_ask_why() {
        return None;
    }
    let frame = &view.throttled.frame;
    let nodes = Vec::from_iter(frame.nodes.iter().map(|node| {
        let log = (node.last_index(), node.commit, node.applied_index());
        (node.state, node.term, node.vote, log)
    }));
    let run = (view.runs, view.throttled.branch);
    Some((run, nodes, Rc::clone(&frame.links), frame.requests.len()))
}
