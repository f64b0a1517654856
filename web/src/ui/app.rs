//! The app: its layout, dialogs and keys.

use std::rc::Rc;

use glassraft_component::component;
use gloo::events::{EventListener, EventListenerOptions};
use gloo::utils::{document, window};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use crate::model::{ManualPage, PageDialog, PageView, Screen, Tab};
use crate::session::{
    LessonView, Part, SessionCommand, Store, View, use_class, use_lecture, use_store, use_view,
};
use crate::ui::cluster::client::{self, Request};
use crate::ui::cluster::legend::Explainer;
use crate::ui::cluster::playback::Playback;
use crate::ui::cluster::quick_actions::ViewsWithActions;
use crate::ui::cluster::replaying::Replaying;
use crate::ui::cluster::rules::Catalogue;
use crate::ui::cluster::tools::drawer::Drawer;
use crate::ui::cluster::views::is_mesh;
use crate::ui::cluster::what_happens_if::{QUESTION_BUTTONS, QuestionsDialog};
use crate::ui::cluster::why::WhyDialog;
use crate::ui::exam::ExamPage;
use crate::ui::exam::explore::ExplorePage;
use crate::ui::exam::log_table::{AnswersPanel, TableEditor, TableWithAnswers};
use crate::ui::exam::practice::Practice;
use crate::ui::exam::rule_changes::{AllChanges, ChangeAlone, ChangePage};
use crate::ui::exam::timing::TimingPage;
use crate::ui::learn::assignment::AssignmentPage;
use crate::ui::learn::experiment::{ExperimentPage, TrialBar};
use crate::ui::learn::lab_trace::TracePage;
use crate::ui::learn::side_by_side::SideBySide;
use crate::ui::learn::{LearnPage, use_storage_warning};
use crate::ui::shared::search::Search;
use crate::ui::shared::sessions::Sessions;
use crate::ui::shared::share::Share;
use crate::ui::shared::widgets::{Button, Dialog, DialogSize, PtrEq, density_class};
use crate::ui::teach::TeachPage;
use crate::ui::teach::class::{ForPhones, Join};
use crate::ui::teach::speaker::Speaker;
use crate::{browser, texts};

use super::cluster::embedded::Embedded;
use super::cluster::real_etcd::real_cluster::Attached;
use super::cluster::side_panel::Panel;
use super::shared::header::Header;
use super::shared::help::Help;
use super::shared::language::InLanguage;
use super::shared::notice::NoticePlace;
use super::shared::shortcuts::{KeyAction, key_action};
use super::teach::outline::Outline;
use super::teach::presenting::{Blank, Presenting};

#[derive(PartialEq, Properties)]
pub(crate) struct AppProps {
    pub(crate) store: Store,
}

/// Provides the store to all components.
#[component]
pub(crate) fn App(props: &AppProps) -> Html {
    html! {
        <ContextProvider<Store> context={props.store.clone()}>
            <Page />
        </ContextProvider<Store>>
    }
}

