//! The session that a new page shows.

use glassraft_base::Behaviour;
use glassraft_lessons::lecture::LectureSource;
use glassraft_lessons::lesson::LessonSource;
use glassraft_lessons::task::TaskSource;
use glassraft_run::Recording;
use glassraft_share::{LinkError, Start, link};
use glassraft_world::{Setup, SystemKind};

use crate::browser;
use crate::model::{
    CommandError, Notice, PageView, Screen, SessionToOpen, Speed, Tab, TaskOwner, TaskToOpen,
    Theme, ViewChoice,
};
use crate::session::cluster::first_run::{TEXTBOOK_SEEDS, first_screen, fresh};
use crate::session::cluster::player::Player;
use crate::session::learn::coursework::Coursework;
use crate::session::learn::lesson_preparation::LessonOpening;
use crate::session::state::Session;
use crate::storage::OwnRunNote;
use crate::texts::Voice;

use super::history_note::HistoryNote;
use super::shelf::KeptRun;

/// A run that is about to be shown.
pub(super) struct Opened {
    pub(super) run: KeptRun,
    pub(super) notice: Option<Notice>,
    pub(super) speed: Option<Speed>,
}

impl Opened {
    /// A session that belongs to its lesson or task, or else to whom the history's note says, or else to the user.
    pub(super) fn new(
        session: impl Into<Session>,
        note: Option<&HistoryNote>,
        playing: bool,
        notice: Option<Notice>,
    ) -> Self {
        let mut run = KeptRun::opened(session.into(), HistoryNote::screen(note));
        let failure = note.and_then(|known| known.resume_lesson(&mut run.session).err());
        let key = note.map_or(run.key, |known| known.run);
        Self {
            run: KeptRun {
                key,
                playing,
                ..run
            },
            notice: failure.map(Notice::CommandFailed).or(notice),
            speed: None,
        }
    }

    pub(super) fn saved(
        saved: &SessionToOpen,
        note: Option<&HistoryNote>,
    ) -> Result<Self, CommandError> {
        let notice = saved.session.may_differ().then_some(Notice::OlderRun);
        let mut opened = Self::new(Session::restore(saved)?, note, saved.playing, notice);
        opened.run.id.clone_from(&saved.id);
        opened.speed = saved.speed;
        Ok(opened)
    }
}

/// Whether the address names a screen behind which the user's own run waits.
pub(super) fn is_covered() -> bool {
    let address = browser::fragment();
    let (fragment, _) = PageView::split(&address);
    Screen::is_cover(fragment)
        || LectureSource::from_fragment(fragment).is_some()
        || served_file().is_some()
}

/// The user's own run as it was set aside before a reload.
pub(super) fn recovered_own_run(
    (note, saved): (OwnRunNote, Option<SessionToOpen>),
) -> Option<KeptRun> {
    let mut session = match saved {
        Some(whole) => Session::restore(&whole).ok()?,
        None => {
            open_fragment(&link::fragment_of(&note.link), None)
                .ok()?
                .run
                .session
        }
    };
    session
        .player
        .origin
        .hand_over_after(usize::try_from(note.prepared).ok()?);
    let mut view_choice = ViewChoice::default();
    view_choice.choose_from(&note.link);
    Some(KeptRun {
        key: note.key,
        id: note.id,
        playing: note.playing,
        view_choice: Some(view_choice),
        ..KeptRun::new(session, Screen::OwnRun)
    })
}

