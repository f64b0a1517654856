//! The part of *Share* that makes a video: what to choose, the preview, the progress, and the file.

use std::rc::Rc;

use glassraft_component::component;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::model::{VideoFormat, VideoSubject};
use crate::session::{Video, use_store};
use crate::texts::{self, phrase, video};
use crate::ui::shared::widgets::{Button, PtrEq, phrase_html};
use crate::{browser, words};

use super::choices::{Choice, choices};
use super::drawing::{Drawing, Order, use_drawing};
use super::picture::{Look, video_size};
use super::preview::{Preview, seconds};
use super::run_copies::{RunCopiesProps, default_video, title, use_run_copies, video_of};

const WIDTHS: [u16; 3] = [960, 1_280, 1_920];

#[component]
pub(crate) fn VideoMaker() -> Html {
    let copies = match use_run_copies() {
        Ok(copies) => copies,
        Err(status) => return html! { <p role="status">{ status }</p> },
    };
    match default_video(&copies).cloned().map(PtrEq) {
        Some(first) => html! { <Maker {copies} {first} /> },
        None => html! { <p data-testid="no-film">{ video::nothing_yet() }</p> },
    }
}

/// The formats that this browser can write.
#[hook]
fn use_formats(width: u16) -> Vec<VideoFormat> {
    let formats = use_state_eq(|| vec![VideoFormat::Gif, VideoFormat::Pictures]);
    let set = formats.setter();
    use_effect_with(width, move |width| {
        let size = video_size(*width);
        spawn_local(async move {
            let mut possible = Vec::new();
            for format in VideoFormat::ALL {
                possible.extend(browser::can_write(format, size).await.then_some(format));
            }
            set.set(possible);
        });
    });
    (*formats).clone()
}

