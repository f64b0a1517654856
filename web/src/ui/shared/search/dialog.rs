//! The dialog of the search: a combobox, whose field keeps the focus while the arrow keys move through its list.

use std::cell::RefCell;
use std::rc::Rc;

use glassraft_component::component;
use icondata_lu::LuSearch;
use web_sys::{HtmlDialogElement, HtmlInputElement};
use yew::prelude::*;

use crate::model::{
    MAX_SEARCH_CHARS, ManualPage, PageDialog, PageView, SearchRequest, Unavailable,
};
use crate::session::{SessionCommand, Store, use_store, use_view};
use crate::texts::{self, search};
use crate::ui::shared::widgets::{Button, icon, manual_link};
use crate::{browser, words};

use super::index::{Loaded, use_index};
use super::opening::{Target, is_from_manual};
use super::rows::{Row, status};

/// The key code while an input method handles the key. Safari reports nothing else for the Enter that ends a composition.
const COMPOSING: u32 = 229;

/// The name of the selected row.
const SELECTED: &str = "search-selected";

#[derive(PartialEq, Properties)]
pub(crate) struct SearchProps {
    pub(crate) on_dialog: Callback<PageDialog>,
    /// Called when the search opens, so that no other dialog will cover its result.
    pub(crate) on_open: Callback<()>,
}

/// Shows the search while it is open, and carries out what an address asks for.
#[component]
pub(crate) fn Search(props: &SearchProps) -> Html {
    let store = use_store();
    let (request, is_presented) =
        use_view(|view| (view.search.clone(), view.page == PageView::Presenting));
    let first_words = request
        .as_ref()
        .and_then(|it| it.first_words().map(str::to_owned));
    let hides_app = is_from_manual(&store.view());
    let is_open = first_words.is_some();
    let (loaded, on_retry) = use_index(is_open);
    let dialog = browser::use_modal(is_open);
    // Escape and the shortcut can both come before one render, in which the search then seems never to have closed.
    let wanted = if is_open {
        dialog.cast::<HtmlDialogElement>()
    } else {
        None
    };
    use_effect(move || {
        if let Some(closed) = wanted.filter(|element| !element.open()) {
            drop(closed.show_modal());
        }
    });
    let close = on_close(&store);
    let on_dialog = props.on_dialog.clone();
    let on_open = props.on_open.clone();
    use_effect_with(request, move |asked| match asked {
        None => {}
        Some(SearchRequest::Words(_) | SearchRequest::FromManual(_)) => on_open.emit(()),
        Some(other) => Target::Request(other.clone()).open(&store, &on_dialog),
    });
    // `cancel` comes at once, whereas `close` may come after the key that opens the search again.
    let oncancel = close.reform(|_: Event| ());
    let onclose = close.filter_reform(|event: Event| {
        (!event
            .target_unchecked_into::<web_sys::Element>()
            .has_attribute("open"))
        .then_some(())
    });
    // The content fills the dialog, so only the backdrop counts as the dialog itself.
    let backdrop = dialog.clone();
    let onmousedown = close.filter_reform(move |event: MouseEvent| {
        (event.target_dyn_into() == backdrop.get()).then_some(())
    });
    html! {
        <dialog ref={dialog} class={classes!("search", is_presented.then_some("search-presented"), hides_app.then_some("alone"))}
            aria-label={search::title()} data-testid="search-dialog" data-open={is_open.to_string()} {oncancel}
            onclose={move |event| { onclose.emit(event); }} onmousedown={move |event| { onmousedown.emit(event); }}>
            if let Some(first_words) = first_words {
                <Combobox {first_words} {loaded} {on_retry} on_dialog={props.on_dialog.clone()} />
            }
        </dialog>
    }
}

/// Closes the search, and returns to the manual if that has opened it.
fn on_close(store: &Store) -> Callback<()> {
    let store = store.clone();
    Callback::from(move |()| {
        if is_from_manual(&store.view()) {
            browser::go_back();
        }
        store.send(SessionCommand::Search(None));
    })
}

#[derive(PartialEq, Properties)]
struct ComboboxProps {
    first_words: String,
    loaded: Loaded,
    on_retry: Callback<()>,
    on_dialog: Callback<PageDialog>,
}

#[derive(Default)]
struct List {
    rows: Vec<Row>,
    selected: usize,
    /// Why the row that the user has just chosen did not open.
    refusal: Option<Unavailable>,
}

/// What the handlers share. They change the list in place, because a key can come before the next render.
#[derive(Clone)]
struct Handlers {
    store: Store,
    /// The search field. Rendering never sets its value, which would interrupt an input method.
    input: NodeRef,
    list: Rc<RefCell<List>>,
    loaded: Loaded,
    on_dialog: Callback<PageDialog>,
    redraw: UseForceUpdateHandle,
}

impl Handlers {
    fn on<T>(&self, handle: impl Fn(&Self, T) + 'static) -> Callback<T> {
        let own = self.clone();
        Callback::from(move |event| handle(&own, event))
    }

