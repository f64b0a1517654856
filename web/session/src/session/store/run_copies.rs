//! Copies of the run and of its lesson, from which videos are drawn. The app's own run is left alone.

use std::cell::Cell;
use std::rc::Rc;

use glassraft_lessons::lesson::{LessonSource, ViewKind};
use glassraft_share::{Position, link};

use crate::browser;
use crate::model::{CommandError, PageView, Speed};
use crate::session::cluster::player::Player;
use crate::session::learn::coursework::Coursework;
use crate::session::learn::lesson_preparation::LessonOpening;
use crate::session::learn::lesson_view::LessonView;
use crate::session::shared::video::{self, AHEAD_US, Shot, Video};
use crate::session::state::Session;
use crate::session::view::View;
use crate::words::lecture_parts::Staging;

use super::Store;

/// How long a copy is computed at a time, in ms.
const BUDGET_MS: f64 = 20.0;

/// The videos about the shown moment, and the stores that show their pictures.
pub struct RunCopies {
    pub videos: Vec<Rc<Video>>,
    run: Store,
    lesson: Option<Store>,
}

impl RunCopies {
    /// Repeats the run to some seconds after the shown moment, so that a write or an election that is under way ends.
    /// `None` if `is_wanted` became false meanwhile.
    pub async fn open(page: &Store, is_wanted: &Cell<bool>) -> Result<Option<Self>, CommandError> {
        let (recording, shown, source) = page.query(|session| {
            let source = session
                .coursework
                .lesson()
                .map(|played| played.source.clone());
            (
                session.recording().clone(),
                session.player.playback.shown(),
                source,
            )
        });
        let end = Position {
            events: u64::MAX,
            at: shown.at + AHEAD_US,
        };
        let mut copy = Session::from(Player::open(recording, Some(end), false)?);
        if !finish(&mut copy, is_wanted).await? {
            return Ok(None);
        }
        let mut videos = video::of_run(copy.run(), shown);
        let mut lesson = None;
        if let Some(source) = source {
            let mut played = Session::from(Coursework::open_lesson(source, LessonOpening::Start)?);
            if !finish(&mut played, is_wanted).await? {
                return Ok(None);
            }
            videos.extend(video::of_lesson(&mut played));
            let original = page.view();
            let store = projected(played, page, original.view_choice.chosen());
            // While the lesson asks about a table or a generated question, that is drawn in place of the run.
            store.adjust(|view| {
                view.table.clone_from(&original.table);
                view.screen = original.screen.clone();
            });
            lesson = Some(store);
        }
        let run = projected(copy, page, Some(page.view().picture));
        run.adjust(|view| view.view_choice.see_as(page.view().seen_by()));
        Ok(Some(Self {
            videos: videos.into_iter().map(Rc::new).collect(),
            run,
            lesson,
        }))
    }

    /// The video of a part of a lecture.
    pub fn of_part(page: &Store, staging: Staging) -> Result<Self, CommandError> {
        let mut played = Session::from(Coursework::open_lesson(
            staging.lesson,
            LessonOpening::Start,
        )?);
        played.finish_opening()?;
        let videos = Vec::from_iter(video::of_lesson(&mut played).map(Rc::new));
        let store = projected(played, page, None);
        store.adjust(|view| {
            view.table = staging.table;
            view.screen = staging.screen;
        });
        Ok(Self {
            videos,
            run: store.clone(),
            lesson: Some(store),
        })
    }

    /// What the lesson shows, if the video is of one.
    pub fn lesson(&self) -> Option<LessonView> {
        self.lesson.as_ref()?.query(Session::lesson_view)
    }

    /// A store that shows a picture, until the next one is asked for. A step of the app has its own caption. Otherwise, a film is
    /// captioned by its phases, whereas a picture on paper has the sentence about its exact moment.
    pub fn show(&self, shot: &Shot, is_film: bool) -> Result<Store, CommandError> {
        let store = self.store(shot);
        let mut view = (*store.view()).clone();
        let mut borrowed = store.0.session.borrow_mut();
        let session = &mut *borrowed;
        if let Some(pause) = shot.pause {
            session
                .coursework
                .show_pause_at(pause, &mut session.player)?;
        }
        let run = session.player.branches.run();
        session
            .player
            .playback
            .show_with_replies(run, shot.moment());
        // The lesson does not override a view that was chosen for all its pictures.
        view.view_choice.forget_lesson();
        // A run with simulated clients is not captioned by its phases, which skip most of their writes and so may miss the video's subject.
        if is_film && shot.text.is_none() && session.player.playback.frame().workload.clients == 0 {
            let directions = session.player.directions();
            session
                .player
                .playback
                .look_ahead(&session.player.branches, &directions, || false);
            session.player.tell(Speed::default(), true);
        }
        if let Some(step) = &shot.still {
            session
                .player
                .playback
                .tell_step(session.player.branches.run(), step.clone());
        }
        drop(borrowed);
        store.show_detached(view);
        Ok(store.clone())
    }

    /// The fragment of an address that opens the moment of a picture; `None` if it is too long for a link.
    pub fn fragment(&self, shot: &Shot) -> Option<String> {
        self.store(shot).query(|session| match shot.pause {
            Some(pause) => {
                let lesson = session.coursework.lesson()?.fragment.as_ref()?;
                Some(LessonSource::with_pause(lesson, pause))
            }
            None => {
                let run = link::encode(session.recording()).ok()?;
                Some(link::with_moment(&run, shot.moment()))
            }
        })
    }

    fn store(&self, shot: &Shot) -> &Store {
        let lesson = if shot.pause.is_some() {
            self.lesson.as_ref()
        } else {
            None
        };
        lesson.unwrap_or(&self.run)
    }
}

/// Lets a session finish its work. In between, the app draws and takes clicks. Returns whether it is still wanted.
async fn finish(session: &mut Session, is_wanted: &Cell<bool>) -> Result<bool, CommandError> {
    while session.is_busy() && is_wanted.get() {
        browser::next_task().await;
        let end = browser::now_ms() + BUDGET_MS;
        session.continue_work(|| browser::now_ms() >= end)?;
    }
    Ok(is_wanted.get())
}

/// A store that shows a session as a projector does, in the voice of the app. Without a `picture`, each pause has
/// that of its lesson.
fn projected(session: Session, page: &Store, picture: Option<ViewKind>) -> Store {
    let store = Store::detached(session);
    store.adjust(|view| {
        view.page = PageView::Presenting;
        view.voice = page.view().voice;
        view.view_choice.choose(picture);
    });
    store
}

impl Store {
    /// Changes the view of a store that no component shows yet.
    pub(super) fn adjust(&self, change: impl FnOnce(&mut View)) {
        change(Rc::make_mut(&mut self.0.view.borrow_mut()));
    }
}
