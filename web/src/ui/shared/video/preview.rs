//! The video as far as it is drawn, and a small picture of each step.

use glassraft_component::component;

use gloo::timers::callback::Timeout;
use yew::prelude::*;

use crate::session::Video;
use crate::texts::{self, phrase};
use crate::ui::shared::widgets::{Button, PtrEq};
use crate::{browser, words};

use super::drawing::Drawing;
use super::picture::ViewKind;

/// A time in whole seconds, as it is told.
pub(super) fn seconds(ms: u32) -> u32 {
    (ms + 500) / 1_000
}

#[derive(PartialEq, Properties)]
pub(super) struct PreviewProps {
    pub(super) video: PtrEq<Video>,

    pub(super) drawing: PtrEq<Drawing>,
    /// The number of the video's pictures that have been drawn so far.
    pub(super) drawn: usize,
}

#[component]
pub(super) fn Preview(props: &PreviewProps) -> Html {
    let PreviewProps {
        video,
        drawing,
        drawn,
    } = props;
    let plays = use_state_eq(|| !browser::prefers_reduced_motion());
    // The place among the pictures that are drawn.
    let place = use_state_eq(|| 0);
    let shown = drawing.pictures.borrow().get(*place).cloned();
    let index = shown.as_ref().map_or(0, |(index, _)| *index);
    let next = Some((*place + 1) % drawing.total).filter(|next| *plays && next < drawn);
    let set_place = place.setter();
    let ms = video.shots[index].ms;
    use_effect_with(next, move |next| {
        let timer = next.map(|later| Timeout::new(ms, move || set_place.set(later)));
        move || drop(timer)
    });
    let toggle = {
        let plays = plays.clone();
        Callback::from(move |_: MouseEvent| plays.set(!*plays))
    };
    let passed_ms: u32 = video.shots[..index].iter().map(|shot| shot.ms).sum();
    let present = video.steps().take_while(|(of, _)| *of <= index).last();
    let step = |(of, name)| {
        let set_place = place.setter();
        let set_plays = plays.setter();
        let all = drawing.clone();
        let onclick = Callback::from(move |_: MouseEvent| {
            let pictures = all.pictures.borrow();
            set_place.set(pictures.partition_point(|(before, _)| *before < of));
            set_plays.set(false);
        });
        let picture = drawing.picture(of).map(PtrEq);
        let is_present = present.is_some_and(|(last, _)| last == of);
        html! {
            <li key={of}>
                <button type="button" data-testid="film-step" data-repeats="true" disabled={picture.is_none()}
                    aria-current={is_present.then_some("step")} {onclick}>
                    <Image {picture} />{ words::video::step(name).text() }
                </button>
            </li>
        }
    };
    let label = if *plays {
        texts::playback::pause()
    } else {
        texts::playback::play()
    };
    let time = phrase!(
        texts::video::Position,
        passed = seconds(passed_ms),
        all = seconds(video.duration_ms())
    );
    html! {
        <div class="video-preview">
            <figure data-testid="film-preview" data-picture={index.to_string()}>
                <Image picture={shown.map(|(_, picture)| PtrEq(picture))} is_described=true />
                <figcaption>
                    <Button test_id="film-play" {label} onclick={toggle} />
                    <progress aria-hidden="true" max={video.duration_ms().to_string()} value={passed_ms.to_string()} />
                    <span>{ time.text() }</span>
                </figcaption>
            </figure>
            <ol>{ for video.steps().map(step) }</ol>
        </div>
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct ImageProps {
    /// The picture to show; `None` until it is drawn.
    pub(super) picture: Option<PtrEq<ViewKind>>,
    /// Whether the picture needs a description, because nothing beside it says what it shows.
    #[prop_or_default]
    pub(super) is_described: bool,
}

#[component]
pub(super) fn Image(props: &ImageProps) -> Html {
    let Some(picture) = &props.picture else {
        return html! { <span class="drawn" /> };
    };
    let alt = props.is_described.then(|| picture.text.text());
    html! { <img class="drawn" src={picture.address()} alt={alt.unwrap_or_default()} /> }
}
