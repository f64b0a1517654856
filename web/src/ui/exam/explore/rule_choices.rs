//! The list from which the changed rules of a search are chosen.

use glassraft_component::component;
use glassraft_raft::RuleChanges;
use glassraft_world::orders::RuleChange;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::session::use_view;
use crate::texts::{explore, told};
use crate::words::rule_changes::listing;

#[derive(PartialEq, Properties)]
pub(super) struct OffersProps {
    pub(super) chosen: RuleChanges,
    pub(super) on_choose: Callback<RuleChanges>,
}

#[component]
pub(super) fn Offers(props: &OffersProps) -> Html {
    let filter = use_state_eq(String::new);
    let language = use_view(|view| view.language);
    let groups = use_memo(((*filter).clone(), language), |(words, _)| listing(words));
    let set = filter.setter();
    let oninput =
        move |event: InputEvent| set.set(event.target_unchecked_into::<HtmlInputElement>().value());
    // Enter would start the search and fold the list before anything is chosen.
    let onkeydown = |event: KeyboardEvent| {
        if event.key() == "Enter" {
            event.prevent_default();
        }
    };
    let offer = |change: RuleChange| {
        let is_on = props.chosen.contains(change);
        let toggled = if is_on {
            props.chosen.without(change)
        } else {
            props.chosen.with(change)
        };
        html! {
            <label class="ticked" key={change.name()} title={told(&change.description())}>
                <input type="checkbox" data-testid={format!("with-{change}")} checked={is_on}
                    oninput={props.on_choose.reform(move |_| toggled)} />
                { told(&change.label()) }
            </label>
        }
    };
    html! {
        <>
            <div class="explore-filter">
                <input type="search" data-testid="explore-filter" value={(*filter).clone()} placeholder={explore::filter()}
                    aria-label={explore::filter()} spellcheck="false" autocapitalize="off" {oninput} {onkeydown} />
                <span role="status">{ groups.is_empty().then(explore::no_match) }</span>
            </div>
            <div class="explore-offers">
                { for groups.iter().map(|(heading, own)| html! {
                    <fieldset key={*heading}><legend>{ *heading }</legend><>{ for own.iter().copied().map(offer) }</></fieldset>
                }) }
            </div>
        </>
    }
}
