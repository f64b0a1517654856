//! Keyboard shortcuts.
//!
//! Letters belong to the console: typing one anywhere begins a line there. The presenter mode has no console, so
//! there letters act. In a step with a question, they are answers. Only `Y`, with which no command begins, asks why in both modes.
//!
//! Escape closes one thing at a time. It never leaves the presenter mode, because a lecturer often presses it once too often.

use glassraft_base::NodeId;
use glassraft_world::SystemKind;
use wasm_bindgen::JsCast;
use web_sys::{Element, KeyboardEvent};

use crate::model::{
    Inspection, Notice, PageDialog, PageView, Prompt, Screen, SearchRequest, TableTopic,
    Unavailable, next_picture,
};
use crate::session::{
    ChangeCommand, ClassCommand, ExperimentCommand, LearnCommand, LectureCommand, LessonView,
    PlanCommand, SessionCommand, Store, TableCommand, TraceCommand, View, WaitStatus,
};
use crate::ui::cluster::actions::{
    OPEN_FORM, cut_or_heal, kill_leader, pause_or_wake, refuse_write, see_as_follower,
    step_through_write, write_value,
};
use crate::ui::cluster::futures::futures_key;
use crate::ui::cluster::what_happens_if::ask_by_key;
use crate::ui::cluster::why::{list_key, why_key};
use crate::ui::shared::notice::shown_notice;
use crate::{browser, words};

/// Elements that handle all keys themselves, apart from Escape.
const TYPING: &str = "input, select, textarea, .hand, .menu.of-form";

/// Elements in which Escape only ends the typing.
const TEXT_FIELDS: &str = "textarea, input:not([type=checkbox], [type=radio], [type=range])";

/// The slider of the pace, which keeps the focus. It does not use the space bar.
const PACE: &str = ".pace input";

/// Elements that the space bar presses.
const PRESSED: &str = "button, summary, a, .dropdown-panel";

/// Elements that scroll by arrow and page keys.
const SCROLLING: &str = ".scroller, .output";

#[derive(Clone, Debug, PartialEq)]
#[allow(clippy::large_enum_variant, reason = "there is one for each key press")]
pub(crate) enum KeyAction {
    Send(SessionCommand),
    FocusConsole,
    /// Focus the console, and type this character there.
    TypeInConsole,
    OpenDialog(PageDialog),
    /// Focus the input for the user's own value, and type this character there.
    TypeValue,
    /// Write the value that the user has typed.
    WriteDraft,
    CloseForm,
    /// Move the focus to the next question in the list, or else to the one before.
    MoveAmongQuestions {
        onwards: bool,
    },
    /// Take the focus out of a text field, so that the keys are shortcuts again.
    LeaveField,
}

/// The Tab key can take the focus out of a modal dialog, but the keys are still meant for that dialog.
fn within_modal_dialog(target: Element) -> Element {
    match gloo::utils::document().query_selector("dialog:modal") {
        Ok(Some(dialog)) if target.tag_name() == "BODY" => dialog,
        _ => target,
    }
}

