//! The address of what is shown.

use glassraft_assignments::Work;
use glassraft_share::link;

use crate::browser;
use crate::model::{Author, PageView, Screen};
use crate::session::state::Session;
use crate::session::view::View;
use crate::storage::{Bookmark, Lifetime};

use super::Store;
use super::draft_note;
use super::history_note::HistoryNote;
use super::run_link::RunLink;

impl Store {
    /// Writes what is shown to the address: the run, or the lesson. While it is paused, the link
    /// holds the moment.
    pub(super) fn update_address(&self, session: &Session, view: &View) {
        self.note_run_in_history(session, view);
        if let Some(plan) = self.lecture().followed_plan(view) {
            let place = plan.place.add_to(&plan.fragment);
            return self.0.address_bar.set(view.address_of(&place, view.page));
        }
        if let Some(cover) = self.cover_fragment(view) {
            self.0.exceeds_link.set(false);
            return self.0.address_bar.set(view.page.add_to(&cover));
        }
        // The address of a live page opens the cluster again, and that of a served file the file.
        if session.remote.is_some() || session.player.origin.backup().is_some() {
            let file = self.0.served_file.borrow();
            let address = file.as_ref().map_or_else(
                || view.page.add_to("").replace('&', ""),
                |name| format!("file={name}"),
            );
            self.0.address_bar.set(address);
        }
        if session.is_busy() || session.remote.is_some() {
            return;
        }
        let fragment = if view.playing {
            let lesson = session.coursework.scripted_fragment(&session.player);
            lesson.or_else(|| session.coursework.with_run(self.run_fragment(session)?))
        } else {
            self.moment_fragment(session)
        };
        self.0.exceeds_link.set(fragment.is_none());
        if !session.player.origin.has_real_data()
            && let Some(fragment) = fragment
        {
            self.0
                .address_bar
                .set(view.address_of(&fragment, view.page));
        }
    }

    pub(super) fn note_run_in_history(&self, session: &Session, view: &View) {
        let way_back = (!self.has_own_run()).then(|| self.way_back(view));
        let note = HistoryNote::of(session, view, way_back);
        self.0
            .address_bar
            .set_state(serde_json::to_string(&note).expect("a note is plain data"));
    }

    /// Notes what is shown, so that it comes back after the browser has been closed.
    pub(super) fn leave_bookmark(&self, session: &Session, view: &View) {
        if view.page != PageView::Embedded {
            if session.is_kept() {
                draft_note::keep(view);
            }
            let bar = &self.0.address_bar;
            Bookmark::leave(
                bar.fragment(),
                bar.state(),
                lifetime(session, view, self.lecture().plan().is_some()),
            );
        }
    }

    /// Keeps the line that is being typed into the console.
    pub fn keep_console_line(&self, line: &str) {
        let view = self.view();
        let session = self.0.session.borrow();
        if view.page != PageView::Embedded && session.is_kept() {
            draft_note::keep_console_line(view.run_key, line);
            self.leave_bookmark(&session, &view);
        }
    }

    /// The line that was last being typed into the console of the shown run, perhaps on the previous page of this tab.
    pub fn kept_console_line(&self) -> Option<String> {
        draft_note::console_line_for(self.view().run_key)
    }

    /// The address that opens the run.
    pub fn address(&self) -> String {
        if !self.0.session.borrow().is_kept() {
            self.address_of_moment(PageView::Full)
        } else {
            browser::address_with(&self.0.address_bar.fragment())
        }
    }

    /// The address that opens the shown moment in this `PageView`. If it is too long for a link,
    /// this is the last one that was not.
    pub fn address_of_moment(&self, page: PageView) -> String {
        if let Some(cover) = self.cover_fragment(&self.view()) {
            return browser::address_with(&page.add_to(&cover));
        }
        let session = self.0.session.borrow();
        let moment = if session.is_busy() {
            None
        } else {
            self.moment_fragment(&session)
        };
        let fragment = moment.unwrap_or_else(|| self.last_fragment());
        browser::address_with(&self.view().address_of(&fragment, page))
    }

    /// The last fragment, without the view of the run and without the `PageView`.
    pub(super) fn last_fragment(&self) -> String {
        let fragment = link::fragment_of(&self.0.address_bar.fragment());
        PageView::split(&fragment).0.to_owned()
    }

    /// The lesson at its present pause, or the run at the shown moment; `None` if it is too long for
    /// a link.
    pub(super) fn moment_fragment(&self, session: &Session) -> Option<String> {
        session
            .coursework
            .scripted_fragment(&session.player)
            .or_else(|| {
                let run = self.run_fragment(session)?;
                session
                    .coursework
                    .with_run(link::with_moment(&run, session.player.playback.shown()))
            })
    }

    /// Setup, seed and actions of the run; `None` if they are too long for a link.
    fn run_fragment(&self, session: &Session) -> Option<String> {
        let branch = session.player.branch();
        let actions = session.recording().actions.len();
        let mut linked = self.0.linked.borrow_mut();
        let rewrites = session.player.rewrites();
        let is_same = |link: &RunLink| {
            (link.branch, link.actions, link.rewrites) == (branch, actions, rewrites)
        };
        if !linked.as_ref().is_some_and(is_same) {
            *linked = Some(RunLink {
                branch,
                actions,
                rewrites,
                fragment: link::encode(session.recording()).ok(),
            });
        }
        linked.as_ref().and_then(|link| link.fragment.clone())
    }
}

/// For how long the screen comes back after its tab has been closed.
fn lifetime(session: &Session, view: &View, has_lecture: bool) -> Lifetime {
    let comes_back = match &view.screen {
        Screen::OwnRun => session.is_kept() && (!session.player.is_unchanged() || has_lecture),
        Screen::Example(back) => {
            let hand_in = back.fragment.as_deref().and_then(Work::from_fragment);
            session.is_kept() && hand_in.is_none()
        }
        Screen::Lesson
        | Screen::Task
        | Screen::Slide
        | Screen::Trial(_)
        | Screen::TableExample
        | Screen::ChangeLesson(_)
        | Screen::ExploreLesson(_) => session.is_kept(),
        Screen::SideBySide(_)
        | Screen::Table
        | Screen::TableVote
        | Screen::Change(_)
        | Screen::Timing(_)
        | Screen::Explore(_)
        | Screen::Practice(_)
        | Screen::Experiment(_) => true,
        // The link that a student has handed in holds their name and their answers, which the teacher's browser must not keep.
        Screen::Assignment(open) => !matches!(open.author, Author::Linked(_)),
        Screen::Learn => view.quiz.is_some(),
        // These screens only offer others, and a trace is a file that the user would have to open again.
        Screen::Exam | Screen::Teach | Screen::Changes | Screen::Trace => false,
    };
    if !comes_back {
        Lifetime::Tab
    } else if view.page == PageView::Presenting || has_lecture {
        Lifetime::Presentation
    } else {
        Lifetime::UntilReplaced
    }
}
