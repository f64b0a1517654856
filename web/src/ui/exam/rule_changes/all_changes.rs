//! All rules with their changes, and the lessons in which etcd breaks a rule.

use glassraft_component::component;
use glassraft_world::orders::RuleChange;
use yew::prelude::*;

use crate::session::{ChangeCommand, use_store, use_view};
use crate::texts::{exam, rule_changes};
use crate::ui::cluster::rules::Catalogue;
use crate::ui::learn::broken_rules_tile;
use crate::ui::shared::widgets::{Button, Hub, Weight};
use crate::words::rule_changes::{description, label};

#[component]
pub(crate) fn AllChanges() -> Html {
    let store = use_store();
    let progress = use_view(|view| view.progress.clone());
    let offer = |change: RuleChange| {
        let mistake = change.into();
        html! {
            <Button test_id="instructive" label={label(mistake)} weight={Weight::Row} title={description(mistake)}
                onclick={store.on_click(ChangeCommand::Show(mistake))} />
        }
    };
    html! {
        <Hub name="changes" headline={exam::all_rules()}>
            <section class="tile">
                <h3>{ rule_changes::instructive() }</h3>
                <div class="instructive">{ for RuleChange::INSTRUCTIVE.iter().copied().map(offer) }</div>
            </section>
            { broken_rules_tile(&store, &progress) }
            <div class="rules" data-testid="rules"><Catalogue is_unfolded=true /></div>
        </Hub>
    }
}
