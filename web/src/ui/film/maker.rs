//! The part of *Share* that makes a film: what to choose, the preview, the progress, and the file.

use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::browser;
use crate::model::{FilmFormat, FilmSubject};
use crate::session::{Film, Studio, use_store};
use crate::texts::{self, film, phrase};
use crate::ui::widgets::{Button, PtrEq, phrase_html};
use crate::words;

use super::choices::{Choice, choices};
use super::drawing::{Drawing, Order, use_drawing};
use super::picture::{Look, film_size};
use super::preview::{Preview, seconds};
use super::studio::{StudioProps, film_of, title, use_studio};

const WIDTHS: [u16; 3] = [960, 1_280, 1_920];

#[component]
pub(crate) fn FilmMaker() -> Html {
    let studio = match use_studio() {
        Ok(studio) => studio,
        Err(status) => return html! { <p role="status">{ status }</p> },
    };
    match default_film(&studio).cloned().map(PtrEq) {
        Some(first) => html! { <Maker {studio} {first} /> },
        None => html! { <p data-testid="no-film">{ film::nothing_yet() }</p> },
    }
}

/// The write or the election, whichever began later.
fn default_film(studio: &Studio) -> Option<&Rc<Film>> {
    let short = [FilmSubject::Write, FilmSubject::Election].map(|of| film_of(studio, of));
    let all = short.into_iter().flatten();
    let newest = all.max_by_key(|film| film.shots[0].moment().events);
    newest.or(studio.films.last())
}

/// The formats that this browser can write.
#[hook]
fn use_formats(width: u16) -> Vec<FilmFormat> {
    let formats = use_state_eq(|| vec![FilmFormat::Gif, FilmFormat::Pictures]);
    let set = formats.setter();
    use_effect_with(width, move |width| {
        let size = film_size(*width);
        spawn_local(async move {
            let mut possible = Vec::new();
            for format in FilmFormat::ALL {
                possible.extend(browser::can_write(format, size).await.then_some(format));
            }
            set.set(possible);
        });
    });
    (*formats).clone()
}

#[component]
fn Maker(props: &StudioProps) -> Html {
    let StudioProps { studio, first } = props;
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
    let wanted = use_state_eq(|| FilmFormat::Gif);
    let attempt = use_state_eq(|| 0);
    let formats = use_formats(*width);
    let offered = formats.iter().copied().find(|format| *format == *wanted);
    let format = offered.unwrap_or(FilmFormat::Gif);
    let chosen = film_of(studio, *subject)
        .cloned()
        .map_or(first.clone(), PtrEq);
    let order = Order {
        studio: studio.clone(),
        film: chosen.clone(),
        look: *look,
        file: Some((format, *width)),
    };
    let drawing = PtrEq(use_drawing(order, *attempt));
    let drawn = drawing.pictures.borrow().len();
    let has_ended = drawing.result.borrow().is_some();

    let subjects = FilmSubject::ALL.map(|each| {
        let length = film_of(studio, each).map(|it| film::length(seconds(it.duration_ms())).text());
        Choice {
            is_possible: length.is_some(),
            detail: length.or_else(|| Some(words::film::missing(each).to_owned())),
            ..Choice::new(each, each.name(), words::film::subject(each))
        }
    });
    let widths = WIDTHS.map(|each| Choice::new(each, each.to_string(), each.to_string()));
    let looks = vec![
        Choice::new(Look::Light, "light", texts::header::light_theme()),
        Choice::new(Look::Dark, "dark", texts::header::dark_theme()),
    ];
    let steps = chosen.steps().count();
    let named =
        |each: FilmFormat| Choice::new(each, each.extension(), words::film::format(each, steps));
    let on_again = {
        let attempt = attempt.clone();
        Callback::from(move |()| attempt.set(*attempt + 1))
    };
    html! {
        <div class="film-maker" data-testid="film">
            <h3>{ phrase_html(&title(studio, &chosen)) }</h3>
            <Preview key={Rc::as_ptr(&drawing.0) as usize} film={chosen.clone()} system={view.setup.system_kind()} drawing={drawing.clone()} {drawn} />
            <div class="film-choices">
                { choices(("film-of", film::show()), subjects.into(), *subject, &subject) }
                { choices(("film-width", film::size()), widths.into(), *width, &width) }
                { choices(("film-look", film::colours()), looks, *look, &look) }
                { choices(("film-as", film::save_as()), formats.into_iter().map(named).collect(), format, &wanted) }
                <p>{ words::film::format_note(format) }</p>
            </div>
            <Saving film={chosen} {format} {drawing} {drawn} {has_ended} {on_again} />
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct SavingProps {
    film: PtrEq<Film>,
    format: FilmFormat,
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
        film: chosen,
        format,
        drawing,
        drawn,
        ..
    } = props;
    let is_wanted = use_state_eq(|| false);
    let update = use_force_update();
    let name = format!("glassraft-{}.{}", chosen.subject.name(), format.extension());
    let (finished, media_type, set_wanted) =
        (drawing.clone(), format.media_type(), is_wanted.setter());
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
    let (set_wanted, on_again) = (is_wanted.setter(), props.on_again.clone());
    let save = Callback::from(move |_: MouseEvent| {
        if is_stopped {
            on_again.emit(());
        }
        set_wanted.set(true);
    });
    let (set_wanted, cancelled) = (is_wanted.setter(), drawing.clone());
    let cancel = Callback::from(move |_: MouseEvent| {
        cancelled.is_cancelled.set(true);
        set_wanted.set(false);
        update.force_update();
        browser::focus_named("save-film");
    });
    let (state, status) = match &*result {
        Some(Err(error)) => ("failed", film::failure(error)),
        _ if is_stopped => ("cancelled", film::cancelled().into()),
        Some(Ok(_)) => ("ready", film::ready().into()),
        None if *is_wanted => ("drawing", film::saves_when_drawn().into()),
        None => ("drawing", film::drawing().into()),
    };
    let kind = words::film::format(*format, chosen.steps().count());
    let length =
        (*format != FilmFormat::Pictures).then(|| film::length(seconds(chosen.duration_ms())));
    let file = result.as_ref().and_then(|result| result.as_ref().ok());
    let size = file.map(|file| {
        film::megabytes(texts::numbers::decimal(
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
        .map(|ms| film::remaining(format!("{:.0}", (ms / 1e3).ceil())));
    html! {
        <footer class="film-saving" data-testid="film-saving" data-state={state}>
            <button type="button" class="primary" data-testid="save-film" onclick={save}><b>{ film::save() }</b>{ " " }{ facts.collect::<Vec<_>>().join(" · ") }</button>
            <div>
                <p>
                    <b role="status">{ status.text() }</b>
                    if state == "drawing" { { texts::common::sentence_gap() }{ phrase!(film::Progress, drawn = *drawn, total = drawing.total).text() }{ texts::common::sentence_gap() }{ for remaining.map(|it| it.text()) } }
                </p>
                <progress aria-label={film::drawing()} max={drawing.total.to_string()} value={drawn.to_string()} />
            </div>
            if state == "drawing" { <Button test_id="cancel-film" label={texts::playback::cancel()} onclick={cancel} /> }
        </footer>
    }
}
