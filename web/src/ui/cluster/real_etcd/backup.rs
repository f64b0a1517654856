//! A backup of a real etcd, in place of the view: what takes the room, and its keys.

use std::rc::Rc;

use glassraft_component::component;
use glassraft_share::backup::{Backup, Group, KeyRow, Usage};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::session::use_store;
use crate::texts::numbers::grouped;
use crate::texts::{backup, phrase};
use crate::ui::shared::kept_state::use_kept_state;
use crate::ui::shared::widgets::{PtrEq, inspection_head, phrase_html};
use crate::words::backup::{notes, title};
use crate::words::size;

/// How many of the matching keys are listed.
const MAX_LISTED: usize = 200;

#[derive(PartialEq, Properties)]
pub(crate) struct BackupViewProps {
    pub(crate) backup: PtrEq<Backup>,
}

#[component]
pub(crate) fn BackupView(props: &BackupViewProps) -> Html {
    let store = use_store();
    let shown: &Rc<Backup> = &props.backup.0;
    let folder = use_kept_state("backup folder", None::<String>);
    let search = use_kept_state("backup search", String::new());
    let outline = &shown.outline;
    let largest = outline
        .groups
        .first()
        .map_or(1, |first| first.usage.bytes.max(1));
    let group = |Group { prefix, usage }: &Group| {
        let is_chosen = folder.as_ref() == Some(prefix);
        let set = folder.setter();
        let next = (!is_chosen).then(|| prefix.clone());
        let width = format!("{:.1}%", usage.bytes as f64 * 100.0 / largest as f64);
        html! {
            <li key={prefix.clone()}>
                <button type="button" data-testid="backup-group" aria-pressed={is_chosen.to_string()}
                    onclick={move |_| set.set(next.clone())}>
                    <bdi>{ if prefix.is_empty() { backup::no_folder() } else { prefix } }</bdi>
                    <b>{ size(usage.bytes) }</b>
                    <svg height="6" aria-hidden="true"><rect {width} height="6" rx="3" /></svg>
                    <small>{ phrase!(backup::Usage, keys = usage.keys, versions = usage.versions).text() }</small>
                </button>
            </li>
        }
    };
    let wanted = search.trim().to_lowercase();
    let is_wanted = |row: &&KeyRow| {
        let mut names = [&row.key].into_iter().chain(&row.object);
        folder.as_ref().is_none_or(|prefix| prefix == row.prefix())
            && (wanted.is_empty() || names.any(|name| name.to_lowercase().contains(&wanted)))
    };
    let rows: Vec<&KeyRow> = outline.rows.iter().filter(is_wanted).collect();
    let typed = search.setter();
    let oninput = move |event: InputEvent| {
        typed.set(event.target_unchecked_into::<HtmlInputElement>().value());
    };
    let columns = [
        backup::key(),
        backup::revision(),
        backup::versions(),
        backup::size(),
    ];
    html! {
        <>
            { inspection_head(&store, phrase_html(&title(shown)), &notes(shown)) }
            <div class="backup" data-testid="backup">
                <div class="scroller"><ol aria-label={backup::folders()}>{ for outline.groups.iter().map(group) }</ol></div>
                <input type="search" data-testid="backup-search" aria-label={backup::search()} placeholder={backup::search()}
                    value={(*search).clone()} {oninput} />
                <div class="scroller" tabindex="0" role="region" aria-label={backup::keys()} data-testid="backup-keys">
                    <table>
                        <thead><tr>{ for columns.map(|name| html! { <th scope="col">{ name }</th> }) }</tr></thead>
                        <tbody>{ for rows.iter().take(MAX_LISTED).map(|row| key_row(row)) }</tbody>
                    </table>
                    if rows.is_empty() { <p>{ backup::no_match() }</p> }
                    if rows.len() > MAX_LISTED { <p>{ backup::more(rows.len() - MAX_LISTED).text() }</p> }
                    if (outline.rows.len() as u64) < outline.usage.keys { <p>{ backup::only_largest(outline.rows.len()).text() }</p> }
                </div>
            </div>
        </>
    }
}

fn key_row(row: &KeyRow) -> Html {
    let Usage {
        versions, bytes, ..
    } = row.usage;
    html! {
        <tr>
            <th scope="row" title={row.key.clone()}><bdi>{ row.object.as_ref().unwrap_or(&row.key) }</bdi></th>
            <td>{ grouped(row.revision.unsigned_abs()) }</td><td>{ grouped(versions) }</td><td>{ size(bytes) }</td>
        </tr>
    }
}