/// The action of a key; `None` leaves the key to the browser.
pub(crate) fn key_action(event: &KeyboardEvent, store: &Store) -> Option<KeyAction> {
    let has_modifier = event.ctrl_key() || event.alt_key() || event.meta_key();
    let target = event
        .target()
        .and_then(|target| target.dyn_into::<Element>().ok())
        .map(within_modal_dialog)
        .filter(|target| !is_in_closed_dialog(target, &store.view()));
    let is_in = |selector: &str| {
        target
            .as_ref()
            .is_some_and(|target| target.closest(selector).ok().flatten().is_some())
    };
    let key = event.key();
    if browser::is_start_button(event) && store.view().page == PageView::Presenting {
        event.prevent_default();
        return None;
    }
    if browser::is_search_key(event) && store.view().page != PageView::Embedded {
        let view = store.view();
        let typed = if is_in(".console") {
            view.typed_question()
        } else {
            None
        };
        let words = SearchRequest::words(typed.unwrap_or_default());
        return Some(KeyAction::Send(SessionCommand::Search(
            store.view().search.clone().or(Some(words)),
        )));
    }
    // Unlike `0`, this key also returns to a lecture from the console or a form.
    if key == "F2" && !is_in("dialog") && store.view().is_improvising() {
        return Some(KeyAction::Send(PlanCommand::Return.into()));
    }
    if let Some(name) = browser::undo_key(event)
        && !is_in("dialog[open]")
    {
        return undo_command(name, store).map(KeyAction::Send);
    }
    // No other key acts on the run behind the questions.
    let view = store.view();
    if view.lists_questions() || view.why.list().is_some() {
        if has_modifier
            || event.repeat() && !key.starts_with("Arrow")
            || is_in("input, select, textarea, .search")
        {
            return None;
        }
        return match view.why.list() {
            Some(listed) => list_key(&key, listed).map(KeyAction::Send),
            None => prompt_key(&key, &view),
        };
    }
    if has_modifier || event.default_prevented() || event.is_composing() || is_in("dialog[open]") {
        return None;
    }
    if key == "Escape" && is_in(TEXT_FIELDS) {
        return Some(KeyAction::LeaveField);
    }
    let plays = key == " " && is_in(PACE);
    if is_in(TYPING) && !plays && key != "Escape" {
        return None;
    }
    if store.lecture().is_blank() && !is_modifier(&key) {
        return Some(KeyAction::Send(LectureCommand::ToggleBlank.into()));
    }
    if (key == " " || key == "Enter" && store.view().prompt.is_some()) && is_in(PRESSED) {
        return None;
    }
    if is_in(SCROLLING) && (key.starts_with("Page") || key.starts_with("Arrow")) {
        return None;
    }
    let meaning = match of_key(&key, store)? {
        KeyAction::Send(SessionCommand::Step) if event.shift_key() => {
            KeyAction::Send(SessionCommand::SmallStep)
        }
        KeyAction::Send(SessionCommand::StepBack) if event.shift_key() => {
            KeyAction::Send(SessionCommand::SmallStepBack)
        }
        other => other,
    };
    // A held key repeats steps, but no other action.
    let may_repeat = matches!(
        meaning,
        KeyAction::Send(
            SessionCommand::Step
                | SessionCommand::StepBack
                | SessionCommand::SmallStep
                | SessionCommand::SmallStepBack
                | SessionCommand::SetSpeed(_)
                | SessionCommand::Trace(_)
        )
    );
    if event.repeat() && !may_repeat {
        event.prevent_default();
        return None;
    }
    Some(meaning)
}

/// Whether the target of a key is in a closed dialog, which keeps the focus until the next frame but must not take any more keys. A dialog
/// that a command has closed even stays open until it is rendered again, and on a busy page the next key can come first.
fn is_in_closed_dialog(target: &Element, view: &View) -> bool {
    let is_in = |selector: &str| matches!(target.closest(selector), Ok(Some(_)));
    is_in("dialog:not([open])")
        || !view.lists_questions() && is_in("dialog[data-testid=what-if]")
        || view.why.list().is_none() && is_in("dialog[data-testid=why-dialog]")
        || view.search.is_none() && is_in("dialog.search")
}

/// The command for *Undo* or *Redo*, which change only a run that is in sight.
fn undo_command(key: &str, store: &Store) -> Option<SessionCommand> {
    let view = store.view();
    let is_hidden = view.is_covered() || view.shows_slide() || view.side_by_side().is_some();
    match key {
        _ if is_hidden || store.lecture().is_blank() => None,
        "Undo" => view.throttled.undoable.and(Some(SessionCommand::Undo)),
        _ => view.throttled.redoable.and(Some(SessionCommand::Redo)),
    }
}

fn is_modifier(key: &str) -> bool {
    ["Shift", "Control", "Alt", "Meta", "AltGraph", "CapsLock"].contains(&key)
}

/// The keys of the presenter mode that write a fresh value.
fn write_key(key: &str, store: &Store) -> Option<SessionCommand> {
    match key {
        _ if store.view().page != PageView::Presenting => None,
        "w" | "W" => write_value(store).or_else(|| refuse_write(store)),
        "e" | "E" => step_through_write(store).or_else(|| refuse_write(store)),
        _ => None,
    }
}

