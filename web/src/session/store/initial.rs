//! The session that a new page shows.

use std::rc::Rc;

use glassraft_core::base::Behaviour;
use glassraft_core::lecture::LectureSource;
use glassraft_core::scene::SceneSource;
use glassraft_core::share::{self, LinkError, RunStart, TableStart, link};
use glassraft_core::task::TaskSource;
use glassraft_core::trace::Recording;
use glassraft_core::world::{Setup, SystemKind};

use crate::browser;
use crate::model::{
    CommandError, Mistake, Notice, OpenAssignment, PageView, PracticeLink, SessionToOpen, Speed,
    Tab, TaskOwner, TaskToOpen, Theme, Voice,
};
use crate::session::state::Session;
use crate::session::work::SceneOpening;

pub(super) struct InitialSession {
    pub(super) page: PageView,
    pub(super) side_by_side: Option<Rc<SceneSource>>,
    pub(super) session: Session,
    pub(super) notice: Option<Notice>,
    /// The id under which it is saved; `None` for a new one.
    pub(super) id: Option<String>,
    pub(super) playing: bool,
    pub(super) speed: Option<Speed>,
}

/// Restores a saved session. Without one, or if that fails, opens the run of the address.
pub(super) fn initial_session(
    saved: Option<SessionToOpen>,
    notice: Option<Notice>,
) -> InitialSession {
    let mut notice = notice;
    let address = browser::fragment();
    let (fragment, page) = PageView::split(&address);
    let side_by_side = side_by_side(fragment);
    let is_covered = TableStart::text_in(fragment).is_some()
        || LectureSource::from_fragment(fragment).is_some()
        || OpenAssignment::from_fragment(fragment).is_some()
        || PracticeLink::read(fragment).is_some()
        || Mistake::from_fragment(fragment).is_some();
    let fragment = if side_by_side.is_some() || served_file().is_some() || is_covered {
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
                return InitialSession {
                    page,
                    side_by_side,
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
    let default = default_start();
    let fresh = || Opened {
        session: fresh_session(default),
        playing: true,
        notice: None,
    };
    let opened = match fragment {
        "" => fresh(),
        fragment => open_fragment(fragment, default).unwrap_or_else(|error| {
            notice.get_or_insert(error.on_start());
            fresh()
        }),
    };
    InitialSession {
        page,
        side_by_side,
        session: opened.session,
        notice: notice.or(opened.notice),
        id: None,
        playing: opened.playing,
        speed: None,
    }
}

/// The name under which `glassraft open` serves a file, if the address has one: `#file=…`.
pub(super) fn served_file() -> Option<String> {
    let name = browser::fragment().strip_prefix("file=")?.to_owned();
    let is_token = name.chars().all(|sign| sign.is_ascii_hexdigit());
    (is_token && browser::is_served_for_class()).then_some(name)
}

/// A new run with the default setup, whatever the address says.
pub(super) fn new_session(notice: Option<Notice>) -> InitialSession {
    InitialSession {
        page: PageView::Full,
        side_by_side: None,
        session: fresh_session(default_start()),
        notice,
        id: None,
        playing: true,
        speed: None,
    }
}

/// A session from the page's address.
pub(super) struct Opened {
    pub(super) session: Session,
    /// Whether it plays. A link to a moment opens paused.
    pub(super) playing: bool,
    pub(super) notice: Option<Notice>,
}

/// Why the page's address cannot be opened.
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

/// The scene of a fragment, if it plays on several systems.
pub(super) fn side_by_side(fragment: &str) -> Option<Rc<SceneSource>> {
    let (source, _) = SceneSource::from_fragment(link::split_moment(fragment).0)?.ok()?;
    source.is_for_several().then(|| Rc::new(source))
}

/// Opens the run, the scene or the task that a fragment names. The fragment no longer contains the page's view.
pub(super) fn open_fragment(fragment: &str, default: RunStart) -> Result<Opened, AddressError> {
    let (run, shown) = link::split_moment(fragment);
    if let Some(scene) = SceneSource::from_fragment(run) {
        let opened = scene
            .map_err(CommandError::Line)
            .and_then(|(source, pause)| {
                let opening =
                    pause.map_or(SceneOpening::Start, |at| SceneOpening::Pause(at, shown));
                Ok(Opened {
                    session: Session::open_scene(source, opening)?,
                    playing: pause.is_none(),
                    notice: None,
                })
            });
        return opened.map_err(AddressError::Command);
    }
    let Some(task) = TaskSource::from_fragment(fragment) else {
        return open_run(fragment, default, None);
    };
    let variant = TaskSource::variant_in(fragment);
    let linked = |source, owner| TaskToOpen {
        source,
        variant,
        owner,
    };
    match task.map_err(|error| AddressError::Command(CommandError::Line(error)))? {
        (source, Some(attempt)) => {
            open_run(attempt, default, Some(linked(source, TaskOwner::Other)))
        }
        (source, None) => Ok(Opened {
            session: Session::open_task(linked(source, TaskOwner::User))
                .map_err(AddressError::Command)?,
            playing: true,
            notice: None,
        }),
    }
}

/// Opens the run of a fragment, which may be an attempt at a task.
fn open_run(
    fragment: &str,
    default: RunStart,
    task: Option<TaskToOpen>,
) -> Result<Opened, AddressError> {
    let (_, moment) = link::split_moment(fragment);
    let recording = link::decode_with(fragment, default).map_err(AddressError::Link)?;
    let is_older = share::may_differ(recording.setup.behaviour, &recording.actions);
    let session = match task {
        Some(linked) => Session::open_attempt(linked, recording, moment, is_older),
        None => Session::open_recorded(recording, moment, is_older),
    };
    Ok(Opened {
        session: session.map_err(AddressError::Command)?,
        playing: moment.is_none(),
        notice: is_older.then_some(Notice::OlderRun),
    })
}

fn fresh_session(start: RunStart) -> Session {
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
pub(super) fn default_start() -> RunStart {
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
pub(super) const TAB_KEY: &str = "glassraft.tab";

/// The tab that the user chose last. A first visit begins with the path.
fn stored_tab() -> Tab {
    let stored = browser::stored(TAB_KEY);
    let mut tabs = Tab::ALL.into_iter();
    let tab = tabs.find(|tab| stored.as_deref() == Some(tab.test_id()));
    tab.filter(|tab| *tab != Tab::Write).unwrap_or_default()
}

/// The tab with which a page begins. There are no scenes for a student's program.
pub(super) fn first_tab(system: SystemKind) -> Tab {
    match system {
        SystemKind::Maelstrom => Tab::Tables,
        _ => stored_tab(),
    }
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
