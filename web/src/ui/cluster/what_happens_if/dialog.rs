//! All questions that fit the moment, by subject and with their keys.

use glassraft_component::component;
use glassraft_lessons::questions::{Arrangement, WhatIf};
use glassraft_world::SystemKind;
use yew::prelude::*;

use crate::model::{FormSubject, ManualPage, PageView};
use crate::session::{LectureCommand, SessionCommand, View, use_store, use_view};
use crate::texts::{timing, what_happens_if};
use crate::ui::cluster::futures::name_and_key;
use crate::ui::cluster::views::is_mesh;
use crate::ui::shared::form::Form;
use crate::ui::shared::widgets::{Button, Dialog};
use crate::{browser, words};

/// A heading, and questions with their keys.
type Group = (fn() -> &'static str, &'static [(WhatIf, &'static str)]);

/// The groups of questions. A question keeps its key whatever else is offered. `I` closes the list, and the speaker view keeps `O` and `S`
/// for itself.
const GROUPS: [Group; 3] = [
    (
        what_happens_if::crashes,
        &[
            (WhatIf::CrashUnsent, "u"),
            (WhatIf::CrashMidWrite, "m"),
            (WhatIf::CrashAtMajority, "j"),
            (WhatIf::CrashAfterOk, "3"),
            (WhatIf::SlowLeader, "1"),
            (WhatIf::MajorityCrashes, "k"),
            (WhatIf::AllRestart, "2"),
            (WhatIf::Restart, "r"),
            (WhatIf::Resume, "p"),
        ],
    ),
    (
        what_happens_if::network,
        &[
            (WhatIf::BothSides, "c"),
            (WhatIf::CutLeaderLink, "l"),
            (WhatIf::CutFollowerLink, "f"),
            (WhatIf::SlowNetwork, "d"),
            (WhatIf::SplitVote, "v"),
            (WhatIf::EqualTimeouts, "e"),
            (WhatIf::ShortTimeouts, "t"),
            (WhatIf::Heal, "h"),
            (WhatIf::UsualTiming, "n"),
        ],
    ),
    (
        what_happens_if::clients,
        &[
            (WhatIf::Read, "g"),
            (WhatIf::StaleRead, "b"),
            (WhatIf::FollowerWrite, "w"),
            (WhatIf::SeveralKeys, "x"),
            (WhatIf::MissedWrites, "y"),
            (WhatIf::Snapshot, "z"),
            (WhatIf::AddNode, "a"),
            (WhatIf::RemoveLeader, "q"),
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

/// The command for the question with this key, if that is offered.
pub(crate) fn ask_by_key(key: &str, view: &View) -> Option<SessionCommand> {
    if let Some(offer) = view
        .throttled
        .futures
        .iter()
        .find(|it| name_and_key(it).1 == key)
    {
        return Some(offer.clone().into());
    }
    let mut all = GROUPS.iter().flat_map(|(_, members)| *members);
    let (question, _) = all.find(|(_, own)| own.eq_ignore_ascii_case(key))?;
    offers(view)
        .contains(question)
        .then_some(SessionCommand::Arrange(Arrangement::Question(*question)))
}

/// The questions with their keys. Each button presses its key, so it also works in the speaker view.
#[component]
pub(crate) fn KeyedQuestions() -> Html {
    let (offered, system) = use_view(|view| (offers(view).to_vec(), view.setup.system_kind()));
    let group = |(title, members): &Group| {
        let fitting = members
            .iter()
            .filter(|(question, _)| offered.contains(question));
        let buttons: Vec<Html> = fitting.map(|(question, key)| html! {
            <button key={*key} type="button" data-testid={format!("what-if-{}", question.name())} data-key-of={*key}>
                <kbd>{ key.to_uppercase() }</kbd>{ words::what_happens_if::label(*question, system) }
            </button>
        }).collect();
        (!buttons.is_empty()).then(|| html! { <div><h3>{ title() }</h3><div class="offer-list">{ for buttons }</div></div> })
    };
    let futures = use_view(|view| view.throttled.futures.clone());
    let about_futures = futures.iter().map(|offer| {
        let (name, key) = name_and_key(offer);
        html! {
            <button {key} type="button" data-testid={format!("what-if-{name}")} data-key-of={key}>
                <kbd>{ key }</kbd>{ words::futures::offer(offer) }
            </button>
        }
    });
    html! {
        <>
            <div class="all-offers">{ for GROUPS.iter().filter_map(group) }</div>
            if !futures.is_empty() { <div class="all-offers offer-list futures-keys">{ for about_futures }</div> }
        </>
    }
}

/// The largest cluster in which each node has a key that crashes it.
const MAX_OFFERED_NODES: u8 = 9;

/// The buttons that choose the size of the cluster in the presenter mode, which has no header for that.
#[component]
fn Sizes() -> Html {
    let store = use_store();
    let is_offered = use_view(|view| {
        view.page == PageView::Presenting && view.setup.system_kind() != SystemKind::Maelstrom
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
    let on_close = store.on(|()| LectureCommand::Ask(None));
    html! {
        <Dialog {open} on_close={on_close.clone()} title={what_happens_if::title()} test_id="what-if" manual={ManualPage::Questions}>
            <KeyedQuestions />
            <Sizes />
            <details class="timing-form">
                <summary data-testid="timing-form">{ timing::title() }</summary>
                <Form subject={FormSubject::Timing} on_done={on_close} />
            </details>
        </Dialog>
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::{GROUPS, WhatIf};

    #[test]
    fn each_question_has_a_key_of_its_own() {
        let all = GROUPS.iter().flat_map(|(_, members)| *members).copied();
        let (questions, keys): (BTreeSet<_>, BTreeSet<_>) = all.unzip();
        assert_eq!([questions.len(), keys.len()], [WhatIf::ALL.len(); 2]);
    }
}
