//! The copies of the run that a video or a handout is made of.

use std::cell::Cell;
use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::model::{Notice, VideoSubject};
use crate::session::{SessionCommand, Studio, Video, use_store};
use crate::texts::{Phrase, video};
use crate::ui::shared::dates;
use crate::ui::shared::widgets::PtrEq;
use crate::words;

#[derive(PartialEq, Properties)]
pub(super) struct StudioProps {
    pub(super) studio: PtrEq<Studio>,
    /// The video that is chosen at first.
    pub(super) first: PtrEq<Video>,
}

/// Pauses the run, and prepares the videos about its moment. Until they are there, the error says why they are not.
#[hook]
pub(super) fn use_studio() -> Result<PtrEq<Studio>, String> {
    let store = use_store();
    let studio = use_state(|| Err(video::preparing().to_owned()));
    let set = studio.setter();
    use_effect_with((), move |()| {
        if store.view().playing {
            store.send(SessionCommand::TogglePlay);
        }
        let is_open = Rc::new(Cell::new(true));
        let is_wanted = Rc::clone(&is_open);
        spawn_local(async move {
            match Studio::open(&store, &is_wanted).await {
                Ok(Some(opened)) => set.set(Ok(PtrEq(Rc::new(opened)))),
                Ok(None) => {}
                Err(error) => set.set(Err(dates::notice(&Notice::CommandFailed(error)).text())),
            }
        });
        move || is_open.set(false)
    });
    (*studio).clone()
}

/// The video about a subject, if the run has one.
pub(super) fn video_of(studio: &Studio, subject: VideoSubject) -> Option<&Rc<Video>> {
    studio.videos.iter().find(|video| video.subject == subject)
}

pub(super) fn title(studio: &Studio, video: &Video) -> Phrase {
    let scene = studio.lesson();
    let lesson = scene
        .as_ref()
        .map(|scene| scene.played.title.to_string())
        .unwrap_or_default();
    words::video::title(video.subject, video.written.as_ref(), &lesson)
}
