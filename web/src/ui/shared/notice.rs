//! The one place for a notice or a hint. It shows one at a time, and takes room of its own, so it covers nothing.

use std::rc::Rc;

use glassraft_component::component;
use glassraft_run::BranchId;
use icondata_lu::LuX;
use yew::prelude::*;

use crate::model::{CommandError, Notice, PageView, Screen};
use crate::session::{SessionCommand, Store, View, use_store, use_view};
use crate::ui::shared::dates;
use crate::ui::shared::widgets::{Button, Weight, phrase_html};
use crate::{browser, texts};

/// The notice, unless a class does not need it.
pub(crate) fn shown_notice(view: &View) -> Option<Rc<Notice>> {
    let notice = view
        .notice
        .clone()
        .filter(|it| view.seen_by().is_none() || !matches!(**it, Notice::PromiseBroken { .. }))?;
    let is_minor = matches!(
        *notice,
        Notice::BranchStarted { .. }
            | Notice::Restored(_)
            | Notice::RunReplaced
            | Notice::RunStarted
    );
    (view.page != PageView::Presenting && view.seen_by().is_none() || !is_minor).then_some(notice)
}

#[derive(PartialEq, Properties)]
pub(crate) struct NoticePlaceProps {
    /// What is shown while there is no notice.
    #[prop_or_default]
    pub(crate) hint: Option<Html>,
}

#[component]
pub(crate) fn NoticePlace(props: &NoticePlaceProps) -> Html {
    let notice = use_view(|view| {
        view.refusal_in_caption()
            .is_none()
            .then(|| shown_notice(view))?
    });
    let store = use_store();
    // On a page that scrolls, the place may be out of sight.
    use_effect_with(notice.clone(), |shown| {
        if shown.is_some() {
            browser::scroll_to_named_once_drawn("notice-place");
        }
    });
    let content = notice.map(|own| notice_html(&store, &own));
    html! {
        if let Some(shown) = content.or(props.hint.clone()) {
            <div class="notice-place" data-testid="notice-place">{ shown }</div>
        }
    }
}

fn notice_html(store: &Store, notice: &Notice) -> Html {
    html! {
        <div class="notice" role="alert">
            <p data-testid="notice">{ phrase_html(&dates::notice(notice)) }</p>
            if let Some((test_id, label, command)) = offer(notice, &store.view()) {
                <Button {test_id} {label} onclick={store.on_click(command)} />
            } else if let Notice::CommandFailed(CommandError::NoRoomForBranch { spare: (id, _) }) = *notice {
                <Button test_id="make-room" label={texts::notice::make_room()} onclick={make_room(store, id)} />
            }
            <Button test_id="dismiss-notice" class="dismiss" label={texts::common::dismiss()} icon={LuX} is_icon_only=true
                weight={Weight::Quiet} onclick={store.on_click(SessionCommand::DismissNotice)} />
        </div>
    }
}

fn make_room(store: &Store, spare: BranchId) -> Callback<MouseEvent> {
    let store = store.clone();
    Callback::from(move |_| store.make_room(spare))
}

/// The name for tests, the label and the command of the button that a notice offers.
fn offer(notice: &Notice, view: &View) -> Option<(&'static str, String, SessionCommand)> {
    Some(match notice {
        Notice::Restored(_) | Notice::CommandFailed(CommandError::Limit(_))
            if view.screen == Screen::OwnRun =>
        {
            (
                "new-session",
                texts::sessions::start_new_run().into(),
                SessionCommand::StartFresh,
            )
        }
        Notice::BranchStarted {
            parent: (id, name), ..
        } => (
            "back-to-branch",
            texts::branches::back_to(name).text(),
            SessionCommand::SwitchBranch(*id),
        ),
        Notice::RunReplaced | Notice::RunStarted => (
            "back-to-run",
            texts::header::run_before().into(),
            SessionCommand::SwapRuns,
        ),
        Notice::PromiseBroken { at, .. } => (
            "to-broken",
            texts::event_list::go_there().into(),
            SessionCommand::GoTo(at.0 + 1),
        ),
        _ => return None,
    })
}
