//! The copies of the run that a film or a handout is made of.

use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::model::{FilmSubject, Notice};
use crate::session::{Film, SessionCommand, Studio, use_store};
use crate::texts::Phrase;
use crate::ui::widgets::PtrEq;
use crate::words;

/// Pauses the run, and prepares the films about its moment. `None` until they are there.
#[hook]
pub(super) fn use_studio() -> Option<PtrEq<Studio>> {
    let store = use_store();
    let studio = use_state(|| None);
    let set = studio.setter();
    use_effect_with((), move |()| {
        if store.view().playing {
            store.send(SessionCommand::TogglePlay);
        }
        spawn_local(async move {
            match Studio::open(&store).await {
                Ok(opened) => set.set(Some(PtrEq(Rc::new(opened)))),
                Err(error) => store.send(SessionCommand::ShowNotice(Notice::CommandFailed(error))),
            }
        });
    });
    (*studio).clone()
}

/// The film about a subject, if the run has one.
pub(super) fn film_of(studio: &Studio, subject: FilmSubject) -> Option<&Rc<Film>> {
    studio.films.iter().find(|film| film.subject == subject)
}

pub(super) fn title(studio: &Studio, film: &Film) -> Phrase {
    let scene = studio.scene();
    let lesson = scene.as_ref().map_or("", |scene| &scene.played.title);
    words::film::title(film.subject, film.written.as_ref(), lesson)
}
