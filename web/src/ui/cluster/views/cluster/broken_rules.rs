//! The line at the top of the Cluster view that says that nodes break rules. It is a part of every exported picture.

use std::rc::Rc;

use glassraft_component::component;
use yew::prelude::*;

use crate::session::use_view;
use crate::ui::cluster::views::appearance::names_changes;
use crate::ui::cluster::views::text_width::{bold_em, fitting_font};
use crate::ui::shared::widgets::px;
use crate::{texts, words};

use super::layout::{Layout, banner_font};

/// The space before the name of a rule.
const GAP_EM: f64 = 0.6;

#[derive(PartialEq, Properties)]
pub(super) struct BrokenRulesLabelProps {
    pub(super) layout: Rc<Layout>,
}

#[component]
pub(super) fn BrokenRulesLabel(props: &BrokenRulesLabelProps) -> Html {
    let (names, system) = use_view(|view| (view.modifications(), view.setup.system));
    let is_named = use_view(names_changes);
    if names.is_empty() {
        return html! {};
    }
    let Layout { size, measures, .. } = &*props.layout;
    let font = banner_font(props.layout.kind, *size);
    let x = props.layout.indent();
    let modified = texts::views::modified();
    let opening = texts::views::modified_by(modified).text();
    let names_em: f64 = names.iter().map(|name| bold_em(name) + GAP_EM).sum();
    let with_names = if is_named {
        fitting_font(
            bold_em(&opening) + names_em,
            size.width - 2.0 * x,
            (measures.least, font),
        )
    } else {
        None
    };
    let rules = names
        .iter()
        .map(|name| html! { <tspan dx={format!("{GAP_EM}em")}>{ *name }</tspan> });
    html! {
        <text class="modified" x={px(x)} y={px(font)} font-size={px(with_names.unwrap_or(font))} data-testid="modified">
            <title>{ words::rule_changes::about(&names, system) }</title>
            if with_names.is_some() { { opening }<>{ for rules }</> } else { { modified } }
        </text>
    }
}
