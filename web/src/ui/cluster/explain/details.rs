//! A story with the rule that has decided and, on request, the message and the variables.

use glassraft_component::component;
use glassraft_explanation::story::Story;
use glassraft_run::StepKind;
use icondata_lu::{LuChevronDown, LuChevronUp};
use yew::prelude::*;

use crate::browser;
use crate::session::{ChangeCommand, Insight, SessionCommand, use_store, use_view};
use crate::texts::{self, Voice, story_lines};
use crate::ui::cluster::menu::message_card;
use crate::ui::cluster::rules::{Explained, deciding_rule, plain_rule};
use crate::ui::shared::widgets::{Button, PtrEq, Weight};

use super::story::StorySoFar;

/// The key in local storage that says whether the message and the variables are shown.
const VARIABLES_KEY: &str = "glassraft.variables";

#[derive(PartialEq, Properties)]
pub(super) struct WithDetailsProps {
    /// The step whose details are shown; `None` if the story is an earlier one.
    pub(super) insight: Option<PtrEq<Insight>>,
    /// A link that shares its line with the button for the details.
    pub(super) link: Option<Html>,
    pub(super) story: Option<Story>,
}

#[component]
pub(super) fn WithDetails(props: &WithDetailsProps) -> Html {
    let store = use_store();
    let _inputs = use_view(|view| (view.voice, view.language, view.playing));
    let view = store.view();
    let is_open =
        use_state_eq(|| browser::stored(VARIABLES_KEY).is_some_and(|kept| kept == "true"));
    let onclick = {
        let set = is_open.setter();
        let opens = !*is_open;
        move |_| {
            browser::store(VARIABLES_KEY, &opens.to_string());
            set.set(opens);
        }
    };
    let has_rules = view.setup.system.has_raft_log();
    let insight = props.insight.as_ref();
    let has_plain_rule = has_rules && !*is_open && view.voice == Voice::Technical;
    let rule = insight
        .filter(|own| has_plain_rule && own.outcome.is_none())
        .map(
            |own| html! { <div class="rules" data-testid="rules">{ plain_rule(&view, own) }</div> },
        );
    let detailed = if *is_open { insight } else { None };
    let details = detailed.map(|insight| {
        let (message, arrival) = match Explained::of(&view, insight) {
            Some(Explained::Stop(stop)) => stop.message.unzip(),
            Some(Explained::Step(step)) => (step.received().copied(), None),
            None => (None, None),
        };
        let own_type = arrival.and_then(|id| store.query(|session| session.events().row(id))?.own_type);
        html! {
            <>
                <div class="arrival" data-testid="arrival">
                    if let Some(message) = message {
                        { message_card(&view, &message.packet, Some(message), own_type.as_deref()) }
                    }
                </div>
                if has_rules {
                    <div class="rules" data-testid="rules">
                        { deciding_rule(&view, insight, false) }
                        <Button test_id="to-all-rules" weight={Weight::Link} label={texts::exam::all_rules()}
                            onclick={store.on_click(ChangeCommand::ShowAll)} />
                    </div>
                }
            </>
        }
    });
    html! {
        <>
            <div class="parts"><StorySoFar story={props.story.clone()} is_current={insight.is_some()} {rule} />{ details }</div>
            <div class="panel-links">
                { props.link.clone() }
                if props.insight.is_some() && !view.playing { <SmallSteps /> }
                if props.insight.is_some() {
                    <Button test_id="variables" class="variables" label={story_lines::details()} weight={Weight::Quiet}
                        title={if has_rules { story_lines::variables() } else { story_lines::only_message() }}
                        icon={if *is_open { LuChevronUp } else { LuChevronDown }} is_expanded={*is_open} {onclick} />
                }
            </div>
        </>
    }
}

/// The switch between the usual steps and those that go message by message.
#[component]
fn SmallSteps() -> Html {
    let is_on = use_view(|view| view.step_kind == Some(StepKind::Change));
    let label = use_view(|_| texts::playback::change());
    let onclick = use_store().on_click(SessionCommand::SetStepKind(
        (!is_on).then_some(StepKind::Change),
    ));
    html! { <Button test_id="small-steps" class="small-steps" {label} weight={Weight::Link} is_pressed={is_on} {onclick} /> }
}
