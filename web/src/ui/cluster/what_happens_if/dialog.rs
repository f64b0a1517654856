//! All questions that fit the moment, by subject, and below them all faults.

use glassraft_component::component;
use glassraft_lessons::questions::{Arrangement, WhatIf};
use glassraft_world::SystemKind;
use yew::prelude::*;

use crate::model::{ManualPage, PageView};
use crate::session::{SessionCommand, View, use_store, use_view};
use crate::texts::what_happens_if;
use crate::ui::cluster::futures::offer_name;
use crate::ui::cluster::tools::faults::Lab;
use crate::ui::cluster::views::is_mesh;
use crate::ui::shared::widgets::{Button, Dialog, DialogSize};
use crate::{browser, words};

/// The buttons of the questions, as a CSS selector.
pub(crate) const QUESTION_BUTTONS: &str = "dialog[open] .all-offers button";

/// A heading, and its questions.
type Group = (fn() -> &'static str, &'static [WhatIf]);

const GROUPS: [Group; 3] = [
    (
        what_happens_if::crashes,
        &[
            WhatIf::CrashUnsent,
            WhatIf::CrashMidWrite,
            WhatIf::CrashAtMajority,
            WhatIf::CrashAfterOk,
            WhatIf::SlowLeader,
            WhatIf::MajorityCrashes,
            WhatIf::AllRestart,
            WhatIf::Restart,
            WhatIf::Resume,
        ],
    ),
    (
        what_happens_if::network,
        &[
            WhatIf::BothSides,
            WhatIf::CutLeaderLink,
            WhatIf::CutFollowerLink,
            WhatIf::SlowNetwork,
            WhatIf::SplitVote,
            WhatIf::EqualTimeouts,
            WhatIf::ShortTimeouts,
            WhatIf::Heal,
            WhatIf::UsualTiming,
        ],
    ),
    (
        what_happens_if::clients,
        &[
            WhatIf::Read,
            WhatIf::StaleRead,
            WhatIf::FollowerWrite,
            WhatIf::SeveralKeys,
            WhatIf::MissedWrites,
            WhatIf::Snapshot,
            WhatIf::AddNode,
            WhatIf::RemoveLeader,
        ],
    ),
];

/// The questions that are offered. Programs in a network need not know a leader or a write.
pub(crate) fn offers(view: &View) -> &[WhatIf] {
    if is_mesh(view) {
        &[]
    } else {
        &view.throttled.questions
    }
}

/// The pseudo-key that the button with this name presses. No key of the keyboard asks a question, so each means only one thing.
fn pseudo_key(name: &str) -> String {
    format!("what-if-{name}")
}

/// The command for the question with this pseudo-key, if that is offered.
pub(crate) fn ask_by_key(key: &str, view: &View) -> Option<SessionCommand> {
    if let Some(offer) = view
        .throttled
        .futures
        .iter()
        .find(|it| pseudo_key(offer_name(it)) == key)
    {
        return Some(offer.clone().into());
    }
    let question = offers(view)
        .iter()
        .find(|it| pseudo_key(it.name()) == key)?;
    Some(SessionCommand::Arrange(Arrangement::Question(*question)))
}

/// The questions by subject. Each button presses a pseudo-key, so it also works in the speaker view.
#[component]
pub(crate) fn QuestionList() -> Html {
    let (offered, system) = use_view(|view| (offers(view).to_vec(), view.setup.system));
    let futures = use_view(|view| view.throttled.futures.clone());
    let button = |name: &str, label: Html| {
        let key = pseudo_key(name);
        html! {
            <button key={key.clone()} type="button" class="list-row" data-testid={key.clone()} data-key-of={key}>{ label }</button>
        }
    };
    let group = |(title, members): &Group| {
        let fitting = members.iter().filter(|question| offered.contains(question));
        let buttons: Vec<Html> = fitting
            .map(|question| {
                button(
                    question.name(),
                    words::what_happens_if::label(*question, system).into(),
                )
            })
            .collect();
        (!buttons.is_empty()).then(|| html! { <div><h3>{ title() }</h3><div class="offer-list">{ for buttons }</div></div> })
    };
    let about_futures = futures
        .iter()
        .map(|offer| button(offer_name(offer), words::futures::offer(offer).into()));
    html! {
        <>
            <div class="all-offers">{ for GROUPS.iter().filter_map(group) }</div>
            if !futures.is_empty() { <div class="all-offers offer-list futures-keys">{ for about_futures }</div> }
        </>
    }
}

/// All faults and settings of the cluster, which a projector has no drawer for. They are drawn only once they are unfolded.
#[component]
fn MoreFaults() -> Html {
    let is_open = use_state_eq(|| false);
    let set = is_open.setter();
    html! {
        <details class="more-faults">
            <summary data-testid="more-faults" onclick={move |_| set.set(true)}>{ what_happens_if::more_faults() }</summary>
            if *is_open { <Lab /> }
        </details>
    }
}

/// The largest cluster in which each node has a key that crashes it.
const MAX_OFFERED_NODES: u8 = 9;

/// The buttons that choose the size of the cluster in the presenter mode, which has no header for that.
#[component]
fn Sizes() -> Html {
    let store = use_store();
    let is_offered = use_view(|view| {
        view.page == PageView::Presenting && view.setup.system != SystemKind::Maelstrom
    });
    let sizes = (1..=MAX_OFFERED_NODES).map(|nodes| {
        html! {
            <Button test_id={format!("size-{nodes}")} label={nodes.to_string()}
                onclick={store.on_click(SessionCommand::StartFreshWith(nodes))} />
        }
    });
    html! {
        if is_offered && !browser::is_served_live() {
            <div class="sizes" role="group" aria-label={what_happens_if::new_size()}>{ what_happens_if::new_size() }{ for sizes }</div>
        }
    }
}

#[component]
pub(crate) fn QuestionsDialog() -> Html {
    let open = use_view(View::lists_questions);
    let store = use_store();
    let on_close = store.on(|()| SessionCommand::Ask(None));
    html! {
        <Dialog {open} {on_close} title={what_happens_if::title()} test_id="what-if"
            size={DialogSize::Full} manual={ManualPage::Questions}>
            <QuestionList />
            <Sizes />
            <MoreFaults />
        </Dialog>
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::{GROUPS, WhatIf};

    #[test]
    fn each_question_is_listed_once() {
        let listed = Vec::from_iter(GROUPS.iter().flat_map(|(_, members)| *members));
        assert_eq!(
            [listed.len(), BTreeSet::from_iter(listed).len()],
            [WhatIf::ALL.len(); 2]
        );
    }
}
