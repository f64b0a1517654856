//! The tab *Faults*: faults, clients and settings of the whole cluster. A single node, link or message has its faults and settings in its
//! own menu.

mod console_files;
mod members;
mod partitions;

use glassraft_component::component;
use glassraft_world::SystemKind;
use yew::prelude::*;

use crate::model::FormSubject;
use crate::session::use_view;
use crate::texts;
use crate::ui::shared::form::Form;
use crate::ui::shared::widgets::Section;

use console_files::ConsoleFiles;
use members::{MemberForms, Members};
use partitions::Partitions;

#[component]
pub(crate) fn Lab() -> Html {
    // The key discards unapplied input when another run starts.
    let (run, has_links, system) =
        use_view(|view| (view.runs, view.frame.nodes.len() > 1, view.setup.system));
    let form = |subject: FormSubject| html! { <Form key={run} {subject} /> };
    html! {
        <div class="lab scroller" tabindex="-1">
            if has_links { <Partitions /> }
            if system == SystemKind::Raft {
                <Section title={texts::paper::settings()}>{ form(FormSubject::Variants) }</Section>
                if has_links { <Section title={texts::faults::members()}>{ form(FormSubject::Membership) }</Section> }
            }
            <Section title={texts::timing::title()}>{ form(FormSubject::Timing) }</Section>
            if has_links {
                <Section title={texts::faults::links()} note={texts::faults::links_note()}>{ form(FormSubject::AllLinks) }</Section>
            }
            <Section title={texts::faults::disks()} note={texts::faults::disks_note()}>{ form(FormSubject::AllDisks) }</Section>
            <Section title={texts::faults::clients()} note={texts::faults::clients_note()}>{ form(FormSubject::Clients) }</Section>
            if system == SystemKind::Etcd {
                <Members />
                <MemberForms />
                <Section title={texts::faults::node_settings()} note={texts::faults::node_settings_note()}>
                    { form(FormSubject::AllOptions) }
                </Section>
                <ConsoleFiles />
            }
        </div>
    }
}
