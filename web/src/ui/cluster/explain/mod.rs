//! The panel beside the cluster. It shows one thing at a time: a story while it runs, and then where things stand.

mod coming;
mod details;
mod insights;
mod node_observations;
mod scrolling;
mod standing;
mod story;

pub(crate) use node_observations::Noticed;

use glassraft_component::component;
use glassraft_explanation::narration::writes_need_keys;
use glassraft_lessons::lesson::ViewKind;
use glassraft_world::{EventId, SystemKind};
use yew::prelude::*;

use crate::session::{View, use_store, use_view};
use crate::texts::{self, story_lines};
use crate::ui::cluster::futures::FuturesCount;
use crate::ui::cluster::rules::InForce;
use crate::ui::cluster::what_happens_if::{AllQuestions, AskElsewhere, FirstQuestions};
use crate::ui::cluster::why::WhyQuestions;
use crate::ui::learn::StartHere;
use crate::ui::shared::widgets::{Button, PtrEq, Weight, terms_html};
use crate::words;

use details::WithDetails;
use insights::use_insights;
use standing::WhereThingsStand;
use story::{CurrentStep, short_name};

#[component]
pub(crate) fn Explain() -> Html {
    let is_new = use_view(View::is_untouched);
    let welcome =
        use_view(|view| words::story_lines::welcome(view.setup.system, view.cluster_size()).text());
    let has_copies =
        use_view(|view| view.nodes() > 1 && view.setup.system != SystemKind::Maelstrom);
    let shows_cards = use_view(|view| view.picture == ViewKind::Cluster);
    let is_at_end = use_view(View::is_at_end_of_story);
    let has_terms = use_view(View::explains_terms);
    let forecast = use_view(|view| view.throttled.forecast.clone());
    html! {
        <div class="explain" data-testid="explain">
            if is_new && forecast.is_none() {
                <StartHere is_primary=true />
                <div class="panel-offers">
                    <div class="welcome" data-testid="welcome">
                        if has_copies { <h2>{ texts::panel::welcome_title() }</h2> }
                        <p>{ if has_terms { terms_html(&welcome) } else { welcome.into() } }</p>
                        <p class="hint">
                            if has_copies && shows_cards { <span class="drag-hint">{ texts::quick_actions::note() }{ " " }</span> }
                            { texts::help::hint() }
                        </p>
                    </div>
                    <FirstQuestions />
                </div>
            } else {
                <div class="sheet-place">
                    if let Some(forecast) = forecast { <FuturesCount {forecast} /> } else { <StoryOrStanding /> }
                </div>
                <p class="story-end" role="status">if is_at_end { <span data-testid="story-end">{ story_lines::end() }</span> }</p>
                if !is_at_end { <CurrentStep /> }
            }
        </div>
    }
}

/// What the panel can show.
#[derive(Clone, Copy, PartialEq)]
enum Sheet {
    /// The story that begins with this event, if there is any story yet.
    Story(Option<EventId>),
    Standing,
}

#[component]
fn StoryOrStanding() -> Html {
    let store = use_store();
    let [newest, calm] = use_insights();
    let has_outcome = use_view(|view| view.outcome().is_some());
    let has_standing = use_view(|view| view.throttled.standing.is_some());
    let is_beginner = use_view(|view| view.progress.is_empty());
    let names_keys = use_view(|view| writes_need_keys(&view.throttled.frame));
    let choice = use_state_eq(|| None);
    let view = store.view();
    // Stories may follow each other faster than they can be read, unless only the user begins them.
    let is_busy =
        view.playing && (view.frame.workload.clients > 0 || view.throttled.cluster.is_some());
    let held = if is_busy { calm.story.as_ref() } else { None };
    let current = held
        .and_then(|earlier| store.query(|session| session.events().continued(earlier)))
        .or_else(|| newest.story.clone());
    let others = if is_busy { &[][..] } else { &newest.others };
    let stories = || current.iter().chain(others);

    let of_current = Sheet::Story(current.as_ref().map(|story| story.start));
    let usual = if has_standing && has_outcome {
        Sheet::Standing
    } else {
        of_current
    };
    // The user's choice holds until the run turns to another story, or comes to its outcome.
    let moment = (of_current, has_outcome);
    let sheet = match *choice {
        Some((made_at, chosen)) if made_at == moment => chosen,
        _ => usual,
    };
    let link = |to: Sheet, test_id: &'static str, label: String| {
        let set = choice.setter();
        let onclick = move |_| set.set(Some((moment, to)));
        html! { <Button {test_id} weight={Weight::Link} {label} {onclick} /> }
    };
    let links = Vec::from_iter(stories().filter_map(|story| {
        let to = Sheet::Story(Some(story.start));
        (to != sheet).then(|| link(to, "to-story", short_name(&story.topic, names_keys)))
    }));
    let to_standing = has_standing.then(|| {
        link(
            Sheet::Standing,
            "to-standing",
            texts::standing::title().to_owned(),
        )
    });
    let has_more = sheet == Sheet::Standing || !has_standing;
    html! {
        <>
            <div class="rules"><InForce /></div>
            if let Sheet::Story(start) = sheet {
                <WithDetails insight={(sheet == of_current).then(|| PtrEq(calm.clone()))} link={to_standing}
                    story={stories().find(|story| Some(story.start) == start).cloned()} />
            } else {
                <WhereThingsStand />
                <AskElsewhere />
                <WhyQuestions />
            }
            <p class="others" data-testid="other-stories" hidden={!has_more || links.is_empty()}>
                <span>{ story_lines::others() }</span><>{ for links }</>
            </p>
            <AllQuestions />
            if has_more && is_beginner { <StartHere is_primary=false /> }
        </>
    }
}