/// The command for a key in the presenter mode, where letters are shortcuts because the app shows no console.
fn presenter_key(key: &str, view: &View) -> Option<SessionCommand> {
    if view.page != PageView::Presenting {
        return None;
    }
    let refusal = |reason| SessionCommand::ShowNotice(Notice::Unavailable(reason));
    Some(match key {
        "t" | "T" => OPEN_FORM,
        "m" | "M" => SessionCommand::EnlargeCatalogs(!view.view_choice.has_enlarged_catalogs()),
        "i" | "I" => SessionCommand::Ask(Some(Prompt::WhatIf)),

        "p" | "P" => pause_or_wake(view).unwrap_or(refusal(Unavailable::NoLeader)),
        // A page that is served by a process with a cluster of its own starts no other cluster.
        "n" | "N" if !browser::is_served_live() => SessionCommand::StartFresh,
        "z" | "Z" if view.throttled.other_ending.is_some() => SessionCommand::SwapEndings,
        "z" | "Z" if view.has_former => SessionCommand::SwapRuns,
        "c" | "C" => cut_or_heal(view)?,
        "k" | "K" => see_as_follower(view)?,
        "l" | "L" => kill_leader(view).unwrap_or(refusal(Unavailable::NoLeader)),
        "r" | "R" => {
            let down = view.frame.nodes.iter().find(|node| node.role().is_none());
            down.map_or(refusal(Unavailable::Needless), |own| {
                SessionCommand::ToggleNode(own.node)
            })
        }
        "f" | "F" => SessionCommand::Freeze,
        _ => return None,
    })
}

/// The keys that mean the same on every screen, unless the screen has a use for them.
fn common_key(key: &str, view: &View) -> Option<SessionCommand> {
    Some(match (key, view.page) {
        (".", PageView::Full) | ("." | "b" | "B", PageView::Presenting)
            if view.screen.can_be_presented() =>
        {
            LectureCommand::ToggleBlank.into()
        }
        ("x" | "X", PageView::Presenting) => SessionCommand::ShowPage(PageView::Full),
        ("Escape", PageView::Presenting) => SessionCommand::ShowNotice(Notice::HowToStopPresenting),
        _ => return None,
    })
}

/// The keys that answer or end a prompt. Those of its inputs do not come here.
fn prompt_key(key: &str, view: &View) -> Option<KeyAction> {
    let close = SessionCommand::Ask(None);
    let command = match (view.prompt.as_ref()?.as_ref(), key) {
        (Prompt::Request, "Escape") => return Some(KeyAction::CloseForm),
        (_, "Escape") | (Prompt::WhatIf, "i" | "I") => close,
        (Prompt::Request, "Enter") => return Some(KeyAction::WriteDraft),
        (Prompt::Request, _) => return (key.chars().count() == 1).then_some(KeyAction::TypeValue),
        (Prompt::Hand(_), _) => return None,
        (Prompt::WhatIf, "ArrowDown" | "ArrowUp") => {
            return Some(KeyAction::MoveAmongQuestions {
                onwards: key == "ArrowDown",
            });
        }
        (Prompt::WhatIf, _) => ask_by_key(key, view)?,
    };
    Some(KeyAction::Send(command))
}

/// The keys of a lecturer whose class votes.
fn class_key(key: &str, store: &Store) -> Option<SessionCommand> {
    let view = store.view();
    let state = store.class();
    let class = state.report()?;
    if class.address.is_none() || view.page != PageView::Presenting {
        return None;
    }
    let shows_code = state.shows_code() || !class.has_started;
    Some(match key {
        " " | "ArrowRight" | "PageDown" | "Enter" if !class.has_started => {
            ClassCommand::Start.into()
        }
        " " | "ArrowRight" | "PageDown" | "Enter" | "Escape" if shows_code && class.has_started => {
            ClassCommand::ToggleCode.into()
        }
        "x" | "X" if shows_code => ClassCommand::Close.into(),
        "q" | "Q" => ClassCommand::ToggleCode.into(),
        "v" | "V" if !shows_code && !view.shows_slide() => ClassCommand::AskAgain.into(),

        _ => return None,
    })
}

/// Whether something runs that the user can cancel.
fn is_waiting(view: &View) -> bool {
    view.busy || view.throttled.wait_status != WaitStatus::Idle
}

/// The answer that a letter chooses, while the question of a lesson is open.
fn answer(key: &str, lesson: &LessonView) -> Option<SessionCommand> {
    let pause = lesson.pauses[lesson.current];
    let asked = lesson.played.steps[pause.step].question.as_ref();
    let question = asked?;
    if !lesson.waits_for_answer() {
        return None;
    }
    let index = ["a", "b", "c", "d", "e", "f", "g", "h"]
        .iter()
        .position(|letter| key.eq_ignore_ascii_case(letter))?;
    (index < question.answers.len()).then_some(SessionCommand::Guess(index))
}

