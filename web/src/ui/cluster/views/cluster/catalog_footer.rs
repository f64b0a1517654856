//! The title of the catalogs, and the line below them that says how many of the keys they show.

use std::rc::Rc;

use glassraft_component::component;
use glassraft_world::SystemKind;
use yew::prelude::*;

use crate::browser;
use crate::session::{use_store, use_view};
use crate::texts::{self, catalog, phrase};
use crate::ui::cluster::views::text_width::{bold_em, fitting_font, text_em};
use crate::ui::shared::widgets::px;
use crate::words;

use super::content::{Content, Listing, ShownKeys, background};

/// The space on the left and on the right of an index.
const INDEX_MARGINS_PX: f64 = 14.0;

#[derive(PartialEq, Properties)]
pub(super) struct CatalogFooterProps {
    pub(super) content: Rc<Content>,
    /// The width of the controls at the end of the line.
    pub(super) controls_em: f64,
}

/// What the line can say, the longest first.
fn summaries(keys: &ShownKeys, is_enlarged: bool, invites_tap: bool) -> Vec<String> {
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
        _ if shown == total && !is_enlarged => vec![
            catalog::about().to_owned(),
            if invites_tap {
                catalog::tap()
            } else {
                catalog::about_briefly()
            }
            .to_owned(),
        ],
        _ => vec![compared.text(), counted, format!("{shown}/{total}")],
    }
}

#[component]
pub(super) fn CatalogFooter(props: &CatalogFooterProps) -> Html {
    let store = use_store();
    let content = &props.content;
    let layout = &content.layout;
    let measures = &content.layout.measures;
    let (system, has_lesson) =
        use_view(|view| (view.setup.system_kind(), view.throttled.lesson.is_some()));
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
    let title = match system {
        _ if content.keys.are_services => texts::views::services(),
        // In Consul, “catalog” means the list of services.
        SystemKind::Consul => texts::views::keys(),
        _ => texts::views::catalog(),
    };
    let font = measures.footer_font;
    let y = px(layout.footer_middle());
    // Beside a row of the logs, the title would seem to name that row, so it begins the line below the catalogs instead.
    let above_keys = if layout.needs.hides_logs {
        catalog_title(content, title)
    } else {
        None
    };
    let from_below = format!("{title} ↑");
    let after_title = layout.indent() + (bold_em(&from_below) + 0.6) * font;
    let left = match above_keys {
        Some(_) => layout.labels + 4.0,
        None => after_title.max(layout.labels + 4.0),
    };
    let choices = of_kubernetes.map(|count| texts::kubernetes::background(count).text());
    let fits =
        |text: &String| left + (text_em(text) + props.controls_em) * font <= layout.footer_end();
    let summary = if layout.needs.hides_logs {
        None
    } else {
        choices
            .into_iter()
            .chain(summaries(
                &content.keys,
                layout.is_enlarged(),
                props.controls_em > 0.0 && browser::is_touch_screen(),
            ))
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
            if let Some(titles) = above_keys {
                { titles }
            } else {
                <text class="title" x={px(layout.indent())} y={y.clone()} dy="0.34em" font-size={px(font)}>{ from_below }</text>
            }
            <text class="summary" x={px(left)} {y} dy="0.34em" font-size={px(font)}>{ summary }</text>
        </g>
    }
}

/// The title above the first key, if it has room beside the index of the last row of the logs.
pub(super) fn catalog_title(content: &Content, title: &'static str) -> Option<Html> {
    let layout = &content.layout;
    let index = content.rows.last().map_or(0.0, |row| {
        text_em(&words::views::indexes(&row.indexes)) * row.font.unwrap_or(0.0)
    });
    let room = layout.labels - layout.indent() - index - INDEX_MARGINS_PX;
    let sizes = (layout.measures.least, layout.measures.title);
    let font = fitting_font(bold_em(title), room, sizes)?;
    let titles = layout.rows.iter().map(|row| {
        html! { <text class="title" x={px(layout.indent())} y={px(row.catalog - 1.0)} font-size={px(font)}>{ title }</text> }
    });
    Some(titles.collect())
}