#[component]
fn Maker(props: &RunCopiesProps) -> Html {
    let RunCopiesProps { copies, first } = props;
    let view = use_store().view();
    let subject = use_state_eq(|| first.subject);
    let width = use_state_eq(|| WIDTHS[1]);
    let look = use_state_eq(|| {
        if view.is_dark() {
            Look::Dark
        } else {
            Look::Light
        }
    });
    let wanted = use_state_eq(|| VideoFormat::Gif);
    let attempt = use_state_eq(|| 0);
    let formats = use_formats(*width);
    let offered = formats.iter().copied().find(|format| *format == *wanted);
    let format = offered.unwrap_or(VideoFormat::Gif);
    let chosen = video_of(copies, *subject)
        .cloned()
        .map_or(first.clone(), PtrEq);
    let order = Order {
        copies: copies.clone(),
        video: chosen.clone(),
        look: *look,
        file: Some((format, *width)),
    };
    let drawing = PtrEq(use_drawing(order, *attempt));
    let drawn = drawing.pictures.borrow().len();
    let has_ended = drawing.result.borrow().is_some();

    let subjects = VideoSubject::ALL.map(|each| {
        let length =
            video_of(copies, each).map(|it| video::length(seconds(it.duration_ms())).text());
        Choice {
            is_possible: length.is_some(),
            detail: length.or_else(|| Some(words::video::missing(each).to_owned())),
            ..Choice::new(each, each.name(), words::video::subject(each))
        }
    });
    let widths = WIDTHS.map(|each| Choice::new(each, each.to_string(), each.to_string()));
    let looks = vec![
        Choice::new(Look::Light, "light", texts::header::light_theme()),
        Choice::new(Look::Dark, "dark", texts::header::dark_theme()),
    ];
    let steps = chosen.steps().count();
    let named =
        |each: VideoFormat| Choice::new(each, each.extension(), words::video::format(each, steps));
    let on_again = {
        let attempt = attempt.clone();
        Callback::from(move |()| attempt.set(*attempt + 1))
    };
    html! {
        <div class="video-maker" data-testid="film">
            <h3>{ phrase_html(&title(copies, &chosen)) }</h3>
            <Preview key={Rc::as_ptr(&drawing.0) as usize} video={chosen.clone()}
                drawing={drawing.clone()} {drawn} />
            <div class="video-choices">
                { choices(("film-of", video::show()), subjects.into(), *subject, &subject) }
                { choices(("film-width", video::size()), widths.into(), *width, &width) }
                { choices(("film-look", video::colours()), looks, *look, &look) }
                { choices(("film-as", video::save_as()), formats.into_iter().map(named).collect(), format, &wanted) }
                <p>{ words::video::format_note(format) }</p>
            </div>
            <Saving video={chosen} {format} {drawing} {drawn} {has_ended} {on_again} />
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct SavingProps {
    video: PtrEq<Video>,
    format: VideoFormat,
    drawing: PtrEq<Drawing>,
    drawn: usize,
    has_ended: bool,
    /// Starts the drawing again.
    on_again: Callback<()>,
}

/// The button that saves the file once it is there, and how far it is.
#[component]
fn Saving(props: &SavingProps) -> Html {
    let SavingProps {
        video: chosen,
        format,
        drawing,
        drawn,
        ..
    } = props;
    let is_wanted = use_state_eq(|| false);
    let update = use_force_update();
    let name = format!("glassraft-{}.{}", chosen.subject.name(), format.extension());
    let finished = drawing.clone();
    let media_type = format.media_type();
    let set_wanted = is_wanted.setter();
    use_effect_with(*is_wanted && props.has_ended, move |is_due| {
        if *is_due {
            set_wanted.set(false);
            if let Some(Ok(file)) = &*finished.result.borrow() {
                browser::download(&name, media_type, file);
            }
        }
    });
    let result = drawing.result.borrow();
    let is_stopped = drawing.is_cancelled.get() || matches!(*result, Some(Err(_)));
    let set_wanted = is_wanted.setter();
    let on_again = props.on_again.clone();
    let save = Callback::from(move |_: MouseEvent| {
        if is_stopped {
            on_again.emit(());
        }
        set_wanted.set(true);
    });
    let set_wanted = is_wanted.setter();
    let cancelled = drawing.clone();
    let cancel = Callback::from(move |_: MouseEvent| {
        cancelled.is_cancelled.set(true);
        set_wanted.set(false);
        update.force_update();
        browser::focus_named("save-film");
    });
    let (state, status) = match &*result {
        Some(Err(error)) => ("failed", video::failure(error)),
        _ if is_stopped => ("cancelled", video::cancelled().into()),
        Some(Ok(_)) => ("ready", video::ready().into()),
        None if *is_wanted => ("drawing", video::saves_when_drawn().into()),
        None => ("drawing", video::drawing().into()),
    };
    let kind = words::video::format(*format, chosen.steps().count());
    let length =
        (*format != VideoFormat::Pictures).then(|| video::length(seconds(chosen.duration_ms())));
    let file = result.as_ref().and_then(|result| result.as_ref().ok());
    let size = file.map(|file| {
        video::megabytes(texts::numbers::decimal(
            (file.len() as f64 / 1e6).max(0.1),
            1,
        ))
    });
    let facts = [length, Some(kind.into()), size]
        .into_iter()
        .flatten()
        .map(|fact| fact.text());
    let remaining = drawing
        .remaining_ms()
        .map(|ms| video::remaining(format!("{:.0}", (ms / 1e3).ceil())));
    html! {
        <footer class="video-saving" data-testid="film-saving" data-state={state}>
            <button type="button" class="primary" data-testid="save-film" onclick={save}>
                <b>{ video::save() }</b>{ " " }{ facts.collect::<Vec<_>>().join(" · ") }
            </button>
            <div>
                <p>
                    <b role="status">{ status.text() }</b>
                    if state == "drawing" {
                        { texts::common::sentence_gap() }
                        { phrase!(video::Progress, drawn = *drawn, total = drawing.total).text() }
                        { texts::common::sentence_gap() }
                        { for remaining.map(|it| it.text()) }
                    }
                </p>
                <progress aria-label={video::drawing()} max={drawing.total.to_string()} value={drawn.to_string()} />
            </div>
            if state == "drawing" { <Button test_id="cancel-film" label={texts::playback::cancel()} onclick={cancel} /> }
        </footer>
    }
}