#[component]
fn Page() -> Html {
    let (start, nodes, page) = use_view(|view| (view.start, view.frame.nodes.len(), view.page));
    // The app renders again when the language changes, because it makes some labels itself.
    let _language = use_view(|view| view.language);
    let is_real = use_view(|view| view.report().is_some());
    let screen = use_view(|view| view.screen.clone());
    let has_lesson = use_view(|view| view.throttled.lesson.is_some()) && screen.shows_run();
    let has_task = use_view(|view| view.throttled.task.is_some()) && screen.shows_run();
    let is_plain = use_view(|view| {
        view.throttled
            .lesson
            .as_ref()
            .is_some_and(LessonView::is_plain)
    });
    let dialog = use_state_eq(|| None::<PageDialog>);
    let store = use_store();
    let on_dialog = use_callback(dialog.setter(), |opened, set| set.set(Some(opened)));
    let set_dialog = use_callback(dialog.setter(), |opened, set| set.set(opened));
    let on_close = use_callback(dialog.setter(), |(), set| set.set(None));
    {
        let store = store.clone();
        let on_dialog = on_dialog.clone();
        use_effect_with((), move |()| {
            let repetitions = browser::ignore_repeated_input(&window());
            let listeners = [
                listen_to_keys(store, on_dialog),
                listen_to_clicks(),
                browser::follow_focus(),
                browser::show_what_opens(),
            ];
            move || drop((repetitions, listeners))
        });
    }
    // What is opened from a dialog would otherwise appear behind it.
    let close = on_close.clone();
    let shown = use_view(|view| (std::mem::discriminant(&view.screen), view.run_key));
    use_effect_with(shown, move |_| close.emit(()));
    let ondrop = Callback::from(move |event: DragEvent| {
        event.prevent_default();
        if let Some(file) = browser::dropped_file(&event) {
            store.open_file().emit(file);
        }
    });
    // Without this, the browser shows a dropped file in place of the app.
    let ondragover = Callback::from(|event: DragEvent| event.prevent_default());
    // When the nodes are drawn as a network, the panel has no column for each of them, and so needs no extra width.
    let is_network = use_view(is_mesh);
    let sends_to_phones = use_class(|class, view| {
        class.opened().is_some()
            && view.screen.has_votes()
            && view.screen.shows_run()
            && (view.throttled.lesson.is_some() || view.shows_slide())
    });
    let joining = use_class(|class, view| {
        let report = class.presented(view)?;
        (class.shows_code() || !report.has_started).then_some(report)
    })
    .and_then(|class| Some((class.address.clone()?, class)));
    let table = use_view(View::edited_table);
    let has_lecture = use_lecture(|lecture, _| lecture.plan().is_some());
    let outline = has_lecture.then(|| html! {
        <Dialog open={*dialog == Some(PageDialog::Outline)} on_close={on_close.clone()} title={texts::plan::outline()}
            test_id="outline-dialog">
            <Outline on_done={on_close.clone()} />
        </Dialog>
    });
    let is_full = page == PageView::Full || screen.name().is_some() || is_real;
    let has_marks = is_full && screen.shows_run() && !is_real;
    let storage_warning = use_storage_warning();
    // The cluster has its notices in the panel, and the projector below the picture. Other pages have them at the top.
    let mut has_own_notices = false;
    let is_replaying = use_view(|view| view.replay.is_some()) && screen.shows_run();
    let has_tool = use_view(|view| view.drawer.is_some_and(|tab| tab != Tab::Console));
    let has_wide_panel = is_real || has_marks && has_tool;
    let main = match (screen, table) {
        _ if is_real => html! { <Attached /> },
        _ if is_replaying => html! { <Replaying /> },
        (Screen::Learn, _) => html! { <LearnPage /> },
        (Screen::Exam, _) => html! { <ExamPage /> },
        (Screen::Explore(_), _) => html! { <ExplorePage /> },
        (Screen::Timing(text), _) => html! { <TimingPage {text} /> },
        (Screen::Experiment(shown), _) => html! { <ExperimentPage {shown} {is_full} /> },
        (Screen::Trace, _) => html! { <TracePage /> },
        (Screen::Teach, _) => html! { <TeachPage /> },
        (Screen::Changes, _) => html! { <AllChanges /> },
        (Screen::SideBySide(source), _) => {
            html! { <><SideBySide key={Rc::as_ptr(&source) as usize} source={PtrEq(Rc::clone(&source))} /></> }
        }
        (Screen::Assignment(open), _) => html! { <AssignmentPage {open} /> },
        (Screen::Practice(exercise), _) if exercise.lesson.is_none() => html! { <Practice /> },
        (Screen::Change(mistake), _) if is_full => with_panel(
            html! { <ChangePage {mistake} /> },
            html! { <div class="rules" data-testid="rules"><Catalogue /></div> },
        ),
        (Screen::Change(mistake), _) => html! { <ChangeAlone {mistake} /> },
        (_, Some(draft)) if is_full => with_panel(
            html! { <TableEditor {draft} /> },
            html! { <AnswersPanel /> },
        ),
        (_, Some(draft)) => html! { <TableWithAnswers {draft} /> },
        _ if is_full => {
            has_own_notices = true;
            html! {
                <main class={classes!("whole", is_plain.then_some("plain-lesson"))}>
                    <ViewsWithActions />
                    <ContextProvider<Part> context={Part::Aside}><Playback /><Drawer /><Panel /></ContextProvider<Part>>
                </main>
            }
        }
        _ if page == PageView::Embedded => html! { <Embedded /> },
        _ => {
            has_own_notices = true;
            html! { <Presenting /> }
        }
    };
    let search = html! { <Search on_dialog={on_dialog.clone()} on_open={on_close.clone()} /> };
    let content = html! {
        if let Some((address, class)) = joining {
            <Join {class} {address} />
        } else {
            if is_full { { skip_link() }<Header {on_dialog} /> }
            if !has_own_notices { <NoticePlace hint={storage_warning} /> }
            <TrialBar />
            { main }
            <div>if has_marks { <Explainer requested={*dialog} on_dialog={set_dialog} /> }</div>
            <QuestionsDialog />
            <WhyDialog />
            <Help open={*dialog == Some(PageDialog::Help)} on_close={on_close.clone()} />
            if is_full {
                <Sessions open={*dialog == Some(PageDialog::Sessions)} on_close={on_close.clone()} />
                <Dialog open={*dialog == Some(PageDialog::Share)} {on_close} title={texts::header::share()} test_id="share-dialog"
                    size={DialogSize::Wide}
                    manual={ManualPage::Links}>
                    <Share />
                </Dialog>
            }
        }
    };
    html! {
        <div class="app" data-testid="app" data-ready="true" data-seed={start.seed.to_string()}
            data-nodes={start.nodes.to_string()} data-density={density_class(if is_network { 1 } else { nodes })}
            data-lesson={has_lesson.to_string()} data-task={has_task.to_string()} data-wide-panel={has_wide_panel.then_some("true")}
            {ondrop} {ondragover}>
            <InLanguage>{ content }{ outline }{ search }</InLanguage>
            <Blank />
            <Speaker />
            if sends_to_phones { <ForPhones /> }
        </div>
    }
}

