//! The line below the catalogs, which says how many of the keys they show if they cannot show all.

use std::rc::Rc;

use glassraft_component::component;
use yew::prelude::*;

use crate::session::{use_store, use_view};
use crate::texts::{self, catalog, phrase};
use crate::ui::cluster::views::text_width::text_em;
use crate::ui::shared::widgets::px;

use super::content::{Content, Listing, ShownKeys, background};

#[derive(PartialEq, Properties)]
pub(super) struct CatalogFooterProps {
    pub(super) content: Rc<Content>,
    /// The width of the controls at the end of the line.
    pub(super) controls_em: f64,
}

/// What the line can say, the longest first.
fn summaries(keys: &ShownKeys, is_enlarged: bool) -> Vec<String> {
    let Listing {
        shown,
        total,
        differing,
        ..
    } = keys.listing;
    let counted = if shown < total {
        phrase!(catalog::SomeKeys, shown, total)
    } else {
        catalog::keys(total)
    }
    .text();
    let compared = match differing {
        0 => catalog::agreeing(&counted),
        _ => phrase!(
            catalog::Differing,
            keys = &counted,
            differing = catalog::keys(differing).text()
        ),
    };
    match total {
        _ if keys.are_services => Vec::new(),
        0 => vec![texts::views::no_keys().to_owned()],
        // The only row is for a key that is still being written, and “0 of 1 keys” would read as if the others were gone.
        _ if shown == 0 && !is_enlarged => vec![
            catalog::out_of_sight().to_owned(),
            format!("{shown}/{total}"),
        ],
        _ if shown == total && !is_enlarged => Vec::new(),
        _ => vec![compared.text(), counted, format!("{shown}/{total}")],
    }
}

#[component]
pub(super) fn CatalogFooter(props: &CatalogFooterProps) -> Html {
    let store = use_store();
    let content = &props.content;
    let layout = &content.layout;
    let measures = &content.layout.measures;
    let has_lesson = use_view(|view| view.throttled.lesson.is_some());
    let revision = use_view(|view| {
        (
            view.runs,
            view.throttled
                .frame
                .nodes
                .iter()
                .map(|node| node.revision)
                .max(),
        )
    });
    let of_kubernetes = *use_memo(
        (revision, has_lesson || layout.is_enlarged()),
        |(_, is_left_out)| {
            (!is_left_out)
                .then(|| background(&store.view().throttled.frame))
                .filter(|count| *count > 0)
        },
    );
    let font = measures.footer_font;
    let y = px(layout.footer_middle());
    let left = layout.labels + 4.0;
    let choices = of_kubernetes.map(|count| texts::kubernetes::background(count).text());
    let fits =
        |text: &String| left + (text_em(text) + props.controls_em) * font <= layout.footer_end();
    let summary = if layout.needs.hides_logs {
        None
    } else {
        choices
            .into_iter()
            .chain(summaries(&content.keys, layout.is_enlarged()))
            .find(fits)
    };
    let subject = content
        .keys
        .rows
        .iter()
        .find(|row| layout.is_enlarged() && Some(&row.key) == content.subject_key.as_ref());
    let frames = layout.rows.iter().filter_map(|row| {
        let (top, bottom) = subject?.span;
        Some(html! {
            <rect class="subject-key" x={px(layout.indent() - 3.0)} y={px(row.catalog + measures.catalog_height * top)} rx="7"
                width={px(layout.right() - layout.indent() + 5.0)} height={px(measures.catalog_height * (bottom - top))} />
        })
    });
    html! {
        <g class="catalog-footer" data-testid="catalog-footer" data-background={of_kubernetes.map(|count| count.to_string())}>
            <g>{ for frames }</g>
            <text class="summary" x={px(left)} {y} dy="0.34em" font-size={px(font)}>{ summary }</text>
        </g>
    }
}
