//! The store: the session behind commands and views, and the loop that drives it.

mod address_bar;
mod addresses;
mod assignment;
mod change;
mod class;
mod commands;
mod draft_note;
mod exam;
mod experiment;
mod files;
mod fragments;
mod frames;
mod handlers;
mod history_note;
mod hooks;
mod initial_state;
mod lab_trace;
mod language;
mod learning;
mod lecture;
mod live;
mod loop_state;
mod navigation;
mod opening;
mod owners;
mod plan;
mod progress;
mod renewal;
mod run_copies;
mod run_link;
mod saving;
mod shelf;
mod switching_runs;
// Natively, this crate is only compiled for its own tests and for those of the components.
#[cfg(not(target_family = "wasm"))]
mod without_browser;

pub use change::Part;
pub use hooks::{
    use_branches, use_class, use_clock, use_exam, use_lecture, use_store, use_traffic, use_view,
};
pub use language::{load_language, take_wanted_language};
pub use run_copies::RunCopies;

use std::cell::{Cell, RefCell};
use std::rc::{Rc, Weak};
use wasm_bindgen_futures::spawn_local;

use glassraft_lessons::lesson::ViewKind;
use glassraft_share::link;
use gloo::events::EventListener;
use gloo::utils::{document, window};

use crate::browser::{self, Connection};
use crate::model::{Day, PageView, Screen, Speed, Theme, ViewChoice};
use crate::storage::{Autosave, SessionStorage, StartupState, latest_progress, stored_progress};
use crate::texts::{self, Voice};

use super::clock::{Clock, SteadyPace};
use super::cluster::why_state::WhyState;
use super::command::SessionCommand;
use super::exam::ExamState;
use super::state::Session;
use super::teach::class::ClassState;
use super::teach::lecture::LectureState;
use super::throttled_view::{throttled_view, window_start};
use super::view::{Projection, ThrottledView, View};
use address_bar::AddressBar;
use change::Change;
use history_note::HistoryNote;
use initial_state::{Opened, initial_session, is_covered, recovered_own_run};
use loop_state::LoopState;
use run_link::RunLink;
use shelf::{KeptRun, Shelf};

/// A component's wish to hear of changes.
#[derive(Clone)]
struct Listener {
    id: u64,
    /// The least change that matters to the component.
    interest: Change,
    part: Part,
    hear: Rc<dyn Fn(&Store)>,
}

/// The store of the app. A clone is the same store.
#[derive(Clone)]
pub struct Store(Rc<Inner>);

impl PartialEq for Store {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

struct Inner {
    session: RefCell<Session>,
    view: RefCell<Rc<View>>,
    clock: RefCell<Rc<Clock>>,
    listeners: RefCell<Vec<Listener>>,
    next_listener: Cell<u64>,
    frames: RefCell<LoopState>,
    /// When the throttled view was renewed.
    throttled_at_ms: Cell<f64>,
    address_bar: AddressBar,
    /// The last link that was made.
    linked: RefCell<Option<RunLink>>,
    /// Whether the run has too many actions for a link, so that the fragment is older.
    exceeds_link: Cell<bool>,
    /// The command that has found no room for its branch, until the user makes room.
    awaiting_room: RefCell<Option<SessionCommand>>,
    autosave: Autosave,
    page_listeners: RefCell<Vec<EventListener>>,
    /// The connection to the process that lets phones vote.
    class_connection: RefCell<Option<Connection>>,
    lecture: RefCell<Rc<LectureState>>,
    class: RefCell<Rc<ClassState>>,
    exam: RefCell<Rc<ExamState>>,
    shelf: RefCell<Shelf>,
    /// The name under which `glassraft open` serves the backup that was opened last.
    served_file: RefCell<Option<String>>,
}

impl Store {
    /// Restores the session of the startup state, or else opens the run of the address.
    pub fn open(startup: StartupState) -> Self {
        let mut own = startup.own_run.and_then(recovered_own_run);
        let initial = match own.take_if(|_| is_covered()) {
            Some(run) => Opened {
                run,
                notice: startup.notice,
                speed: None,
            },
            None => initial_session(startup.session, startup.notice),
        };
        let store = Self::with_session(initial, own, startup.storage);
        store.resume_plan();
        store.leave_bookmark(&store.0.session.borrow(), &store.view());
        store
    }

