//! The panel beside the cluster: the story so far, the rule that has decided, and where things stand. On request, it also shows the
//! message and the variables.

mod coming;
mod node_observations;
mod standing;
mod story;

pub(crate) use node_observations::Noticed;

use std::rc::Rc;

use yew::prelude::*;

use crate::session::{ChangeCommand, Insight, READING_MS, SessionCommand, use_store, use_view};
use crate::texts::{self, Voice, story_lines};
use crate::ui::cluster::futures::FuturesCount;
use crate::ui::cluster::menu::message_card;
use crate::ui::cluster::rules::{Explained, InForce, deciding_rule, plain_rule};
use crate::ui::cluster::what_happens_if::{AllQuestions, AskElsewhere, FirstQuestions};
use crate::ui::cluster::why::WhyQuestions;
use crate::ui::learn::StartHere;
use crate::ui::shared::widgets::{PtrEq, terms_html};
use crate::{browser, words};

use standing::WhereThingsStand;
use story::StorySoFar;

/// The key in local storage that says whether the message and the variables are shown.
const VARIABLES_KEY: &str = "glassraft.variables";

#[component]
pub(crate) fn Explain() -> Html {
    let store = use_store();
    let (is_new, system, nodes, _) = use_view(|view| {
        (
            view.is_untouched(),
            view.setup.system_kind(),
            view.nodes(),
            view.language,
        )
    });
    let (has_outcomes, can_skip) = use_view(|view| (view.has_outcomes(), view.can_skip()));
    let (is_beginner, has_terms) =
        use_view(|view| (view.progress.is_empty(), view.explains_terms()));
    let welcome = words::story_lines::welcome(system, nodes).text();
    let forecast = use_view(|view| view.throttled.forecast.clone());
    html! {
        <div class="explain" data-testid="explain">
            if is_new && forecast.is_none() {
                <StartHere is_primary=true />
                <div class="panel-offers">
                    <div class="welcome" data-testid="welcome">
                        <p>{ if has_terms { terms_html(&welcome) } else { welcome.into() } }</p>
                        <p class="hint">{ texts::help::hint() }</p>
                    </div>
                    <FirstQuestions />
                </div>
            } else {
                if let Some(forecast) = forecast {
                    <FuturesCount {forecast} />
                } else {
                    <Parts />
                    <div class="rules"><InForce /></div>
                    <WhereThingsStand />
                    <AskElsewhere />
                    <WhyQuestions />
                    <AllQuestions />
                }
                <div class="onwards">
                    <button type="button" class="primary" data-testid="next-step" onclick={store.on_click(SessionCommand::Step)}>
                        { texts::panel::next_step() }<span aria-hidden="true">{ " →" }</span>
                    </button>
                    if has_outcomes {
                        <button type="button" data-testid="skip-to-outcome" aria-disabled={(!can_skip).to_string()}
                            onclick={store.on_click(SessionCommand::SkipToOutcome)}>{ texts::outcomes::skip() }</button>
                    }
                </div>
                if is_beginner { <StartHere is_primary=false /> }
            }
        </div>
    }
}

/// The newest insight, and one that stays for its reading time while the run plays.
#[hook]
fn use_insights() -> [Rc<Insight>; 2] {
    let view = use_store().view();
    let newest = Rc::clone(&view.throttled.insight);
    let held = use_mut_ref(|| (Rc::clone(&newest), 0.0));
    let (mut calm, mut until_ms) = held.borrow().clone();
    // A caption has a reading time of its own, and the rule has to change with it.
    let subject = |of: &Insight| of.subject.clone().map(PtrEq);
    if !view.playing || browser::now_ms() >= until_ms || subject(&calm) != subject(&newest) {
        (calm, until_ms) = (Rc::clone(&newest), browser::now_ms() + READING_MS);
    }
    held.replace((Rc::clone(&calm), until_ms));
    // Heartbeats change none of these, so they do not render the panel.
    let _inputs = use_view(move |later| {
        let insight = &later.throttled.insight;
        let stop = (!later.playing).then(|| PtrEq(Rc::clone(insight)));
        let period = (browser::now_ms() / READING_MS).floor();
        (
            insight.story.clone(),
            stop,
            subject(insight),
            period,
            later.language,
            later.voice,
        )
    });
    [newest, calm]
}

#[component]
fn Parts() -> Html {
    let (store, [newest, calm]) = (use_store(), use_insights());
    let view = store.view();
    // Stories may follow each other faster than they can be read, unless only the user begins them.
    let is_busy = view.frame.workload.clients > 0 || view.throttled.cluster.is_some();
    let held = calm.story.as_ref().filter(|_| is_busy && view.playing);
    let story = held
        .and_then(|earlier| store.query(|session| session.continued(earlier)))
        .or_else(|| newest.story.clone());
    let (message, arrival) = match Explained::of(&view, &calm) {
        Some(Explained::Stop(stop)) => stop.message.unzip(),
        Some(Explained::Step(step)) => (step.received().copied(), None),
        None => (None, None),
    };
    let own_type = arrival.and_then(|id| store.query(|session| session.event_row(id))?.own_type);
    let others = if is_busy && view.playing {
        Vec::new()
    } else {
        newest.others.clone()
    };
    let show_all = store.on_click(ChangeCommand::ShowAll);
    let is_open =
        use_state_eq(|| browser::stored(VARIABLES_KEY).is_some_and(|kept| kept == "true"));
    let (set, opens) = (is_open.setter(), !*is_open);
    let onclick = move |_| {
        browser::store(VARIABLES_KEY, &opens.to_string());
        set.set(opens);
    };
    let has_rules = view.setup.system_kind().has_raft_log();
    html! {
        <>
            <div class="parts">
                <StorySoFar {story} {others} />
                if *is_open {
                    <div class="arrival" data-testid="arrival">
                        if let Some(message) = message {
                            { message_card(&view, &message.packet, Some(message), own_type.as_deref()) }
                        }
                    </div>
                }
                if has_rules && (*is_open || calm.outcome.is_none() && view.voice == Voice::Technical) {
                    <div class="rules" data-testid="rules">
                        if *is_open {
                            { deciding_rule(&view, &calm, false) }
                            <button type="button" class="plain" data-testid="to-all-rules" onclick={show_all}>
                                { texts::exam::all_rules() }
                            </button>
                        } else {
                            { plain_rule(&view, &calm) }
                        }
                    </div>
                }
            </div>
            <button type="button" class="variables" data-testid="variables" aria-expanded={is_open.to_string()} {onclick}>
                { if has_rules { story_lines::variables() } else { story_lines::only_message() } }
            </button>
        </>
    }
}
