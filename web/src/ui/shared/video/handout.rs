//! The part of *Share* that prints a lesson or a write.

use glassraft_component::component;
use yew::prelude::*;

use crate::model::VideoSubject;
use crate::texts::{handout, video};
use crate::ui::shared::widgets::PtrEq;
use crate::words;

use super::choices::{Choice, choices};
use super::drawing::{Order, use_drawing};
use super::picture::Look;
use super::print_form::PrintForm;
use super::run_copies::{RunCopiesProps, use_run_copies, video_of};
use super::sheet::Sheet;

/// The subjects of a handout, in the order in which they are offered.
const SUBJECTS: [VideoSubject; 2] = [VideoSubject::Lesson, VideoSubject::Write];

#[component]
pub(crate) fn Handout() -> Html {
    let copies = match use_run_copies() {
        Ok(copies) => copies,
        Err(status) => return html! { <p role="status">{ status }</p> },
    };
    let first = SUBJECTS.into_iter().find_map(|of| video_of(&copies, of));
    match first.cloned().map(PtrEq) {
        Some(first) => html! { <Printer {copies} {first} /> },
        None => html! { <p data-testid="no-handout">{ handout::nothing_yet() }</p> },
    }
}

#[component]
fn Printer(props: &RunCopiesProps) -> Html {
    let RunCopiesProps { copies, first } = props;
    let subject = use_state_eq(|| first.subject);
    let chosen = video_of(copies, *subject)
        .cloned()
        .map_or(first.clone(), PtrEq);
    let order = Order {
        copies: copies.clone(),
        video: chosen.clone(),
        look: Look::Paper,
        file: None,
    };
    let drawing = PtrEq(use_drawing(order, 0));
    let drawn = drawing.pictures.borrow().len();
    let failure = drawing.result.borrow().clone().and_then(Result::err);
    let is_ready = drawn == drawing.total;
    let subjects = SUBJECTS.map(|each| {
        let is_possible = video_of(copies, each).is_some();
        let missing = if is_possible {
            ""
        } else {
            words::video::missing(each)
        };
        Choice {
            is_possible,
            detail: Some(missing.to_owned()),
            ..Choice::new(each, each.name(), words::video::subject(each))
        }
    });
    let source = copies.clone();
    let paper = Callback::from(move |page: Option<String>| {
        html! { <Sheet copies={source.clone()} video={chosen.clone()} drawing={drawing.clone()} {drawn} {page} /> }
    });
    html! {
        <PrintForm {paper} {is_ready} {failure}>
            { choices(("handout-of", video::show()), subjects.into(), *subject, &subject) }
        </PrintForm>
    }
}
