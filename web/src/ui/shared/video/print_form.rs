//! The preview of a handout, and the form that prints it.

use glassraft_component::component;
use gloo::utils::body;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::browser;
use crate::texts::{handout, video};
use crate::ui::shared::widgets::{Button, Weight};

/// The key in local storage for the address at which students find the app.
const ADDRESS_KEY: &str = "glassraft.public-address";

/// The address of a page as people type or copy it, without a run; `None` if it is none.
fn page_address(typed: &str) -> Option<String> {
    let page = typed.split('#').next()?.trim();
    let (scheme, rest) = page.split_once("://").unwrap_or(("https", page));
    let is_valid = matches!(scheme, "http" | "https") && rest.contains('.') && !rest.contains(' ');
    is_valid.then(|| format!("{scheme}://{rest}"))
}

#[derive(PartialEq, Properties)]
pub(super) struct PrintFormProps {
    /// Makes the handout, given the address at which students find the app.
    pub(super) paper: Callback<Option<String>, Html>,
    /// Whether all pictures of the handout are drawn.
    pub(super) is_ready: bool,
    pub(super) failure: Option<String>,
    /// What stands at the top of the form.
    pub(super) children: Html,
}

#[component]
pub(super) fn PrintForm(props: &PrintFormProps) -> Html {
    let typed = use_state_eq(|| browser::stored(ADDRESS_KEY).unwrap_or_default());
    let public = browser::public_address();
    let page = public.clone().or_else(|| page_address(&typed));
    let is_wrong = page.is_none() && !typed.trim().is_empty();
    let set_typed = typed.setter();
    let oninput = Callback::from(move |event: InputEvent| {
        let address = event.target_unchecked_into::<HtmlInputElement>().value();
        browser::store(ADDRESS_KEY, &address);
        set_typed.set(address);
    });
    let sheet = props.paper.emit(page);
    let is_ready = props.is_ready;
    html! {
        <div class="handout-maker" data-testid="handout" data-ready={is_ready.to_string()}>
            <div class="handout-preview" tabindex="0" role="group" aria-label={handout::preview()}>{ sheet.clone() }</div>
            <div class="video-choices">
                { props.children.clone() }
                if public.is_none() {
                    <label class="labelled">
                        { handout::public_address() }
                        <input type="text" inputmode="url" data-testid="public-address" placeholder="example.org/glassraft/"
                            aria-invalid={is_wrong.to_string()} value={(*typed).clone()} {oninput} />
                    </label>
                    <p>{ handout::why_address() }</p>
                }
                <Button test_id="print-handout" label={handout::print()} weight={Weight::Primary} is_disabled={!is_ready}
                    onclick={|_| browser::print()} />
                <p>{ handout::print_note() }</p>
                if let Some(error) = &props.failure { <p class="problem" role="alert">{ video::failure(error).text() }</p> }
            </div>
            // The sheet goes into the page's body, because a browser would print a dialog as it appears on the screen, on a single page.
            { create_portal(html! { <div class="printed">{ sheet }</div> }, body().into()) }
        </div>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_is_read_as_people_type_it() {
        for (typed, expected) in [
            ("example.org/raft/", Some("https://example.org/raft/")),
            (" http://example.org/#seed=7 ", Some("http://example.org/")),
            ("file:///glassraft.html", None),
            ("our course", None),
            ("", None),
        ] {
            assert_eq!(page_address(typed).as_deref(), expected, "{typed}");
        }
    }
}