/// Restores a saved session. Without one, or if that fails, opens the run of the address.
pub(super) fn initial_session(saved: Option<SessionToOpen>, mut notice: Option<Notice>) -> Opened {
    let address = browser::fragment();
    let (fragment, _) = PageView::split(&address);
    let note = HistoryNote::read();
    // A quiz returns to its question. What the student has tried out there stays among the sessions.
    let is_in_quiz = note.as_ref().is_some_and(HistoryNote::is_in_quiz);
    let wanted = saved.filter(|_| !is_in_quiz);
    match wanted.map(|session| Opened::saved(&session, note.as_ref())) {
        Some(Ok(opened)) => {
            return Opened {
                notice: opened.notice.or(notice),
                ..opened
            };
        }
        Some(Err(error)) => notice = Some(Notice::CommandFailed(error)),
        None => {}
    }
    if fragment.is_empty() || is_covered() {
        return new_session(notice);
    }
    match open_fragment(fragment, note.as_ref()) {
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
    Opened::new(first_screen(seed), None, true, notice)
}

/// Why the app's address cannot be opened.
pub(super) enum AddressError {
    Link(LinkError),
    Command(CommandError),
}

impl From<LinkError> for AddressError {
    fn from(error: LinkError) -> Self {
        Self::Link(error)
    }
}

impl From<CommandError> for AddressError {
    fn from(error: CommandError) -> Self {
        Self::Command(error)
    }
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

/// Opens the run, the lesson or the task that a fragment names. The fragment no longer contains its `PageView`. `note` is what the
/// browser's history knows about it.
pub(super) fn open_fragment(
    fragment: &str,
    note: Option<&HistoryNote>,
) -> Result<Opened, AddressError> {
    if let Some(known) = note
        && let Some(run) = known.resume_quiz()?
    {
        return Ok(Opened {
            run,
            notice: None,
            speed: None,
        });
    }
    let invalid = |reason| AddressError::Command(CommandError::Line(reason));
    let (run, shown) = link::split_moment(fragment);
    if let Some(lesson) = LessonSource::from_fragment(run) {
        let (source, pause) = lesson.map_err(invalid)?;
        let (opened, playing) = match (pause, link::run_in(fragment)) {
            (Some(number), Some(experiment)) => {
                let recording = link::decode(experiment, default_start())?;
                let saved = glassraft_share::Session {
                    shown,
                    ..glassraft_share::Session::of(recording, String::new())
                };
                (
                    Coursework::resume_lesson(source, number, saved)?,
                    shown.is_none(),
                )
            }
            (Some(number), None) => (
                Coursework::open_lesson(source, LessonOpening::Pause(number, shown))?,
                false,
            ),
            (None, _) => (Coursework::open_lesson(source, LessonOpening::Start)?, true),
        };
        return Ok(Opened::new(opened, note, playing, None));
    }
    let Some(task) = TaskSource::from_fragment(fragment) else {
        return open_run(fragment, None, note);
    };
    let (source, attempt) = task.map_err(invalid)?;
    let is_own = attempt.is_none() || note.is_some_and(|known| known.is_own_attempt);
    let linked = TaskToOpen {
        source,
        variant: TaskSource::variant_in(fragment),
        owner: if is_own {
            TaskOwner::User
        } else {
            TaskOwner::Other
        },
    };
    match attempt {
        Some(attempted) => open_run(attempted, Some(linked), note),
        None => Ok(Opened::new(
            Coursework::open_task(linked)?,
            note,
            true,
            None,
        )),
    }
}

/// Opens the run of a fragment, which may be an attempt at a task.
fn open_run(
    fragment: &str,
    task: Option<TaskToOpen>,
    note: Option<&HistoryNote>,
) -> Result<Opened, AddressError> {
    let (_, moment) = link::split_moment(fragment);
    let recording = link::decode(fragment, default_start())?;
    let is_older = glassraft_share::may_differ(recording.setup.behaviour, &recording.actions);
    let session: Session = match task {
        Some(linked) => Coursework::open_attempt(linked, recording, moment, is_older)?.into(),
        None => Player::open(recording, moment, is_older)?.into(),
    };
    Ok(Opened::new(
        session,
        note,
        moment.is_none(),
        is_older.then_some(Notice::OlderRun),
    ))
}

pub(super) fn fresh_player() -> Player {
    let start = default_start();
    fresh(setup_of(start), start.seed).expect("the default setup is valid")
}

/// The default setup of a run with these nodes.
pub(super) fn setup_of(start: Start) -> Setup {
    Setup {
        nodes: start.nodes,
        ..Setup::of_system(start.system)
    }
}

/// A run with the default number of nodes and a new seed.
fn default_start() -> Start {
    Start {
        seed: browser::random_seed(),
        ..Start::default()
    }
}

/// A run without actions. Its system and its number of nodes are those of `start`.
pub(super) fn empty_recording(start: Start, setup: &Setup) -> Recording {
    let setup = if setup.system == start.system {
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
    if session.coursework.has_lesson() || session.coursework.task().is_some() {
        return session.coursework.task().map(|_| Tab::Console);
    }
    if session.setup().system == SystemKind::Maelstrom {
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
