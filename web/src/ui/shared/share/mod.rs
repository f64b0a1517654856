//! The dialog for sharing: the run as a link, a picture, a video, a handout or a file.

mod files;
mod links;
mod pictures;

pub(crate) use pictures::save_as_svg;

use glassraft_component::component;
use yew::prelude::*;

use crate::model::Screen;
use crate::session::use_view;
use crate::texts::{handout, plan, share, video};
use crate::ui::cluster::tools::branches::Hash;
use crate::ui::shared::video::{Handout, LectureHandout, VideoMaker};

use files::{Exports, Files};
use links::Links;
use pictures::Pictures;

/// A way to share.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Part {
    Link,
    Picture,
    Video,
    Handout,
    /// The handout of the open lecture.
    Lecture,
    File,
    /// What other programs need.
    More,
}

#[component]
pub(crate) fn Share() -> Html {
    let shown = use_state_eq(|| Part::Link);
    let parts = [
        (Part::Link, "link", share::link()),
        (Part::Picture, "picture", share::pictures()),
        (Part::Video, "film", video::name()),
        (Part::Handout, "handout", handout::name()),
        (Part::Lecture, "lecture", plan::lecture()),
        (Part::File, "file", share::files()),
        (Part::More, "more", share::more()),
    ];
    // The other parts are about the run, which waits out of sight during practice and behind a chart.
    let hides_run = use_view(|view| {
        view.open_exercise().is_some() || matches!(view.screen, Screen::Experiment(_))
    });
    let lecture = use_view(|view| view.lecture.plan().cloned());
    let has_lecture = lecture.is_some();
    let offered = parts
        .into_iter()
        .filter(|(part, ..)| has_lecture || *part != Part::Lecture)
        .filter(|(part, ..)| !hides_run || matches!(part, Part::Link | Part::Picture));
    let buttons = offered.map(|(part, id, label)| {
        let set = shown.setter();
        html! {
            <button key={id} type="button" data-testid={format!("share-{id}")} aria-pressed={(part == *shown).to_string()}
                onclick={move |_| set.set(part)}>{ label }</button>
        }
    });
    let content = match *shown {
        Part::Link => html! { <Links /> },
        Part::Picture => html! { <Pictures /> },
        Part::Video => html! { <VideoMaker /> },
        Part::Handout => html! { <Handout /> },
        Part::Lecture => html! { { for lecture.map(|plan| html! { <LectureHandout {plan} /> }) } },
        Part::File => html! { <Files /> },
        Part::More => html! { <><Exports /><Hash /></> },
    };
    html! {
        <div class="share">
            <div class="share-parts">{ for buttons }</div>
            <div class="lab">{ content }</div>
        </div>
    }
}