    /// A store that shows a run. `own` is the user's own run, if that was set aside.
    fn with_session(initial: Opened, own: Option<KeptRun>, storage: SessionStorage) -> Self {
        let KeptRun {
            key,
            mut session,
            screen,
            id,
            playing,
            view_choice,
            quiz,
            ..
        } = initial.run;
        let note = HistoryNote::read();
        session.coursework.judge_task(&mut session.player);
        let autosave = Autosave::new(storage);
        autosave.start_session(id);
        let speed = initial.speed.unwrap_or_default();
        session.player.tell(speed, playing);
        let mut view = View {
            page: PageView::split(&browser::fragment()).1,
            came_from: if screen == Screen::OwnRun {
                Screen::OwnRun
            } else {
                Screen::Learn
            },
            screen,
            run_key: key,
            drawer: initial_state::first_drawer(&session),
            playing,
            speed,
            notice: initial.notice.map(Rc::new),
            voice: initial_state::stored_voice(session.setup().system),
            theme: initial_state::stored_theme(),
            reduced_motion: browser::prefers_reduced_motion(),
            progress: Rc::new(stored_progress().unwrap_or_default()),
            today: browser::today(),
            quiz: quiz.or_else(|| note.as_ref()?.quiz_result()),
            ..first_view(&session)
        };
        if let Some(draft) = draft_note::kept_for(key) {
            view.form_mut().draft = draft;
        }
        view.view_choice.choose_from(&browser::whole_fragment());
        view.view_choice = view_choice.unwrap_or(view.view_choice);
        update_picture(&mut view, &mut session);
        if session.player.seen_by.is_some() {
            view.throttled = Rc::new(throttled_view(&session));
        }
        if view.page != PageView::Embedded {
            progress::record_advances(&mut session, &mut view);
        }
        browser::set_root_attribute("data-theme", view.theme.name());
        let store = Self::new(
            session,
            view,
            AddressBar::new(browser::fragment()),
            autosave,
        );
        store.0.address_bar.accept();
        if let Some(run) = own.filter(|_| !store.has_own_run()) {
            store.storage().set_aside(run.id.as_deref());
            store.shelf().own = Some(run.key);
            store.shelf().put(run);
        }
        let mut opened = (*store.view()).clone();
        store.open_cover_of_address(note.as_ref(), &mut opened);
        store.project(&mut opened);
        opened.has_former = store.shelf().previous().is_some();
        store.note_run_in_history(&store.0.session.borrow(), &opened);
        store.0.view.replace(Rc::new(opened));
        store.listen_to_page();
        store.connect_class();
        store.schedule_frame();
        store
    }

    fn new(session: Session, view: View, address_bar: AddressBar, autosave: Autosave) -> Self {
        let shelf = RefCell::new(Shelf::new(view.run_key, view.screen.clone()));
        Self(Rc::new(Inner {
            clock: RefCell::new(Rc::new(clock_of(&session))),
            session: RefCell::new(session),
            view: RefCell::new(Rc::new(view)),
            listeners: RefCell::default(),
            next_listener: Cell::default(),
            frames: RefCell::default(),
            throttled_at_ms: Cell::default(),
            address_bar,
            linked: RefCell::default(),
            exceeds_link: Cell::default(),
            awaiting_room: RefCell::default(),
            autosave,
            page_listeners: RefCell::default(),
            class_connection: RefCell::default(),
            lecture: RefCell::default(),
            class: RefCell::default(),
            exam: RefCell::default(),
            shelf,
            served_file: RefCell::default(),
        }))
    }

    /// A store that neither plays nor saves its session, and leaves the address alone.
    fn detached(session: Session) -> Self {
        let view = first_view(&session);
        let autosave = Autosave::new(SessionStorage::default());
        Self::new(session, view, AddressBar::new(String::new()), autosave)
    }

    /// The current view.
    pub fn view(&self) -> Rc<View> {
        Rc::clone(&self.0.view.borrow())
    }

    /// The shown time, with the messages and timers at that time.
    pub fn clock(&self) -> Rc<Clock> {
        Rc::clone(&self.0.clock.borrow())
    }

