//! The part of *Share* that prints whatever a video can show.

use glassraft_component::component;
use yew::prelude::*;

use crate::model::VideoSubject;
use crate::texts::video;
use crate::ui::shared::widgets::PtrEq;
use crate::words;

use super::choices::{Choice, choices};
use super::drawing::{Order, use_drawing};
use super::picture::Look;
use super::print_form::PrintForm;
use super::run_copies::{RunCopiesProps, default_video, use_run_copies, video_of};
use super::sheet::Sheet;

#[component]
pub(crate) fn Handout() -> Html {
    let copies = match use_run_copies() {
        Ok(copies) => copies,
        Err(status) => return html! { <p role="status">{ status }</p> },
    };
    let first = video_of(&copies, VideoSubject::Lesson).or_else(|| default_video(&copies));
    match first.cloned().map(PtrEq) {
        Some(first) => html! { <Printer {copies} {first} /> },
        None => html! { <p data-testid="no-handout">{ video::nothing_yet() }</p> },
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
    let subjects = VideoSubject::ALL.map(|each| {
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
