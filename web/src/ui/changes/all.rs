//! All rules with their changes, and the lessons in which etcd breaks a rule.

use yew::prelude::*;

use crate::model::Topic;
use crate::session::{use_store, use_view};
use crate::texts::exam;
use crate::ui::learn::topic_tile;
use crate::ui::rules::Catalogue;
use crate::ui::widgets::Hub;

#[component]
pub(crate) fn AllChanges() -> Html {
    let (store, progress) = (use_store(), use_view(|view| view.progress.clone()));
    html! {
        <Hub name="changes" headline={exam::all_rules()}>
            { topic_tile(&store, &progress, Topic::Rules) }
            <div class="rules" data-testid="rules"><Catalogue is_unfolded=true /></div>
        </Hub>
    }
}