/// Whether a letter begins a line in the console. In a step with a question it does not: an answer that comes late would
/// land there, and so would the keys that go on with the lesson.
fn letters_type(view: &View) -> bool {
    let asks = |lesson: &LessonView| {
        let step = &lesson.played.steps[lesson.pauses[lesson.current].step];
        step.question.is_some() && !lesson.left
    };
    view.page == PageView::Full && !view.throttled.lesson.as_ref().is_some_and(asks)
}

/// The command for a key in a lesson, where the arrows and a slide remote move between the pauses.
fn lesson_key(key: &str, store: &Store) -> Option<SessionCommand> {
    let view = &store.view();
    let lesson = view.throttled.lesson.as_ref()?;
    Some(match key {
        "ArrowRight" | "PageDown" if lesson.left && view.steps_on_beside_lesson() => return None,
        "ArrowLeft" | "PageUp" if lesson.left && view.steps_back_beside_lesson() => return None,
        "ArrowRight" | "PageDown" => SessionCommand::NextPause,
        "ArrowLeft" | "PageUp" => SessionCommand::PreviousPause,
        "Escape" if view.page == PageView::Full && !is_waiting(view) => SessionCommand::LeaveLesson,
        // When the class votes by phone, letters choose no answer, and keep their meanings of the presenter mode.
        _ if store
            .class()
            .presented(view)
            .is_some_and(|class| class.phones > 0) =>
        {
            return None;
        }
        _ => return answer(key, lesson),
    })
}

/// The command for a key while another screen covers the run. The run waits, so no key acts on it.
fn cover_key(key: &str, view: &View) -> Option<SessionCommand> {
    match (key, view.page) {
        _ if matches!(view.screen, Screen::Learn | Screen::Exam | Screen::Teach) => None,
        ("ArrowRight", _) if view.screen == Screen::Trace => Some(TraceCommand::Step(1).into()),
        ("ArrowLeft", _) if view.screen == Screen::Trace => Some(TraceCommand::Step(-1).into()),
        ("ArrowRight" | "PageDown", PageView::Presenting) => turn_answer(view, true),
        ("ArrowLeft" | "PageUp", PageView::Presenting) => turn_answer(view, false),
        ("Escape", PageView::Full) => Some(SessionCommand::Close),
        _ => None,
    }
}

/// The command with which a slide remote reveals the verdict on a changed rule or the next answer about a table, or covers it again.
fn turn_answer(view: &View, reveals: bool) -> Option<SessionCommand> {
    if view.shown_change().is_some() {
        return Some(ChangeCommand::Cover(!reveals).into());
    }
    let draft = view.edited_table()?;
    let cards = words::log_table::cards(&draft);
    let mut topics = TableTopic::ALL
        .into_iter()
        .filter(|topic| cards.iter().any(|card| card.topic == *topic));
    let mut covered = Vec::from_iter(topics.clone().filter(|topic| !draft.shows(*topic)));
    if reveals {
        covered = covered.get(1..)?.to_vec();
    } else {
        covered.push(topics.rfind(|topic| draft.shows(*topic))?);
    }
    Some(TableCommand::Cover(covered).into())
}

/// The keys of an open lecture, which also work while the lecturer improvises.
fn plan_key(key: &str, store: &Store) -> Option<KeyAction> {
    let view = store.view();
    let is_presented = store.lecture().plan().is_some() && view.page == PageView::Presenting;
    match key {
        "0" if view.is_improvising() => Some(KeyAction::Send(PlanCommand::Return.into())),
        "o" | "O" if is_presented => Some(KeyAction::OpenDialog(PageDialog::Outline)),
        _ => None,
    }
}

/// The command for a key while a slide is shown. No key acts on a run that the class cannot see.
fn slide_key(key: &str, store: &Store) -> Option<SessionCommand> {
    let view = &store.view();
    let asked = view.asks_without_picture() && !view.shows_slide();
    let guess = asked.then(|| lesson_key(key, store)).flatten();
    guess.or_else(|| match key {
        " " | "ArrowRight" | "PageDown" => Some(SessionCommand::NextPause),
        "ArrowLeft" | "PageUp" => Some(SessionCommand::PreviousPause),
        "n" | "N" | "z" | "Z" => presenter_key(key, view),
        _ => None,
    })
}