    /// Reads what the view does not contain. The session is borrowed meanwhile, so `query` must not send a command.
    pub fn query<T>(&self, query: impl FnOnce(&Session) -> T) -> T {
        query(&self.0.session.borrow())
    }

    /// Whether the run has too many actions for a link.
    pub fn exceeds_link(&self) -> bool {
        self.0.exceeds_link.get()
    }

    /// The saved sessions.
    pub fn storage(&self) -> SessionStorage {
        self.0.autosave.storage().clone()
    }

    /// Updates everything that depends on a change to the session or the view, and publishes the result.
    fn conclude(&self, view: View, renews_throttled: bool) {
        self.conclude_silently(view, renews_throttled);
        self.notify(Change::State);
    }

    /// Updates everything that depends on a change to the session or the view, without telling the components.
    fn conclude_silently(&self, mut view: View, renews_throttled: bool) {
        let is_urgent = self.settle(&mut view);
        self.set_clock(None, true);
        self.renew(view, renews_throttled || is_urgent);
    }

    /// Brings a view up to date with the session, and makes it the current one.
    fn renew(&self, mut view: View, renews_throttled: bool) {
        self.refresh(&mut view, renews_throttled);
        self.send_remote_requests();
        self.0.view.replace(Rc::new(view));
        if renews_throttled {
            self.save_soon();
        }
    }

    /// Sets the clock to the shown moment.
    fn set_clock(&self, steady: Option<SteadyPace>, renews_coarse: bool) {
        let mut clock = clock_of(&self.0.session.borrow());
        clock.steady = steady;
        if !renews_coarse {
            clock.coarse_now = self.clock().coarse_now;
        }
        self.0.clock.replace(Rc::new(clock));
    }

    /// Shows the session's moment in a store that no component listens to.
    fn show_detached(&self, mut view: View) {
        update(&mut view, &mut self.0.session.borrow_mut(), true);
        self.set_clock(None, true);
        self.0.view.replace(Rc::new(view));
    }

    /// Judges the task, records the student's progress, and pauses the run if it has arrived. Returns whether the throttled
    /// part of the view has to show the result at once.
    fn settle(&self, view: &mut View) -> bool {
        let session = &mut *self.0.session.borrow_mut();
        session.start_newcomer();
        session.player.stop_at_limit();
        session.futures.drop_if_stale(&session.player);
        session.coursework.judge_task(&mut session.player);
        let has_advanced = progress::record_advances(session, view);
        // A run stays on the screen if its lesson or its task cannot be opened.
        if matches!(view.screen, Screen::Lesson | Screen::Task)
            && !session.coursework.has_lesson()
            && session.coursework.task().is_none()
        {
            view.screen = Screen::Example(Rc::new(self.way_back(view)));
            self.shelf().owner = view.screen.clone();
        }
        let is_held = session.player.playback.take_hold();
        let has_arrived = session.player.playback.wait_mut().take_pause_request() || is_held;
        view.playing &= !has_arrived;
        view.is_held = (view.is_held || is_held) && !view.playing;
        has_advanced || has_arrived
    }

    /// Updates the view and the address from the session.
    fn refresh(&self, view: &mut View, renews_throttled: bool) {
        let mut session = self.0.session.borrow_mut();
        self.project(view);
        update(view, &mut session, renews_throttled);
        view.has_former = self.shelf().previous().is_some();
        if renews_throttled {
            self.change_lecture(|lecture| lecture.follow_view(view));
            self.project(view);
            // The run waits behind a slide.
            view.playing &= !view.shows_slide();
            self.update_address(&session, view);
            self.leave_bookmark(&session, view);
            view.reduced_motion = browser::prefers_reduced_motion();
            self.0.throttled_at_ms.set(browser::now_ms());
        }
    }

    /// Tells the components that are interested in a change.
    fn notify(&self, change: Change) {
        self.notify_where(|listener| listener.interest <= change);
    }

    fn notify_where(&self, is_concerned: impl Fn(&Listener) -> bool) {
        // A listener may add or remove others.
        let listeners = self.0.listeners.borrow();
        let interested = listeners.iter().filter(|listener| is_concerned(listener));
        let interested = Vec::from_iter(interested.cloned());
        drop(listeners);
        for listener in interested {
            (listener.hear)(self);
        }
    }

