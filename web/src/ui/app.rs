//! The page: its layout, dialogs, keys and notices.

use std::rc::Rc;

use gloo::events::{EventListener, EventListenerOptions};
use gloo::file::callbacks::FileReader;
use gloo::utils::{document, window};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use crate::browser;
use crate::model::{Notice, PageDialog, PageView};
use crate::session::{
    LearnCommand, LectureCommand, SessionCommand, Store, View, use_store, use_view,
};
use crate::texts;
use crate::ui::assignment::AssignmentPage;
use crate::ui::changes::{ChangeAlone, ChangePage};
use crate::ui::class::{ForPhones, Join};
use crate::ui::console::Console;
use crate::ui::lecture::write_draft;
use crate::ui::playback::Playback;
use crate::ui::practice::Practice;
use crate::ui::quick_actions::ViewsWithActions;
use crate::ui::sessions::Sessions;
use crate::ui::share::Share;
use crate::ui::speaker::Speaker;
use crate::ui::systems::SideBySide;
use crate::ui::views::is_mesh;
use crate::ui::what_if::{TableEditor, TableWithAnswers};
use crate::ui::widgets::{Button, Dialog, PtrEq, density_class, phrase_html};
use crate::words;

use super::attached::Attached;
use super::embedded::Embedded;
use super::header::Header;
use super::help::Help;
use super::keys::{KeyAction, key_action};
use super::language::InLanguage;
use super::outline::Outline;
use super::presenting::{Blank, Presenting};
use super::side_panel::Panel;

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
    // The page renders again when the language changes, because it makes some labels itself.
    let _language = use_view(|view| view.language);
    let is_real = use_view(|view| view.report().is_some());
    let has_scene = use_view(|view| view.throttled.scene.is_some());
    let has_task = use_view(|view| view.throttled.task.is_some() && view.assignment.is_none());
    let dialog = use_state_eq(|| None::<PageDialog>);
    let store = use_store();
    let on_dialog = {
        let set = dialog.setter();
        Callback::from(move |opened| set.set(Some(opened)))
    };
    let on_close = {
        let set = dialog.setter();
        Callback::from(move |()| set.set(None))
    };
    {
        let (store, on_dialog) = (store.clone(), on_dialog.clone());
        use_effect_with((), move |()| {
            let listeners = [
                listen_to_keys(store, on_dialog),
                listen_to_clicks(),
                browser::follow_focus(),
            ];
            move || drop(listeners)
        });
    }
    let reader = use_mut_ref(|| None::<FileReader>);
    let ondrop = Callback::from(move |event: DragEvent| {
        event.prevent_default();
        browser::read_dropped_bytes(&event, &reader, store.open_file());
    });
    // Without this, the browser shows a dropped file in place of the page.
    let ondragover = Callback::from(|event: DragEvent| event.prevent_default());
    // The panel of a network has no column for each node.
    let is_network = use_view(is_mesh);
    let side_by_side = use_view(|view| view.side_by_side.clone().map(PtrEq));
    let sends_to_phones = use_view(|view| {
        let is_open = view
            .class
            .as_ref()
            .is_some_and(|class| class.address.is_some());
        is_open
            && view.side_by_side.is_none()
            && (view.throttled.scene.is_some() || view.shows_slide())
    });
    let joining = use_view(|view| {
        let class = view.presented_class()?;
        (view.shows_code || !class.has_started).then_some(class)
    })
    .and_then(|class| Some((class.address.clone()?, class)));
    let change = use_view(View::shown_change);
    let table = use_view(View::edited_table);
    let is_practising = use_view(|view| view.open_exercise().is_some());
    let assignment = use_view(|view| view.assignment.clone());
    let has_lecture = use_view(|view| view.talk.plan.is_some());
    let outline = has_lecture.then(|| html! {
        <Dialog open={*dialog == Some(PageDialog::Outline)} on_close={on_close.clone()} title={texts::plan::outline()} test_id="outline-dialog">
            <Outline on_done={on_close.clone()} />
        </Dialog>
    });
    let content = match page {
        _ if joining.is_some() => {
            html! { { for joining.map(|(address, class)| html! { <Join {class} {address} /> }) } }
        }
        _ if side_by_side.is_some() => {
            let systems = side_by_side.map(|source| {
                let key = Rc::as_ptr(&source.0) as usize;
                html! { <SideBySide {key} {source} /> }
            });
            html! { <><NoticeBar />{ for systems }</> }
        }
        _ if is_real => html! { <><Header {on_dialog} /><NoticeBar /><Attached /></> },
        PageView::Embedded | PageView::Presenting if change.is_some() => {
            html! { <><NoticeBar />{ for change.map(|mistake| html! { <ChangeAlone {mistake} /> }) }</> }
        }
        PageView::Embedded | PageView::Presenting if table.is_some() => {
            html! { <><NoticeBar />{ for table.map(|draft| html! { <TableWithAnswers {draft} /> }) }</> }
        }
        PageView::Embedded | PageView::Presenting if is_practising => {
            html! { <><NoticeBar /><Practice /></> }
        }
        PageView::Embedded => html! { <><NoticeBar /><Embedded /></> },
        PageView::Presenting => html! {
            <>
                <NoticeBar />
                <Presenting />
                <Help open={*dialog == Some(PageDialog::Help)} on_close={on_close.clone()} />
            </>
        },
        PageView::Full => html! {
            <>
                { skip_link() }
                <Header {on_dialog} />
                <NoticeBar />
                if let Some(open) = assignment {
                    <AssignmentPage {open} />
                } else if is_practising {
                    <Practice />
                } else {
                    <main class={if table.is_some() || change.is_some() { "tabled" } else { "whole" }}>
                        if let Some(draft) = table {
                            <TableEditor {draft} />
                        } else if let Some(mistake) = change {
                            <ChangePage {mistake} />
                        } else {
                            <ViewsWithActions />
                            <Playback />
                            <Console />
                        }
                        <Panel />
                    </main>
                }
                <Help open={*dialog == Some(PageDialog::Help)} on_close={on_close.clone()} />
                <Sessions open={*dialog == Some(PageDialog::Sessions)} on_close={on_close.clone()} />
                <Dialog open={*dialog == Some(PageDialog::Share)} {on_close} title={texts::header::share()} test_id="share-dialog">
                    <Share />
                </Dialog>
            </>
        },
    };
    html! {
        <div class="app" data-testid="app" data-ready="true" data-seed={start.seed.to_string()}
            data-nodes={start.nodes.to_string()} data-density={density_class(if is_network { 1 } else { nodes })}
            data-scene={has_scene.to_string()} data-task={has_task.to_string()} {ondrop} {ondragover}>
            <InLanguage>{ content }{ outline }</InLanguage>
            <Blank />
            <Speaker />
            if sends_to_phones { <ForPhones /> }
        </div>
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
                browser::focus_named("console-input");
            }
            KeyAction::TypeValue => browser::focus_named("own-value"),
            KeyAction::OpenDialog(dialog) => on_dialog.emit(dialog),
            KeyAction::WriteDraft => {
                if let Some(draft) = store.view().draft() {
                    write_draft(&store, draft, false);
                }
            }
        }
    })
}

