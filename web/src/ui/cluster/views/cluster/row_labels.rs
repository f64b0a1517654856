//! The labels on the left of the columns: the indexes of the logs and the keys of the catalogs, each below its title.

use std::rc::Rc;

use glassraft_component::component;
use glassraft_world::SystemKind;
use yew::prelude::*;

use crate::session::use_view;
use crate::texts;
use crate::ui::cluster::views::catalog_controls::Asking;
use crate::ui::cluster::views::text_width::{bold_em, fitting_font, text_em};
use crate::ui::shared::widgets::px;
use crate::words::{self, ListedKey, distinct_labels, readable};

use super::content::{CardRow, Content, LogRow};
use super::layout::{Layout, Row};

/// The maximum length of a key in its tooltip.
const MAX_TITLE_CHARS: usize = 400;

/// The most lines of a key, and the height of each.
const MAX_LINES: usize = 3;

const LINE_EM: f64 = 1.12;

#[derive(PartialEq, Properties)]
pub(super) struct RowLabelsProps {
    pub(super) layout: Rc<Layout>,
    pub(super) content: Rc<Content>,
    /// What a click on a key does; `None` in a picture that takes no clicks.
    pub(super) asking: Option<Asking>,
}

#[component]
pub(super) fn RowLabels(props: &RowLabelsProps) -> Html {
    let RowLabelsProps {
        layout,
        content,
        asking,
    } = props;
    let for_keys = if content.keys.are_services {
        None
    } else {
        asking.as_ref()
    };
    let of_catalogs = match use_view(|view| view.setup.system) {
        _ if content.keys.are_services => texts::views::services(),
        // In Consul, “catalog” means the list of services.
        SystemKind::Consul => texts::views::keys(),
        _ => texts::views::catalog(),
    };
    let rows = layout.rows.iter().map(|row| html! {
        <g>{ titles(layout, content, row, of_catalogs) }{ names(layout, content, row, for_keys) }</g>
    });
    html! { <g class={classes!("names", content.keys.are_services.then_some("services"))}>{ for rows }</g> }
}

/// Where the indexes and the keys end.
fn right_edge(layout: &Layout) -> f64 {
    layout.labels - if layout.is_narrow() { 1.5 } else { 7.0 }
}

/// The width for an index or a key.
fn room(layout: &Layout) -> f64 {
    right_edge(layout)
        - if layout.is_narrow() {
            1.0
        } else {
            layout.indent()
        }
}

/// The titles of the logs and of the catalogs, where they have room.
fn titles(layout: &Layout, content: &Content, row: &Row, of_catalogs: &'static str) -> Html {
    let measures = &layout.measures;
    let title = |class: &'static str, text: &'static str, (bottom, height): (f64, f64)| {
        let sizes = (measures.least, measures.title.min(height));
        let font = fitting_font(text_em(text), room(layout), sizes)?;
        Some(html! {
            <text class={classes!("title", class)} x={px(right_edge(layout))} y={px(bottom - 0.2 * font)} font-size={px(font)}>
                { text }
            </text>
        })
    };
    let above_keys = if content.rows.is_empty() {
        f64::MAX
    } else {
        measures.catalog_gap
    };
    html! {
        <>
            if !content.rows.is_empty() { { title("of-logs", texts::views::log(), (row.log, f64::MAX)) } }
            if layout.has_catalogs { { title("of-catalogs", of_catalogs, (row.catalog, above_keys)) } }
        </>
    }
}

fn names(layout: &Layout, content: &Content, row: &Row, asking: Option<&Asking>) -> Html {
    let measures = &layout.measures;
    let indexes = content
        .rows
        .iter()
        .filter_map(|own| index(layout, row, own, content.is_subject(own)));
    let labelled = content.keys.rows.iter().zip(key_labels(layout, content));
    let keys = labelled.map(|(key, label)| {
        let name = key_name(layout, row, key, &label);
        let Some(open) = asking.map(|it| it.open_history(&key.key)) else {
            return name;
        };
        let onclick = open.reform(|_: MouseEvent| ());
        let onkeydown = move |event: KeyboardEvent| {
            if ["Enter", " "].contains(&&*event.key()) {
                event.prevent_default();
                open.emit(());
            }
        };
        html! {
            <g class="key-button" role="button" tabindex="0" data-testid="key-history" {onclick} {onkeydown}
                aria-label={texts::catalog::history_of(readable(&key.key, MAX_TITLE_CHARS)).text()}>
                <rect x={px(right_edge(layout) - room(layout))} y={px(row.catalog + measures.catalog_height * key.span.0)}
                    width={px(room(layout))} height={px(measures.catalog_height * (key.span.1 - key.span.0))} />
                { name }
            </g>
        }
    });
    html! {
        <g>
            <g class="index">{ for indexes }</g>
            <>{ for keys }</>
        </g>
    }
}

