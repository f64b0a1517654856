//! The part of *Share* that prints a lesson or a write.

use gloo::utils::body;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::browser;
use crate::model::FilmSubject;
use crate::texts::{film, handout};
use crate::ui::widgets::PtrEq;
use crate::words;

use super::choices::{Choice, choices};
use super::drawing::{Order, use_drawing};
use super::picture::Look;
use super::sheet::Sheet;
use super::studio::{StudioProps, film_of, use_studio};

/// In the order of their choice.
const SUBJECTS: [FilmSubject; 2] = [FilmSubject::Lesson, FilmSubject::Write];

/// The key in local storage for the address at which students find the page.
const ADDRESS_KEY: &str = "glassraft.public-address";

#[component]
pub(crate) fn Handout() -> Html {
    let studio = match use_studio() {
        Ok(studio) => studio,
        Err(status) => return html! { <p role="status">{ status }</p> },
    };
    let first = SUBJECTS.into_iter().find_map(|of| film_of(&studio, of));
    match first.cloned().map(PtrEq) {
        Some(first) => html! { <Printer {studio} {first} /> },
        None => html! { <p data-testid="no-handout">{ handout::nothing_yet() }</p> },
    }
}

/// The address of a page as people type or copy it, without a run; `None` if it is none.
fn page_address(typed: &str) -> Option<String> {
    let page = typed.split('#').next()?.trim();
    let (scheme, rest) = page.split_once("://").unwrap_or(("https", page));
    let is_valid = matches!(scheme, "http" | "https") && rest.contains('.') && !rest.contains(' ');
    is_valid.then(|| format!("{scheme}://{rest}"))
}

#[component]
fn Printer(props: &StudioProps) -> Html {
    let StudioProps { studio, first } = props;
    let subject = use_state_eq(|| first.subject);
    let typed = use_state_eq(|| browser::stored(ADDRESS_KEY).unwrap_or_default());
    let chosen = film_of(studio, *subject)
        .cloned()
        .map_or(first.clone(), PtrEq);
    let order = Order {
        studio: studio.clone(),
        film: chosen.clone(),
        look: Look::Paper,
        file: None,
    };
    let drawing = PtrEq(use_drawing(order, 0));
    let drawn = drawing.pictures.borrow().len();
    let failure = drawing.result.borrow().clone().and_then(Result::err);
    let is_ready = drawn == drawing.total;
    let public = browser::public_address();
    let page = public.clone().or_else(|| page_address(&typed));
    let is_wrong = page.is_none() && !typed.trim().is_empty();
    let set_typed = typed.setter();
    let oninput = Callback::from(move |event: InputEvent| {
        let address = event.target_unchecked_into::<HtmlInputElement>().value();
        browser::store(ADDRESS_KEY, &address);
        set_typed.set(address);
    });
    let subjects = SUBJECTS.map(|each| {
        let is_possible = film_of(studio, each).is_some();
        let missing = if is_possible {
            ""
        } else {
            words::film::missing(each)
        };
        Choice {
            is_possible,
            detail: Some(missing.to_owned()),
            ..Choice::new(each, each.name(), words::film::subject(each))
        }
    });
    let sheet = html! { <Sheet studio={studio.clone()} film={chosen} {drawing} {drawn} {page} /> };
    html! {
        <div class="handout-maker" data-testid="handout" data-ready={is_ready.to_string()}>
            <div class="handout-preview" tabindex="0" role="group" aria-label={handout::preview()}>{ sheet.clone() }</div>
            <div class="film-choices">
                { choices(("handout-of", film::show()), subjects.into(), *subject, &subject) }
                if public.is_none() {
                    <label>
                        { handout::public_address() }
                        <input type="text" inputmode="url" data-testid="public-address" placeholder="example.org/glassraft/"
                            aria-invalid={is_wrong.to_string()} value={(*typed).clone()} {oninput} />
                    </label>
                    <p>{ handout::why_address() }</p>
                }
                <button type="button" class="primary" data-testid="print-handout" disabled={!is_ready} onclick={|_| browser::print()}>{ handout::print() }</button>
                <p>{ handout::print_note() }</p>
                if let Some(error) = failure { <p class="problem" role="alert">{ film::failure(error).text() }</p> }
            </div>
            // A dialog is printed as it is seen, on one page.
            { create_portal(html! { <div class="printed">{ sheet }</div> }, body().into()) }
        </div>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_is_read_as_people_type_it() {
        for (typed, expected) in [
            ("example.org/raft/", Some("https://example.org/raft/")),
            (" http://example.org/#seed=7 ", Some("http://example.org/")),
            ("file:///glassraft.html", None),
            ("our course", None),
            ("", None),
        ] {
            assert_eq!(page_address(typed).as_deref(), expected, "{typed}");
        }
    }
}
