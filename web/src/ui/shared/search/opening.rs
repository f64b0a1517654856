//! Opening a result.

use glassraft_lessons::questions::Arrangement;
use glassraft_world::SystemKind;
use wasm_bindgen_futures::spawn_local;
use yew::Callback;

use crate::browser;
use crate::model::{Destination, Notice, PageDialog, PageView, SearchRequest, Tab, Unavailable};
use crate::session::{ClassCommand, LectureCommand, SessionCommand, Store, View};
use crate::ui::cluster::actions::OPEN_FORM;
use crate::words::legend::Mark;

use super::actions::{self, Effect, Planned};

/// Where a result leads.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Target {
    Request(SearchRequest),
    /// A lesson, a task or a screen, by its fragment.
    Screen(String),
    Manual(String),
}

impl Target {
    pub(super) fn of(address: &str) -> Self {
        let Some(fragment) = address.strip_prefix('#') else {
            return Self::Manual(address.to_owned());
        };
        SearchRequest::from_fragment(fragment)
            .map_or_else(|| Self::Screen(fragment.to_owned()), Self::Request)
    }

    /// Why the target cannot be opened. That is not yet known if the user's own run has to be brought back first.
    pub(super) fn obstacle(&self, store: &Store) -> Option<Unavailable> {
        let view = store.view();
        let is_guided = view.throttled.lesson.is_some()
            || view.throttled.task.is_some()
            || store.lecture().followed_plan(&view).is_some();
        match self.plan(store).err() {
            Some(Unavailable::Unknown) => Some(Unavailable::Unknown),
            // The way back to the cluster of a process is a reload, which no action survives.
            _ if is_guided && self.lacks_run(&view) => {
                browser::is_served_live().then_some(Unavailable::NotHere)
            }
            reason => reason,
        }
    }

    pub(super) fn needs_new_cluster(&self, store: &Store) -> bool {
        matches!(self.plan(store), Ok(Effect::AskNewCluster(_)))
    }

    /// Closes the search and opens this, or shows a notice with the reason why it cannot.
    pub(super) fn open(&self, store: &Store, on_dialog: &Callback<PageDialog>) {
        let before = store.view();
        if let Self::Manual(address) = self
            && is_from_manual(&before)
        {
            return browser::leave_for(address);
        }
        store.send(SessionCommand::Search(None));
        if before.prompt.is_some() {
            store.send(SessionCommand::Ask(None));
        }
        if store.lecture().is_blank() {
            store.send(LectureCommand::ToggleBlank.into());
        }
        if store.class().shows_code() {
            store.send(ClassCommand::ToggleCode.into());
        }
        let obstacle = self.obstacle(store);
        if self.lacks_run(&before) && obstacle.is_none() {
            show_own_run(store);
        }
        match obstacle.map_or_else(|| self.plan(store), Err) {
            Ok(effect) => carry_out(effect, store, on_dialog),
            Err(reason) => store.send(SessionCommand::ShowNotice(Notice::Unavailable(reason))),
        }
    }

    /// Whether the target is about the cluster, while something else is on the screen.
    fn lacks_run(&self, view: &View) -> bool {
        let needs_run = match self {
            Self::Request(SearchRequest::Action(name)) => actions::of_page(name, view).is_none(),
            Self::Request(SearchRequest::WhatIf(_) | SearchRequest::Mark(_)) => true,
            _ => false,
        };
        needs_run && (!view.screen.shows_run() || view.shows_slide() || view.asks_without_picture())
    }

    fn plan(&self, store: &Store) -> Planned {
        let view = store.view();
        match self {
            Self::Request(SearchRequest::Action(name)) => {
                actions::of_page(name, &view).unwrap_or_else(|| actions::of_run(name, store))
            }
            Self::Request(SearchRequest::WhatIf(name)) => actions::what_if(name, &view),
            Self::Request(SearchRequest::Mark(id)) => actions::point_at(id, &view),
            Self::Request(words) => Ok(Effect::Send(SessionCommand::Search(Some(words.clone())))),
            // The page of a real cluster has no other screens.
            Self::Screen(fragment) if view.report().is_some() => {
                Ok(Effect::NewTab(browser::with_own_language(fragment)))
            }
            Self::Screen(fragment) => Ok(Effect::Send(SessionCommand::OpenFound(fragment.clone()))),
            Self::Manual(address) if browser::has_manual() => Ok(Effect::NewTab(address.clone())),
            Self::Manual(_) => Err(Unavailable::NoManual),
        }
    }
}

/// Whether the search has taken the place of a page of the manual, in the same tab.
pub(super) fn is_from_manual(view: &View) -> bool {
    matches!(view.search, Some(SearchRequest::FromManual(_)))
}

/// Shows the user's own run. Unlike the header's *Cluster*, this goes on presenting.
fn show_own_run(store: &Store) {
    let page = store.view().page;
    store.send(SessionCommand::Go(Destination::Cluster));
    store.send(SessionCommand::ShowPage(page));
}

fn carry_out(effect: Effect, store: &Store, on_dialog: &Callback<PageDialog>) {
    let needs_full_page = matches!(
        effect,
        Effect::SendInFullPage(_)
            | Effect::PointAt(_)
            | Effect::Dialog(PageDialog::Share | PageDialog::Sessions | PageDialog::Tour)
    );
    if needs_full_page && store.view().page == PageView::Presenting {
        store.send(SessionCommand::ShowPage(PageView::Full));
    }
    // Whoever searches for a new run means one of their own.
    let starts_over = matches!(
        effect,
        Effect::Send(SessionCommand::StartFresh | SessionCommand::StartFreshOn(_))
    );
    if starts_over && store.view().screen.destination() != Destination::Cluster {
        show_own_run(store);
    }
    let on_dialog = on_dialog.clone();
    // The closing search gives the focus back to where it was, so whatever moves the focus waits for that.
    match effect {
        Effect::AskNewCluster(question) => {
            carry_out(
                Effect::Send(SessionCommand::StartFreshOn(SystemKind::Etcd)),
                store,
                &on_dialog,
            );
            store.send(SessionCommand::Arrange(Arrangement::Question(question)));
        }
        Effect::PointAt(mark) => {
            let store = store.clone();
            once_drawn(move || {
                if matches!(mark, Mark::Form | Mark::Read | Mark::Delete | Mark::SendTo) {
                    store.send(OPEN_FORM);
                }
                once_drawn(move || on_dialog.emit(PageDialog::Mark(mark.id())));
            });
        }
        Effect::NewTab(address) => browser::open_tab(&address),
        Effect::Send(command) | Effect::SendInFullPage(command) => {
            let opens_console = command == SessionCommand::ShowTab(Tab::Console);
            store.send(command);
            once_drawn(move || {
                if opens_console {
                    browser::focus_named("console-input");
                } else {
                    browser::focus_named_in_place("panel");
                }
            });
        }
        Effect::Dialog(dialog) => once_drawn(move || on_dialog.emit(dialog)),
        Effect::ChooseLanguage => once_drawn(move || {
            on_dialog.emit(PageDialog::Help);
            once_drawn(|| browser::focus_named("help-language"));
        }),
    }
}

fn once_drawn(then: impl FnOnce() + 'static) {
    spawn_local(async move {
        browser::next_task().await;
        then();
    });
}
