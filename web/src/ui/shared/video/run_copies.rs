//! The copies of the run that a video or a handout is made of.

use std::cell::Cell;
use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::model::{Notice, VideoSubject};
use crate::session::{RunCopies, SessionCommand, Video, use_store};
use crate::texts::{Phrase, video};
use crate::ui::shared::dates;
use crate::ui::shared::widgets::PtrEq;
use crate::words;

#[derive(PartialEq, Properties)]
pub(super) struct RunCopiesProps {
    pub(super) copies: PtrEq<RunCopies>,
    /// The video that is chosen at first.
    pub(super) first: PtrEq<Video>,
}

/// Pauses the run, and prepares the videos about its moment. Until they are there, the error says why they are not.
#[hook]
pub(super) fn use_run_copies() -> Result<PtrEq<RunCopies>, String> {
    let store = use_store();
    let copies = use_state(|| Err(video::preparing().to_owned()));
    let set = copies.setter();
    use_effect_with((), move |()| {
        if store.view().playing {
            store.send(SessionCommand::TogglePlay);
        }
        let is_open = Rc::new(Cell::new(true));
        let is_wanted = Rc::clone(&is_open);
        spawn_local(async move {
            match RunCopies::open(&store, &is_wanted).await {
                Ok(Some(opened)) => set.set(Ok(PtrEq(Rc::new(opened)))),
                Ok(None) => {}
                Err(error) => set.set(Err(dates::notice(&Notice::CommandFailed(error)).text())),
            }
        });
        move || is_open.set(false)
    });
    (*copies).clone()
}

/// The video about a subject, if the run has one.
pub(super) fn video_of(copies: &RunCopies, subject: VideoSubject) -> Option<&Rc<Video>> {
    copies.videos.iter().find(|video| video.subject == subject)
}

pub(super) fn title(copies: &RunCopies, video: &Video) -> Phrase {
    let copy = copies.lesson();
    let lesson = copy
        .as_ref()
        .map(|copy| copy.played.title.to_string())
        .unwrap_or_default();
    words::video::title(video.subject, video.written.as_ref(), &lesson)
}

/// The write or the election, whichever began later. A lesson with charts is about neither.
pub(super) fn default_video(copies: &RunCopies) -> Option<&Rc<Video>> {
    let short = [VideoSubject::Write, VideoSubject::Election].map(|of| video_of(copies, of));
    let all = short.into_iter().flatten();
    let newest = all.max_by_key(|video| video.shots[0].moment().events);
    let has_charts = copies
        .lesson()
        .is_some_and(|it| it.charts.iter().any(Option::is_some));
    match newest {
        Some(video) if !has_charts => Some(video),
        _ => copies.videos.last(),
    }
}