fn with_panel(content: Html, panel: Html) -> Html {
    html! {
        <main class="tabled">
            { content }
            <section class="card panel" data-testid="panel" tabindex="-1"><div class="tab-content">{ panel }</div></section>
        </main>
    }
}

/// The first stop of the Tab key leads past view, playback and console. It is a button, because the fragment of the
/// address holds the run.
fn skip_link() -> Html {
    let onclick = Callback::from(|_: MouseEvent| browser::focus_named("panel"));
    html! {
        <nav class="skip"><Button test_id="to-panel" label={texts::header::to_panel()} {onclick} /></nav>
    }
}

fn listen_to_keys(store: Store, on_dialog: Callback<PageDialog>) -> EventListener {
    let options = EventListenerOptions::enable_prevent_default();
    EventListener::new_with_options(&window(), "keydown", options, move |event| {
        let Some(event) = event.dyn_ref::<KeyboardEvent>() else {
            return;
        };
        let Some(meaning) = key_action(event, &store) else {
            return;
        };
        // The browser types the character into the input that has just got the focus.
        if !matches!(meaning, KeyAction::TypeInConsole | KeyAction::TypeValue) {
            event.prevent_default();
        }
        match meaning {
            KeyAction::Send(command) => store.send(command),
            KeyAction::FocusConsole | KeyAction::TypeInConsole => {
                store.send(SessionCommand::ShowTab(
                    store.view().drawer.unwrap_or(Tab::Console),
                ));
                // Yew may draw the open drawer only after the character has been typed.
                if let Ok(Some(drawer)) = document().query_selector(".drawer") {
                    let _never_fails = drawer.remove_attribute("hidden");
                }
                browser::focus_named("console-input");
            }
            KeyAction::TypeValue => browser::focus_named("own-value"),
            KeyAction::OpenDialog(dialog) => on_dialog.emit(dialog),
            KeyAction::WriteDraft => client::send(&store, Request::Write),
            KeyAction::CloseForm => client::close_form(&store),
            KeyAction::MoveAmongQuestions { onwards } => {
                browser::move_focus(QUESTION_BUTTONS, onwards);
            }
            KeyAction::LeaveField => browser::blur(),
        }
    })
}

/// Elements that lose the focus after a click with the pointer, so that keys and slide remotes keep their meaning.
const WITHOUT_FOCUS: &str = ".quick-actions button:not([aria-expanded]), .buttons button, .node, .to-peer, .answer, \
    .lesson-buttons button, .lesson-text, .story, .broken-promise button, .key-line button, \
    .tabs button, .trial-bar button, .drawer-toggle, .destinations button, .timeline, \
    .undo-redo button, .offer-list button, .futures-link, .explain .variables, \
    .button-row button, .time-tools button, .program-output button, .headline .broken, \
    .catalog-controls :is(button, label), .answer-buttons button";

fn listen_to_clicks() -> EventListener {
    EventListener::new(&window(), "click", |event| {
        if let Some(key) = browser::clicked_key(event) {
            return browser::press(&key, false);
        }
        // A click made with the keyboard has a click count (`detail`) of 0.
        let is_pointer = event
            .dyn_ref::<MouseEvent>()
            .is_some_and(|event| event.detail() > 0);
        let target = event
            .target()
            .and_then(|target| target.dyn_into::<Element>().ok());
        let button = target.and_then(|target| target.closest(WITHOUT_FOCUS).ok().flatten());
        // A dialog or a form that the click has opened keeps the focus.
        let has_dialog = matches!(
            document().query_selector("dialog[open], .view-prompt, .hand"),
            Ok(Some(_))
        );
        if is_pointer && button.is_some() && !has_dialog {
            browser::blur();
        }
    })
}