    /// Shows what another tab has stored, and the questions of a new day.
    fn reload_progress(&self) {
        let mut view = (*self.view()).clone();
        view.progress = Rc::new(latest_progress(&view.progress));
        view.today = browser::today();
        self.conclude(view, false);
    }

    /// Follows an address in which only the view has changed.
    fn show_view_of_address(&self) {
        let address = browser::whole_fragment();
        if let Some(picture) = link::picture_of(&address).and_then(|name| ViewKind::parse(&name)) {
            self.send(SessionCommand::ShowView(picture));
        }
        let view = self.view();
        let wanted = link::witness_of(&address);
        let is_enlarged = link::has_whole_catalog(&address);
        if is_enlarged != view.view_choice.has_enlarged_catalogs() {
            self.send(SessionCommand::EnlargeCatalogs(is_enlarged));
        }
        if wanted != view.seen_by() && (wanted.is_some() || view.throttled.lesson.is_none()) {
            self.send(SessionCommand::SeeAs(wanted));
        }
    }

    fn listen_to_page(&self) {
        let on_visibility = self.weakly(|store| {
            store.schedule_frame();
            if browser::is_hidden() {
                store.0.address_bar.write_waiting();
                store.save_now();
            } else {
                store.reload_progress();
            }
        });
        let on_sight = self.weakly(Self::schedule_frame);
        let on_storage = self.weakly(Self::reload_progress);
        let on_leave = self.weakly(|store| {
            store.0.address_bar.write_waiting();
            store.save_now();
        });
        let on_address = self.weakly(|store| {
            // Some browsers send this event also when the app itself changes the address.
            if store.0.address_bar.take_change() {
                store.send(SessionCommand::OpenAddress);
            } else {
                store.show_view_of_address();
            }
            spawn_local(store.clone().show_wanted_language());
        });
        *self.0.page_listeners.borrow_mut() = vec![
            EventListener::new(&document(), "visibilitychange", move |_| on_visibility()),
            EventListener::new(&window(), "glassraft-sight", move |_| on_sight()),
            EventListener::new(&window(), "hashchange", move |_| on_address()),
            EventListener::new(&window(), "pagehide", move |_| on_leave()),
            EventListener::new(&window(), "storage", move |_| on_storage()),
        ];
    }

