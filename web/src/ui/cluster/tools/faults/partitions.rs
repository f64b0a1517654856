//! Partitions: common ones, and any groups.

use glassraft_component::component;
use glassraft_console::presets::PartitionPreset;
use glassraft_world::Action;
use yew::prelude::*;

use crate::model::FormSubject;
use crate::session::{SessionCommand, use_store, use_view};
use crate::texts;
use crate::ui::shared::form::Form;
use crate::ui::shared::widgets::{Button, Section};

#[component]
pub(super) fn Partitions() -> Html {
    let store = use_store();
    let (splits, is_cut, run) = use_view(|view| {
        let frame = &view.frame;
        let splits = PartitionPreset::ALL.map(|split| split.groups(frame));
        let is_cut = frame.links.iter().any(|(_, _, link)| link.cut);
        (splits, is_cut, (view.runs, frame.nodes.len()))
    });
    let buttons = PartitionPreset::ALL.into_iter().zip(splits).filter_map(|(split, groups)| {
        let partition = Action::Partition { groups: groups? };
        let onclick = store.on_click(SessionCommand::Act(vec![partition]));
        let name = match split {
            PartitionPreset::LeaderAlone => texts::faults::leader_alone(),
            PartitionPreset::Minority => texts::faults::leader_in_minority(),
            PartitionPreset::Bridge => texts::faults::bridge(),
            PartitionPreset::Thirds => texts::faults::three_groups(),
        };
        Some(html! {
            <Button test_id={format!("split-{}", split.name())} label={name} key={split.name()} {onclick} />
        })
    });
    let heal = store.on_click(SessionCommand::Act(vec![Action::Heal]));
    html! {
        <Section title={texts::faults::partitions()} note={texts::faults::partitions_note()}>
            <div class="button-row">
                { for buttons }
                <Button test_id="heal" label={texts::faults::heal()} key="heal" is_disabled={!is_cut} onclick={heal} />
            </div>
            <Form key={format!("{} {}", run.0, run.1)} subject={FormSubject::Partition} />
        </Section>
    }
}
