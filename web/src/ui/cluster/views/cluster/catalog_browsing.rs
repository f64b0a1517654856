//! Enlarging, filtering and scrolling the catalogs.

use std::rc::Rc;

use glassraft_component::component;
use gloo::events::{EventListener, EventListenerOptions};
use gloo::utils::window;
use icondata_lu::{LuMaximize2, LuMinimize2};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

use crate::browser::{blur, set_style};
use crate::session::{SessionCommand, use_store};
use crate::texts::catalog;
use crate::ui::cluster::views::text_width::text_em;
use crate::ui::shared::widgets::{Button, Weight};

use super::content::{Browsing, Content};
use super::layout::Layout;

/// The distance that scrolls the catalogs by one row.
const ROW_PX: usize = 28;

/// The width of the filter and the checkbox, with the gaps between the controls.
const FILTER_EM: f64 = 11.5;

/// The width of the controls.
pub(super) fn controls_em(layout: &Layout) -> f64 {
    2.6 + if layout.is_enlarged() {
        FILTER_EM + text_em(catalog::only_differences()) + text_em(catalog::shrink())
    } else {
        text_em(catalog::enlarge())
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct BrowsingProps {
    pub(super) content: Rc<Content>,
    pub(super) browsing: UseStateHandle<Browsing>,
    /// The picture that is scrolled.
    #[prop_or_default]
    pub(super) children: Html,
}

/// The controls at the end of the line below the catalogs.
#[component]
pub(super) fn Controls(props: &BrowsingProps) -> Html {
    let store = use_store();
    let place = use_node_ref();
    let browsing = &props.browsing;
    use_effect_with(
        (place.clone(), Rc::clone(&props.content.layout)),
        |(controls, layout)| {
            let measures = &layout.measures;
            let size = layout.size;
            let middle = layout.footer_middle();
            set_style(
                controls,
                "top",
                &format!("{:.2}%", 100.0 * middle / size.height),
            );
            set_style(
                controls,
                "right",
                &format!("{:.2}%", 100.0 * (1.0 - layout.footer_end() / size.width)),
            );
            set_style(
                controls,
                "font-size",
                &format!("{:.1}px", measures.footer_font),
            );
        },
    );
    let edit = |change: fn(&mut Browsing, &HtmlInputElement)| {
        let state = browsing.clone();
        move |event: InputEvent| {
            let mut next = Browsing {
                scrolled: 0,
                ..(*state).clone()
            };
            change(&mut next, &event.target_unchecked_into());
            state.set(next);
        }
    };
    let leave_filter = |event: KeyboardEvent| {
        if event.key() == "Enter" {
            blur();
        }
    };
    let is_enlarged = props.content.layout.is_enlarged();
    html! {
        <div class="catalog-controls" ref={place}>
            if is_enlarged {
                <input type="text" data-testid="catalog-prefix" value={browsing.prefix.clone()} placeholder={catalog::filter()}
                    aria-label={catalog::filter()} autocomplete="off" autocapitalize="off" spellcheck="false"
                    oninput={edit(|next, input| next.prefix = input.value())} onkeydown={leave_filter} />
                <label>
                    <input type="checkbox" data-testid="only-differences" checked={browsing.only_differences}
                        oninput={edit(|next, input| next.only_differences = input.checked())} />
                    { catalog::only_differences() }
                </label>
            }
            <Button test_id="enlarge" weight={Weight::Quiet} is_expanded={is_enlarged}
                icon={if is_enlarged { LuMinimize2 } else { LuMaximize2 }}
                label={if is_enlarged { catalog::shrink() } else { catalog::enlarge() }}
                onclick={store.on_click(SessionCommand::EnlargeCatalogs(!is_enlarged))} />
        </div>
    }
}

fn scrolled_rows(scroller: &Element) -> usize {
    (usize::try_from(scroller.scroll_top()).unwrap_or(0) + ROW_PX / 2) / ROW_PX
}

fn scroll_to(scroller: &NodeRef, choose: impl FnOnce(usize) -> usize) {
    if let Some(element) = scroller.cast::<Element>() {
        element.set_scroll_top(
            i32::try_from(choose(scrolled_rows(&element)) * ROW_PX).unwrap_or(i32::MAX),
        );
    }
}

/// The picture sticks to the top of an element that the browser scrolls, and draws only the rows in sight.
#[component]
pub(super) fn Scroller(props: &BrowsingProps) -> Html {
    let scroller = use_node_ref();
    let state = props.browsing.clone();
    let content = &props.content;
    let listing = &content.keys.listing;
    let rows = content.layout.measures.catalog_rows;
    let is_enlarged = content.layout.is_enlarged();
    use_effect_with(
        (scroller.clone(), listing.overflow),
        |(element, overflow)| {
            set_style(element, "--overflow", &format!("{}px", overflow * ROW_PX));
        },
    );
    use_effect_with(
        (
            scroller.clone(),
            state.prefix.clone(),
            state.only_differences,
        ),
        |(element, ..)| scroll_to(element, |_| 0),
    );
    let subject = listing.subject;
    use_effect_with(
        (scroller.clone(), content.subject_key.clone(), is_enlarged),
        move |(element, ..)| {
            if let Some(place) = subject {
                scroll_to(element, |first| {
                    first.max((place + 1).saturating_sub(rows)).min(place)
                });
            }
        },
    );
    use_effect_with(is_enlarged.then(|| scroller.clone()), |enlarged| {
        let listener = enlarged.clone().map(listen_to_arrows);
        move || drop(listener)
    });
    let onscroll = move |event: Event| {
        state.set(Browsing {
            scrolled: scrolled_rows(&event.target_unchecked_into()),
            ..(*state).clone()
        });
    };
    html! {
        <div class={classes!("catalog-scroller", is_enlarged.then_some("enlarged"))} data-testid="catalog-scroller" ref={scroller}
            {onscroll}>
            { props.children.clone() }
        </div>
    }
}

/// The arrows scroll the catalogs unless another part of the page has the focus.
fn listen_to_arrows(scroller: NodeRef) -> EventListener {
    EventListener::new_with_options(
        &window(),
        "keydown",
        EventListenerOptions::enable_prevent_default(),
        move |event| {
            let step = match event.dyn_ref().map(KeyboardEvent::key).as_deref() {
                Some("ArrowDown") => 1,
                Some("ArrowUp") => -1,
                _ => return,
            };
            let focused = event.target_dyn_into::<Element>();
            if focused.is_none_or(|element| {
                element.matches("body, .catalog-controls *, .key-button") == Ok(true)
            }) {
                event.prevent_default();
                scroll_to(&scroller, |first| first.saturating_add_signed(step));
            }
        },
    )
}
