//! The lab: faults, clients and settings of the whole cluster. Those of a single node, link or
//! message are in its menu.

mod console_files;
mod members;
mod partitions;

use glassraft_core::world::SystemKind;
use yew::prelude::*;

use crate::model::{FormSubject, WhatIf};
use crate::session::{use_store, use_view};
use crate::ui::actions::{on_click, try_what_if};
use crate::ui::form::Form;
use crate::ui::views::is_mesh;
use crate::ui::widgets::Section;
use crate::{texts, words};

use console_files::ConsoleFiles;
use members::Members;
use partitions::Partitions;

#[component]
pub(crate) fn Lab() -> Html {
    // The key discards unapplied input when another run starts.
    let (run, has_links, system) = use_view(|view| {
        (
            view.runs,
            view.frame.nodes.len() > 1,
            view.setup.system_kind(),
        )
    });
    let (store, is_mesh) = (use_store(), use_view(is_mesh));
    let possible = use_view(|view| WhatIf::ALL.map(|fault| try_what_if(view, fault).is_some()));
    let faults = WhatIf::ALL.into_iter().enumerate().map(|(index, fault)| html! {
        <button type="button" data-testid={format!("fault-{}", index + 1)} disabled={!possible[index]}
            onclick={on_click(&store, move |view| try_what_if(view, fault))}>{ words::lecture::what_if(fault, system).text() }</button>
    });
    let form = |subject: FormSubject| html! { <Form key={run} {subject} /> };
    html! {
        <div class="lab scroller" tabindex="-1">
            if system == SystemKind::Raft {
                <Section title={texts::paper::settings()}>{ form(FormSubject::Variants) }</Section>
                if has_links { <Section title={texts::lab::members()}>{ form(FormSubject::Membership) }</Section> }
            }
            if has_links { <Partitions /> }
            if !is_mesh { <Section title={texts::lecture::what_if()}><div class="lab-buttons">{ for faults }</div></Section> }
            if has_links {
                <Section title={texts::lab::links()} note={texts::lab::links_note()}>{ form(FormSubject::AllLinks) }</Section>
            }
            <Section title={texts::lab::disks()} note={texts::lab::disks_note()}>{ form(FormSubject::AllDisks) }</Section>
            <Section title={texts::lab::clients()} note={texts::lab::clients_note()}>{ form(FormSubject::Clients) }</Section>
            if system == SystemKind::Etcd {
                <Members />
                <Section title={texts::lab::node_settings()} note={texts::lab::node_settings_note()}>{ form(FormSubject::AllOptions) }</Section>
                <ConsoleFiles />
            }
        </div>
    }
}
