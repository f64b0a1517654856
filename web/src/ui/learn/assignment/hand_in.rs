//! The last card of an assignment: the link that holds all the student's work.

use glassraft_assignments::homework::ASSIGNMENT_FILE_STEM;
use glassraft_assignments::{Assignment, Work};
use yew::prelude::*;

use crate::storage::is_stored;
use crate::texts;
use crate::ui::learn::tasks::link_to_hand_in;
use crate::ui::shared::widgets::Weight;

use super::part::is_lacking;

pub(super) fn hand_in(assignment: &Assignment, work: &Work) -> Html {
    let numbered = (1_usize..)
        .zip(&assignment.parts)
        .filter(|(_, part)| is_lacking(assignment, work, part));
    let lacking: Vec<String> = numbered.map(|(number, _)| number.to_string()).collect();
    html! {
        <section class="card hand-in">
            <header><h3>{ texts::tasks::hand_in() }</h3></header>
            <p>{ texts::assignment::hand_in_note() }</p>
            if !lacking.is_empty() {
                <p data-testid="lacking" data-state="begun">
                    { texts::assignment::lacking(texts::list(lacking.iter().map(String::as_str))).text() }
                </p>
            }
            if !is_stored(work) { <p class="problem" role="alert">{ texts::assignment::not_stored() }</p> }
            { link_to_hand_in(work.to_fragment(), &format!("{ASSIGNMENT_FILE_STEM}.txt"), Weight::primary_if(lacking.is_empty())) }
        </section>
    }
}
