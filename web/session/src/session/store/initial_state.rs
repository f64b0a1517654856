//! The session that a new page shows.

use glassraft_base::Behaviour;
use glassraft_lessons::lecture::LectureSource;
use glassraft_lessons::scene::SceneSource;
use glassraft_lessons::task::TaskSource;
use glassraft_run::Recording;
use glassraft_share::{LinkError, RunStart, link};
use glassraft_world::{Setup, SystemKind};

use crate::browser;
use crate::model::{
    CommandError, Notice, PageView, Screen, SessionToOpen, Speed, Tab, TaskOwner, TaskToOpen, Theme,
};
use crate::session::cluster::first_run::TEXTBOOK_SEEDS;
use crate::session::shared::work::LessonOpening;
use crate::session::state::Session;
use crate::texts::Voice;

use super::previous_runs::OWN_TASK;

/// A session that is about to be shown.
pub(super) struct Opened {
    pub(super) session: Session,
    pub(super) notice: Option<Notice>,
    /// The id under which the session is saved; `None` for a new one.
    pub(super) id: Option<String>,
    pub(super) playing: bool,
    pub(super) speed: Option<Speed>,
}

impl Opened {
    pub(super) fn new(session: Session, playing: bool, notice: Option<Notice>) -> Self {
        Self {
            session,
            playing,
            notice,
            id: None,
            speed: None,
        }
    }
}

/// Restores a saved session. Without one, or if that fails, opens the run of the address.
pub(super) fn initial_session(saved: Option<SessionToOpen>, notice: Option<Notice>) -> Opened {
    let mut notice = notice;
    let address = browser::fragment();
    let (fragment, _) = PageView::split(&address);
    let is_covered = Screen::is_cover(fragment) || LectureSource::from_fragment(fragment).is_some();
    let fragment = if served_file().is_some() || is_covered {
        ""
    } else {
        fragment
    };
    if let Some(saved) = saved {
        if saved.session.may_differ() {
            notice = Some(Notice::OlderRun);
        }
        match Session::restore(&saved) {
            Ok(session) => {
                return Opened {
                    session,
                    notice,
                    id: saved.id,
                    playing: saved.playing,
                    speed: saved.speed,
                };
            }
            Err(error) => notice = Some(Notice::CommandFailed(error)),
        }
    }
    if fragment.is_empty() {
        return new_session(notice);
    }
    match open_fragment(fragment) {
        Ok(opened) => Opened {
            notice: notice.or(opened.notice),
            ..opened
        },
        Err(error) => new_session(notice.or(Some(error.on_start()))),
    }
}

/// The name under which `glassraft open` serves a file, if the address has one: `#file=…`. Other parameters may follow.
pub(super) fn served_file() -> Option<String> {
    let fragment = browser::fragment();
    let name = fragment
        .strip_prefix("file=")?
        .split('&')
        .next()?
        .to_owned();
    let is_token = name.chars().all(|sign| sign.is_ascii_hexdigit());
    (is_token && browser::is_served_for_class()).then_some(name)
}

/// The first screen: a new run with the default setup, whatever the address says.
pub(super) fn new_session(notice: Option<Notice>) -> Opened {
    let place = browser::random() % TEXTBOOK_SEEDS.len() as u64;
    let seed = TEXTBOOK_SEEDS[usize::try_from(place).unwrap_or(0)];
    Opened::new(Session::first_screen(seed), true, notice)
}

/// Why the app's address cannot be opened.
pub(super) enum AddressError {
    Link(LinkError),
    Command(CommandError),
}

impl AddressError {
    /// The notice if a new run starts in its place.
    fn on_start(self) -> Notice {
        match self {
            Self::Link(error) => Notice::BadLink(error),
            Self::Command(error) => Notice::CommandFailed(error),
        }
    }

    /// The notice if the present run continues.
    pub(super) fn ignored(self) -> Notice {
        match self {
            Self::Link(error) => Notice::IgnoredLink(error),
            Self::Command(error) => Notice::CommandFailed(error),
        }
    }
}

