//! The dialog for sharing: what is shown as a link, a picture, a video, a handout or a file.

mod files;
mod links;
mod pictures;

pub(crate) use files::{OpenButton, download_saved};
pub(crate) use pictures::save_as_svg;

use glassraft_component::component;
use yew::prelude::*;

use crate::model::Shareable;
use crate::session::{use_lecture, use_view};
use crate::texts::{handout, header, plan, share, video};
use crate::ui::cluster::tools::branches::Hash;
use crate::ui::shared::video::{Handout, LectureHandout, VideoMaker};
use crate::ui::shared::widgets::{TabChoice, tabs};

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
    let shareable = use_view(|view| view.screen.shareable());
    let lecture = use_lecture(|lecture, _| lecture.plan().cloned());
    let has_lecture = lecture.is_some();
    let offered = parts.into_iter().filter(|(part, ..)| match part {
        Part::Link => true,
        Part::Picture => matches!(shareable, Shareable::LinkAndPicture | Shareable::Run),
        Part::Lecture => has_lecture,
        Part::Video | Part::Handout | Part::File | Part::More => shareable == Shareable::Run,
    });
    let buttons = offered.map(|(part, id, label)| {
        let set = shown.setter();
        TabChoice {
            test_id: format!("share-{id}").into(),
            label,
            is_chosen: part == *shown,
            onclick: Callback::from(move |_| set.set(part)),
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
            { tabs(header::share(), buttons) }
            <div class="lab">{ content }</div>
        </div>
    }
}