fn of_key(key: &str, store: &Store) -> Option<KeyAction> {
    of_screen_key(key, store).or_else(|| common_key(key, &store.view()).map(KeyAction::Send))
}

fn of_screen_key(key: &str, store: &Store) -> Option<KeyAction> {
    let view = store.view();
    if let Some(action) = prompt_key(key, &view).or_else(|| plan_key(key, store)) {
        return Some(action);
    }
    if key == "Escape" && shown_notice(&view).is_some() {
        return Some(KeyAction::Send(SessionCommand::DismissNotice));
    }
    if key == "?" && view.page != PageView::Embedded && view.report().is_none() {
        return Some(KeyAction::OpenDialog(PageDialog::Help));
    }
    if view.is_covered() {
        let command = class_key(key, store).or_else(|| cover_key(key, &view));
        return command.map(KeyAction::Send);
    }
    if view.page == PageView::Presenting && key.eq_ignore_ascii_case("s") {
        let toggle = LectureCommand::ShowSpeaker(!store.lecture().has_speaker());
        return Some(KeyAction::Send(SessionCommand::Lecture(toggle)));
    }
    // While the code for the phones covers the run, only its pace can be changed.
    let class = store.class().presented(&view);
    if class.is_some_and(|open| store.class().shows_code() || !open.has_started)
        && !matches!(key, "+" | "-")
    {
        return class_key(key, store).map(KeyAction::Send);
    }
    if view.side_by_side().is_some() {
        let command = class_key(key, store).or_else(|| cover_key(key, &view));
        return command.map(KeyAction::Send);
    }
    if view.shows_slide() || view.asks_without_picture() {
        let command = class_key(key, store).or_else(|| slide_key(key, store));
        return command.map(KeyAction::Send);
    }
    if view.report().is_some() {
        // A real cluster has only a console.
        return (key.trim().chars().count() == 1).then_some(KeyAction::TypeInConsole);
    }
    // A lesson's keys come before the presenter's, so that `B` chooses an answer to an open question rather than blanking the screen.
    let special = why_key(key, &view)
        .or_else(|| futures_key(key, &view))
        .or_else(|| class_key(key, store))
        .or_else(|| lesson_key(key, store))
        .or_else(|| write_key(key, store))
        .or_else(|| presenter_key(key, &view));
    if let Some(command) = special {
        return Some(KeyAction::Send(command));
    }
    let has_console = view.page == PageView::Full;
    let command = match key {
        " " => SessionCommand::TogglePlay,
        "." => return None,
        "ArrowRight" | "PageDown" => SessionCommand::Step,
        "ArrowLeft" | "PageUp" => SessionCommand::StepBack,
        "," => match view.lesson_chart() {
            Some(chart) => ExperimentCommand::Show(chart).into(),
            None => SessionCommand::ShowView(next_picture(view.picture, view.setup.system)),
        },
        ">" => SessionCommand::SkipToOutcome,
        "Home" => SessionCommand::GoTo(0),
        "End" => SessionCommand::ToLive,
        "+" | "=" => SessionCommand::SetSpeed(view.speed.shifted(1)),
        "-" | "−" | "_" => SessionCommand::SetSpeed(view.speed.shifted(-1)),
        "/" | "`" if has_console => return Some(KeyAction::FocusConsole),
        "Escape"
            if view.setup.system == SystemKind::Maelstrom
                && view.inspection != Some(Inspection::Views)
                && !is_waiting(&view) =>
        {
            SessionCommand::Inspect(Inspection::Views)
        }
        "Escape" if is_waiting(&view) => SessionCommand::Cancel,
        "Escape" if matches!(view.screen, Screen::Trial(_)) => ExperimentCommand::Return.into(),
        "Escape" if has_console && matches!(view.screen, Screen::Example(_)) => {
            SessionCommand::Close
        }
        "Escape" if has_console && view.throttled.task.is_some() => LearnCommand::LeaveTask.into(),
        key => {
            let Ok(number) = key.parse() else {
                // Keys without a character have names of several letters.
                let is_character = letters_type(&view) && key.chars().count() == 1;
                return is_character.then_some(KeyAction::TypeInConsole);
            };
            let node = NodeId::new(number)?;
            view.frame.node(node)?;
            SessionCommand::ToggleNode(node)
        }
    };
    Some(KeyAction::Send(command))
}