/// Opens the run, the lesson or the task that a fragment names. The fragment no longer contains its `PageView`.
pub(super) fn open_fragment(fragment: &str) -> Result<Opened, AddressError> {
    let (run, shown) = link::split_moment(fragment);
    if let Some(scene) = SceneSource::from_fragment(run) {
        let opened = scene
            .map_err(CommandError::Line)
            .and_then(|(source, pause)| {
                let opening =
                    pause.map_or(LessonOpening::Start, |at| LessonOpening::Pause(at, shown));
                Ok(Opened::new(
                    Session::open_lesson(source, opening)?,
                    pause.is_none(),
                    None,
                ))
            });
        return opened.map_err(AddressError::Command);
    }
    let Some(task) = TaskSource::from_fragment(fragment) else {
        return open_run(fragment, None);
    };
    let variant = TaskSource::variant_in(fragment);
    let linked = |source, owner| TaskToOpen {
        source,
        variant,
        owner,
    };
    match task.map_err(|error| AddressError::Command(CommandError::Line(error)))? {
        (source, Some(attempt)) => {
            let is_own = browser::history_state().is_some_and(|state| state.ends_with(OWN_TASK))
                && browser::fragment() == fragment;
            let owner = if is_own {
                TaskOwner::User
            } else {
                TaskOwner::Other
            };
            open_run(attempt, Some(linked(source, owner)))
        }
        (source, None) => Ok(Opened::new(
            Session::open_task(linked(source, TaskOwner::User)).map_err(AddressError::Command)?,
            true,
            None,
        )),
    }
}

/// Opens the run of a fragment, which may be an attempt at a task.
fn open_run(fragment: &str, task: Option<TaskToOpen>) -> Result<Opened, AddressError> {
    let (_, moment) = link::split_moment(fragment);
    let recording = link::decode_with(fragment, default_start()).map_err(AddressError::Link)?;
    let is_older = glassraft_share::may_differ(recording.setup.behaviour, &recording.actions);
    let session = match task {
        Some(linked) => Session::open_attempt(linked, recording, moment, is_older),
        None => Session::open_recorded(recording, moment, is_older),
    };
    Ok(Opened::new(
        session.map_err(AddressError::Command)?,
        moment.is_none(),
        is_older.then_some(Notice::OlderRun),
    ))
}

pub(super) fn fresh_session() -> Session {
    let start = default_start();
    Session::fresh(start, setup_of(start)).expect("the default setup is valid")
}

/// The default setup of a run with these nodes.
pub(super) fn setup_of(start: RunStart) -> Setup {
    Setup {
        nodes: start.nodes,
        ..Setup::of_system(start.system)
    }
}

/// A run with the default number of nodes and a new seed.
fn default_start() -> RunStart {
    RunStart {
        seed: browser::random_seed(),
        ..RunStart::default()
    }
}

/// A run without actions. Its system and its number of nodes are those of `start`.
pub(super) fn empty_recording(start: RunStart, setup: &Setup) -> Recording {
    let setup = if setup.system_kind() == start.system {
        setup.clone()
    } else {
        Setup::of_system(start.system)
    };
    Recording {
        setup: Setup {
            nodes: start.nodes,
            behaviour: Behaviour::PRESENT,
            ..setup
        },
        seed: start.seed,
        actions: Vec::new(),
    }
}

/// The keys of the user's settings in local storage.
pub(super) const VOICE_KEY: &str = "glassraft.voice";
pub(super) const THEME_KEY: &str = "glassraft.theme";
pub(super) const DRAWER_KEY: &str = "glassraft.drawer";

/// The drawer is as the user left it, except that a task needs the console, and a lesson nothing.
pub(super) fn first_drawer(session: &Session) -> Option<Tab> {
    if session.is_guided() {
        return session.coursework.task().map(|_| Tab::Console);
    }
    if session.origin.start().system == SystemKind::Maelstrom {
        return Some(Tab::Tables);
    }
    Tab::from_stored(&browser::stored(DRAWER_KEY)?)
}

/// The voice that the user has chosen. The library is a story about etcd.
pub(super) fn stored_voice(system: SystemKind) -> Voice {
    if system != SystemKind::Etcd {
        return Voice::Technical;
    }
    let name = browser::stored(VOICE_KEY);
    let mut voices = Voice::ALL.into_iter();
    let voice = voices.find(|voice| name.as_deref() == Some(voice.name()));
    voice.unwrap_or_default()
}

pub(super) fn stored_theme() -> Theme {
    let name = browser::stored(THEME_KEY);
    let mut themes = Theme::ALL.into_iter();
    let theme = themes.find(|theme| name.as_deref() == Some(theme.name()));
    theme.unwrap_or_default()
}