/// The indexes in a row. A long range gives up its start, which follows from the row above.
fn index(layout: &Layout, nodes: &Row, row: &LogRow, is_subject: bool) -> Option<Html> {
    let sizes = (layout.measures.least, row.font?);
    let last = row.indexes.end();
    [words::views::indexes(&row.indexes), format!("–{last}")].into_iter().find_map(|text| {
        let font = fitting_font(text_em(&text), room(layout), sizes)?;
        let y = nodes.log + row.y + row.height / 2.0;
        Some(html! {
            <text class={is_subject.then_some("subject-row")} data-beside={last.to_string()} x={px(right_edge(layout))} y={px(y)}
                dy="0.36em" font-size={px(font)}>{ text }</text>
        })
    })
}

fn key_labels(layout: &Layout, content: &Content) -> Vec<String> {
    let rows = &content.keys.rows;
    let listing = &content.keys.listing;
    let listed = Vec::from_iter(rows.iter().map(|row| ListedKey {
        key: &row.key,
        name: &row.name,
    }));
    distinct_labels(
        &listed,
        listing.shown == listing.total,
        &content.known_keys,
        |place, label| {
            let set = typeset(layout, &rows[place], label);
            set.lines.len() <= set.max_lines
        },
    )
}

/// A label in as many lines as it needs.
struct Typeset<'a> {
    style: &'static str,
    font: f64,
    lines: Vec<&'a str>,
    /// The number of lines for which its row has room.
    max_lines: usize,
}

fn typeset<'a>(layout: &Layout, key: &CardRow, label: &'a str) -> Typeset<'a> {
    let measures = &layout.measures;
    let room = room(layout);
    let (style, em): (_, fn(&str) -> f64) = match key.kind {
        Some(_) if !layout.is_narrow() => ("object", bold_em),
        _ => ("", text_em),
    };
    let height = measures.catalog_height * (key.span.1 - key.span.0);
    let font = (room / em(label))
        .clamp(measures.key * 0.78, measures.key)
        .min(height / LINE_EM)
        .max(measures.least);
    let max_lines = (2..=MAX_LINES)
        .rfind(|count| *count as f64 * font * LINE_EM <= height)
        .unwrap_or(1);
    let lines = broken(label, max_lines, |text| {
        em(text.trim_end()) * font <= room + 0.1
    });
    Typeset {
        style,
        font,
        lines,
        max_lines,
    }
}

/// The label of a key. The kind of an object stands above it if there is room.
fn key_name(layout: &Layout, row: &Row, key: &CardRow, label: &str) -> Html {
    let measures = &layout.measures;
    let x = right_edge(layout);
    let room = room(layout);
    let Typeset {
        style,
        font,
        lines,
        max_lines,
    } = typeset(layout, key, label);
    let kind = key
        .kind
        .as_deref()
        .filter(|_| lines.len() < max_lines)
        .and_then(|kind| {
            let largest = (font * 0.8).max(measures.least);
            Some((
                kind,
                fitting_font(text_em(kind), room, (measures.least, largest))?,
            ))
        });
    let above = if kind.is_some() { 1.0 } else { 0.0 };
    let middle = row.catalog + measures.catalog_height * f64::midpoint(key.span.0, key.span.1);
    let baseline = |line: f64| {
        px(middle + font * (0.36 + LINE_EM * (line + (above + 1.0 - lines.len() as f64) / 2.0)))
    };
    let spans = lines.iter().enumerate().map(
        |(place, line)| html! { <tspan x={px(x)} y={baseline(place as f64)}>{ *line }</tspan> },
    );
    html! {
        <g>
            if let Some((kind, small)) = kind {
                <text class="kind-name" x={px(x)} y={baseline(-1.0)} font-size={px(small)}>{ kind }</text>
            }
            <text class={classes!("key-name", style)} font-size={px(font)}>
                <title>{ readable(&key.key, MAX_TITLE_CHARS) }</title><>{ for spans }</>
            </text>
        </g>
    }
}

/// Breaks a label into lines from its end, between its parts if possible. Whatever exceeds `max_lines` becomes one further line.
fn broken(label: &str, max_lines: usize, fits: impl Fn(&str) -> bool) -> Vec<&str> {
    let mut lines = Vec::new();
    let mut rest = label;
    while lines.len() < max_lines && !fits(rest) {
        let places = texts::graphemes(rest).rev().map(|(start, _)| start);
        let starts = Vec::from_iter(places.take_while(|start| fits(&rest[*start..])));
        let joint = starts
            .iter()
            .rfind(|start| rest[**start..].starts_with(['/', '-', '(']));
        let Some(&start) = joint.or(starts.last()) else {
            break;
        };
        lines.push(&rest[start..]);
        rest = &rest[..start];
    }
    lines.push(rest);
    lines.reverse();
    lines
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_label_is_broken_between_its_parts_and_loses_nothing() {
        let fits = |text: &str| text.chars().count() <= 6;
        assert_eq!(broken("/lock", 2, fits), ["/lock"]);
        assert_eq!(broken("/shelf/4", 2, fits), ["/shelf", "/4"]);
        assert_eq!(broken("/a/shelf/4", 1, fits), ["/a/shelf", "/4"]);
    }
}
