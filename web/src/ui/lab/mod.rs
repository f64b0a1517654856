//! The lab: faults, clients and settings of the whole cluster. Those of a single node, link or
//! message are in its menu.

mod console_files;
mod members;
mod partitions;

use glassraft_world::SystemKind;
use yew::prelude::*;

use crate::model::FormSubject;
use crate::session::use_view;
use crate::texts;
use crate::ui::form::Form;
use crate::ui::widgets::Section;

use console_files::ConsoleFiles;
use members::{MemberForms, Members};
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
    let form = |subject: FormSubject| html! { <Form key={run} {subject} /> };
    html! {
        <div class="lab scroller" tabindex="-1">
            if system == SystemKind::Raft {
                <Section title={texts::paper::settings()}>{ form(FormSubject::Variants) }</Section>
                if has_links { <Section title={texts::lab::members()}>{ form(FormSubject::Membership) }</Section> }
            }
            if system == SystemKind::Etcd { <Members /> }
            if has_links { <Partitions /> }
            <Section title={texts::timing::title()}>{ form(FormSubject::Timing) }</Section>
            if has_links {
                <Section title={texts::lab::links()} note={texts::lab::links_note()}>{ form(FormSubject::AllLinks) }</Section>
            }
            <Section title={texts::lab::disks()} note={texts::lab::disks_note()}>{ form(FormSubject::AllDisks) }</Section>
            <Section title={texts::lab::clients()} note={texts::lab::clients_note()}>{ form(FormSubject::Clients) }</Section>
            if system == SystemKind::Etcd {
                <MemberForms />
                <Section title={texts::lab::node_settings()} note={texts::lab::node_settings_note()}>
                    { form(FormSubject::AllOptions) }
                </Section>
                <ConsoleFiles />
            }
        </div>
    }
}