    /// A callback that does not keep the store alive.
    fn weakly(&self, function: impl Fn(&Self) + 'static) -> impl Fn() + 'static {
        let store = Rc::downgrade(&self.0);
        move || {
            if let Some(inner) = Weak::upgrade(&store) {
                function(&Self(inner));
            }
        }
    }
}

fn clock_of(session: &Session) -> Clock {
    let player = &session.player;
    Clock {
        now: player.playback.now(),
        coarse_now: player.playback.now(),
        end: player.visible_end(),
        window_start: window_start(player),
        frame: player.playback.frame().clone(),
        steady: None,
    }
}

/// The view of a session that is not played.
fn first_view(session: &Session) -> View {
    let throttled = Rc::new(throttled_view(session));
    View {
        page: PageView::default(),
        picture: ViewKind::default(),
        view_choice: ViewChoice::default(),
        screen: if session.coursework.has_lesson() {
            Screen::Lesson
        } else if session.coursework.task().is_some() {
            Screen::Task
        } else {
            Screen::OwnRun
        },
        came_from: Screen::OwnRun,
        prompt: None,
        form: Rc::default(),
        projection: Projection::default(),
        table: None,
        why: WhyState::default(),
        trace: None,
        search: None,
        drawer: None,
        shows_all: false,
        steps_through: false,
        inspection: None,
        has_former: false,
        fresh_run: None,
        start: session.player.origin.start(),
        setup: Rc::new(session.setup().clone()),
        runs: 0,
        run_key: 0,
        playing: false,
        is_held: false,
        speed: Speed::default(),
        step_kind: None,
        live: session.player.playback.is_live(),
        busy: session.is_busy(),
        now: throttled.now,
        replay: session.replay_status(),
        frame: throttled.frame.clone(),
        replies: Rc::clone(&session.player.playback.picture().replies),
        entries: Rc::default(),
        input_reader: None,
        files: Rc::default(),
        notice: None,
        voice: Voice::default(),
        theme: Theme::default(),
        language: texts::language(),
        reduced_motion: false,
        progress: Rc::default(),
        today: Day(0),
        quiz: None,
        throttled,
    }
}

/// Updates what the view shows of the session.
fn update(view: &mut View, session: &mut Session, renew_throttled: bool) {
    session.undo.finish_step(&session.player);
    session.coursework.follow_language();
    if let Some(notice) = session.player.notice.take() {
        view.notice = Some(Rc::new(notice));
    }
    // A lesson can play the same faults in another setup.
    if *view.setup != *session.setup() {
        view.setup = Rc::new(session.setup().clone());
    }
    update_picture(view, session);
    let has_new_caption = update_caption(view, session);
    view.live = session.player.playback.is_live();
    view.busy = session.is_busy();
    view.now = session.player.playback.now();
    view.replay = session.replay_status();
    view.frame = session.player.playback.frame().clone();
    view.replies = Rc::clone(&session.player.playback.picture().replies);
    if !is_same(session.entries(), &view.entries) {
        view.entries = Rc::new(session.entries().cloned().collect());
    }
    view.input_reader = session.player.console.entry_reading_input();
    if renew_throttled || has_new_caption || session.player.seen_by != view.seen_by() {
        let files = session
            .files()
            .iter()
            .map(|(name, bytes)| (name.to_owned(), bytes.len()));
        view.files = Rc::new(files.collect());
        let throttled = reuse_unchanged(throttled_view(session), &view.throttled);
        view.throttled = Rc::new(throttled);
    }
    view.close_outdated_answer(&session.player);
}

/// Returns whether another phase or outcome is told than the view has, which has to appear together with its picture.
fn update_caption(view: &View, session: &mut Session) -> bool {
    // A command can let time pass while the run is paused.
    let has_begun =
        session.player.playback.now() != view.now || session.player.playback.told().phase.is_some();
    let is_moving = view.playing || session.player.needs_time() && has_begun;
    session.player.voice = view.voice;
    session.player.is_presented = view.page == PageView::Presenting;
    session.player.tell(view.speed, is_moving);
    if session.player.playback.is_gliding() || view.report().is_some() {
        return false;
    }
    session.player.playback.notice_quiet(view.setup.system);
    let told = session.player.playback.told();
    let known = &view.throttled.insight;
    session.player.seen_by.is_none()
        && (told.phase.as_ref().map(Rc::as_ptr) != known.phase.as_ref().map(Rc::as_ptr)
            || told.outcome != known.outcome
            || told.course != known.course)
}

fn update_picture(view: &mut View, session: &mut Session) {
    view.view_choice.follow(session.coursework.picture());

    let is_real = session.is_real();
    view.view_choice
        .follow_observer(session.coursework.observer());
    let seen_by = view
        .view_choice
        .observer(view.setup.system)
        .filter(|node| !is_real && session.player.playback.frame().node(*node).is_some());
    // The drawer closes when the view narrows to one node's knowledge, because the console and the tools reveal the whole cluster.
    view.drawer
        .take_if(|_| seen_by.is_some() && session.player.seen_by.is_none());
    session.player.seen_by = seen_by;
    view.picture = if is_real {
        ViewKind::Cluster
    } else {
        view.view_choice.shown(view.setup.system)
    };
}

/// Reuses the old `Rc` of each unchanged part, so that comparing views is cheap.
fn reuse_unchanged(mut new: ThrottledView, old: &ThrottledView) -> ThrottledView {
    fn reuse<T: PartialEq>(new: &mut Rc<T>, old: &Rc<T>) {
        if new == old {
            *new = Rc::clone(old);
        }
    }
    reuse(&mut new.timeline, &old.timeline);
    reuse(&mut new.branches, &old.branches);
    reuse(&mut new.findings, &old.findings);
    new
}

/// Whether two sequences consist of the same `Rc`s, compared by address.
fn is_same<'a, T: 'a>(one: impl Iterator<Item = &'a Rc<T>>, other: &[Rc<T>]) -> bool {
    one.map(Rc::as_ptr).eq(other.iter().map(Rc::as_ptr))
}