    /// Searches for what is in the field, after replacing that if words are given.
    fn find(&self, words: Option<&str>) {
        let Some(input) = self.input.cast::<HtmlInputElement>() else {
            return;
        };
        if let Some(text) = words {
            input.set_value(text);
        }
        self.list.replace(List {
            rows: Row::all(&input.value(), &self.loaded),
            ..List::default()
        });
        self.select(0);
    }

    fn select(&self, place: usize) {
        let mut list = self.list.borrow_mut();
        list.selected = place.checked_rem(list.rows.len()).unwrap_or(0);
        list.refusal = None;
        drop(list);
        self.redraw.force_update();
        browser::scroll_to_named_once_drawn(SELECTED);
    }

    fn choose(&self, place: usize) {
        let row = self.list.borrow().rows.get(place).cloned();
        let target = match row {
            None => return,
            Some(Row::Example(words)) => return self.find(Some(words)),
            Some(Row::Found(hit)) => Target::of(&hit.address),
        };
        let Some(reason) = target.obstacle(&self.store) else {
            return target.open(&self.store, &self.on_dialog);
        };
        self.select(place);
        self.list.borrow_mut().refusal = Some(reason);
    }

    fn press(&self, event: &KeyboardEvent) {
        let selected = self.list.borrow().selected;
        let count = self.list.borrow().rows.len();
        match event.key().as_str() {
            _ if event.is_composing() || event.key_code() == COMPOSING => return,
            "ArrowDown" => self.select(selected + 1),
            "ArrowUp" => self.select(selected + count.saturating_sub(1)),
            "Enter" if !event.repeat() => self.choose(selected),
            _ => return,
        }
        event.prevent_default();
    }

    fn option(&self, place: usize, row: &Row) -> Html {
        let is_selected = place == self.list.borrow().selected;
        let target = row.address().map(Target::of);
        let obstacle = target.as_ref().and_then(|it| it.obstacle(&self.store));
        let starts_over = target.is_some_and(|it| it.needs_new_cluster(&self.store));
        let caveat = obstacle
            .map(words::search::unavailable)
            .or(starts_over.then(search::new_cluster));
        html! {
            <li role="option" id={format!("search-row-{place}")} aria-selected={is_selected.to_string()}
                aria-disabled={obstacle.map(|_| "true")}
                data-testid={if is_selected { SELECTED } else { "search-row" }} data-address={row.address().map(str::to_owned)}
                onmousedown={|event: MouseEvent| event.prevent_default()} onclick={self.on(move |own, _| own.choose(place))}>
                { row.content(caveat) }
            </li>
        }
    }
}

#[component]
fn Combobox(props: &ComboboxProps) -> Html {
    let handlers = Handlers {
        store: use_store(),
        input: use_node_ref(),
        list: use_mut_ref(List::default),
        loaded: props.loaded.clone(),
        on_dialog: props.on_dialog.clone(),
        redraw: use_force_update(),
    };
    // The run goes on behind the dialog, which changes what is possible.
    let _moment = use_view(|view| view.throttled.frame.events);
    let filling = handlers.clone();
    let finding = handlers.clone();
    use_effect_with(props.first_words.clone(), move |words| {
        filling.find(Some(words));
    });
    use_effect_with(props.loaded.clone(), move |_| finding.find(None));
    let retry = props
        .on_retry
        .reform(|_| browser::focus_named("search-input"));
    let list = handlers.list.borrow();
    let has_rows = !list.rows.is_empty();
    let told = list.refusal.map_or_else(
        || status(&list.rows, &props.loaded),
        |reason| words::search::unavailable(reason).to_owned(),
    );
    html! {
        <>
            <div class="search-field">
                { icon(LuSearch) }
                <input ref={&handlers.input} type="text" role="combobox" data-testid="search-input" aria-label={search::title()}
                    aria-autocomplete="list" aria-controls="search-rows" aria-expanded={has_rows.to_string()}
                    aria-activedescendant={has_rows.then(|| format!("search-row-{}", list.selected))}
                    placeholder={search::placeholder()} maxlength={MAX_SEARCH_CHARS.to_string()}
                    autocomplete="off" autocapitalize="off" spellcheck="false" enterkeyhint="go"
                    oninput={handlers.on(|own, _| own.find(None))} onkeydown={handlers.on(|own, event| own.press(&event))} />
                <Button test_id="search-close" label={texts::common::close()}
                    onclick={on_close(&handlers.store).reform(|_| ())} />
            </div>
            <div class="search-status">
                <p role="status" data-testid="search-status">{ told }</p>
                if props.loaded.has_failed { <Button test_id="search-retry" label={search::retry()} onclick={retry} /> }
                { manual_link(ManualPage::Start) }
            </div>
            <ul id="search-rows" role="listbox" aria-label={search::title()} tabindex="-1" hidden={!has_rows}>
                { for list.rows.iter().enumerate().map(|(place, row)| handlers.option(place, row)) }
            </ul>
        </>
    }
}