/// Elements that lose the focus after a click with the pointer, so that keys and slide remotes keep their meaning.
const WITHOUT_FOCUS: &str = ".quick-actions button, .buttons button, .node, .answer, \
    .scene-buttons button, .scene-text, .story, .broken-promise button, .key-line button, \
    .tabs button, .timeline, .home, .program-output button, .headline .broken, .keys-note button";

fn listen_to_clicks() -> EventListener {
    EventListener::new(&window(), "click", |event| {
        if let Some(key) = browser::clicked_key(event) {
            return browser::press(&key, false);
        }
        // A click by keyboard has no clicks to count.
        let is_pointer = event
            .dyn_ref::<MouseEvent>()
            .is_some_and(|event| event.detail() > 0);
        let target = event
            .target()
            .and_then(|target| target.dyn_into::<Element>().ok());
        let button = target.and_then(|target| target.closest(WITHOUT_FOCUS).ok().flatten());
        // A dialog or a form that the click has opened keeps the focus.
        let has_dialog = matches!(
            document().query_selector("dialog[open], .own-value, .hand"),
            Ok(Some(_))
        );
        if is_pointer && button.is_some() && !has_dialog {
            browser::blur();
        }
    })
}

/// The current notice.
#[component]
fn NoticeBar() -> Html {
    let notice = use_view(|view| {
        let notice = view.notice.clone();
        notice.filter(|notice| {
            // A class needs none of these, and they would cover the keys.
            let is_minor = matches!(
                &**notice,
                Notice::BranchStarted { .. } | Notice::Restored(_) | Notice::RunReplaced
            );
            view.page != PageView::Presenting || !is_minor
        })
    });
    let store = use_store();
    let alert = notice.map(|notice: Rc<Notice>| {
        let button = match &*notice {
            Notice::Restored(_) => {
                let onclick = store.on_click(SessionCommand::StartFresh);
                html! { <Button test_id="new-session" label={texts::sessions::start_new_run()} {onclick} /> }
            }
            Notice::BranchStarted { parent: (id, name), .. } => {
                let onclick = store.on_click(SessionCommand::SwitchBranch(*id));
                let label = texts::branches::back_to(name).text();
                html! { <button type="button" data-testid="back-to-branch" {onclick}>{ label }</button> }
            }
            Notice::RunReplaced => {
                let onclick = store.on_click(SessionCommand::Lecture(LectureCommand::SwapRuns));
                html! { <Button test_id="back-to-run" label={texts::header::run_before()} {onclick} /> }
            }
            Notice::TaskLeft(task) => {
                let onclick = store.on_click(SessionCommand::Learn(LearnCommand::ReturnToTask(task.clone())));
                html! { <Button test_id="back-to-task" label={texts::tasks::back()} {onclick} /> }
            }
            Notice::PromiseBroken { at, .. } => {
                let onclick = store.on_click(SessionCommand::GoTo(at.0 + 1));
                html! { <Button test_id="to-broken" label={texts::event_list::go_there()} {onclick} /> }
            }
            _ => html! {},
        };
        html! {
            <div class="notice" role="alert">
                <p data-testid="notice">{ phrase_html(&words::notice(&notice)) }</p>
                { button }
                <button type="button" onclick={store.on_click(SessionCommand::DismissNotice)}>{ texts::common::dismiss() }</button>
            </div>
        }
    });
    html! { <>{ alert }</> }
}
