//! The vote on systems side by side: which of them can be relied on?

use std::rc::Rc;

use glassraft_component::component;
use glassraft_lessons::lesson::{LessonSource, Text};
use glassraft_world::SystemKind;
use yew::prelude::*;

use crate::model::{
    ClassReport, Item, PhoneQuestion, PhoneResult, PhoneScreen, PhoneTexts, VotePhase,
};
use crate::session::{Store, use_class, use_store};
use crate::ui::shared::widgets::PtrEq;
use crate::{texts, words};

use super::dots_and_bars::bar;
use super::for_phones::pieces;
use super::languages::{languages, send};
use super::vote::Count;

/// The name of the only question.
pub(crate) const SYSTEMS_QUESTION: &str = "systems";

#[derive(PartialEq, Properties)]
pub(crate) struct SystemsVoteProps {
    pub(crate) class: Rc<ClassReport>,
    pub(crate) source: PtrEq<LessonSource>,
    /// What the lesson asks of each system.
    pub(crate) topic: Option<Text>,
    /// The systems, each with the verdict on it.
    pub(crate) systems: Vec<(SystemKind, bool)>,
    /// Whether the verdicts are hidden.
    pub(crate) is_covered: bool,
    /// Leads to the next step.
    pub(crate) on_next: Callback<()>,
    /// Hides the verdicts, or shows them.
    pub(crate) on_cover: Callback<bool>,
}

/// How many have answered, and after the votes the numbers for each system.
#[component]
pub(crate) fn SystemsVote(props: &SystemsVoteProps) -> Html {
    let SystemsVoteProps {
        class,
        on_next,
        on_cover,
        ..
    } = props;
    let store = use_store();
    let look = use_class(|class, view| (view.theme, languages(class, view)));
    let shown = (
        props.source.clone(),
        props.topic.clone(),
        props.systems.clone(),
        props.is_covered,
        look,
    );
    use_effect_with(shown, move |shown| {
        let (source, topic, systems, is_covered, _) = shown.clone();
        let make = async move |from: &Store| {
            Some(screen(from, &source, topic.clone(), &systems, is_covered))
        };
        let sending = send(store, 0, make);
        move || drop(sending)
    });
    let phase = class.phase_of(SYSTEMS_QUESTION);
    let previous = use_mut_ref(|| None);
    {
        let on_cover = on_cover.clone();
        use_effect_with(phase, move |phase| {
            let is_done = *phase == Some(VotePhase::Done);
            let was_done = previous.replace(Some(is_done));
            // The votes are closed now, or the question is asked anew.
            if was_done.is_some_and(|was_done| was_done != is_done) {
                on_cover.emit(!is_done);
            }
        });
    }
    let Some(phase) = phase else {
        return html! {};
    };
    if props.is_covered {
        return html! {
            <section class="systems-vote">
                <Count class={Rc::clone(class)} {phase} on_next={on_next.reform(|_: MouseEvent| ())} />
            </section>
        };
    }
    let Some([first, then]) = class.votes_on(SYSTEMS_QUESTION) else {
        return html! {};
    };
    let last = if then.iter().any(|count| *count > 0) {
        then
    } else {
        first
    };
    let most = last.iter().copied().max().unwrap_or(0);
    let (_, right) = question_on_systems(&props.systems);
    let votes = props
        .systems
        .iter()
        .zip(last)
        .enumerate()
        .map(|(index, ((system, _), count))| {
            html! {
                <li class={classes!(right.contains(&index).then_some("right"))}>
                    { system.name() }{ bar(*count, most * 3, 27.0) }<b>{ count }</b>
                </li>
            }
        });
    html! { <section class="systems-vote"><ol data-testid="systems-votes">{ for votes }</ol></section> }
}

/// The question about the systems, and the indices of the right answers. If only one of them fails, that is the
/// one to find.
pub(crate) fn question_on_systems(systems: &[(SystemKind, bool)]) -> (&'static str, Vec<usize>) {
    let good = systems.iter().filter(|(_, is_good)| *is_good).count();
    let asks_for_bad = good + 1 == systems.len();
    let right = systems
        .iter()
        .enumerate()
        .filter(|(_, (_, is_good))| *is_good != asks_for_bad);
    let text = if asks_for_bad {
        texts::class::not_rely_on()
    } else {
        texts::class::rely_on()
    };
    (text, right.map(|(index, _)| index).collect())
}

/// What the class is asked now.
pub(crate) fn systems_question(
    class: &ClassReport,
    systems: &[(SystemKind, bool)],
) -> &'static str {
    match class.phase_of(SYSTEMS_QUESTION) {
        Some(VotePhase::Second) => texts::class::convince(),
        Some(VotePhase::Agreed) => texts::class::agree(),
        _ => question_on_systems(systems).0,
    }
}

/// Whether the class still votes on the systems.
pub(crate) fn votes_on_systems(class: &ClassReport) -> bool {
    let phase = class.phase_of(SYSTEMS_QUESTION);
    phase.is_some_and(|phase| phase != VotePhase::Done)
}

fn screen(
    store: &Store,
    source: &LessonSource,
    mut topic: Option<Text>,
    systems: &[(SystemKind, bool)],
    is_covered: bool,
) -> PhoneScreen {
    let item = Item::of_lesson(source);
    let title = words::course::lesson_title(source);
    if let Some(text) = &mut topic {
        words::lessons::translation(item).apply(text);
    }
    let names = systems
        .iter()
        .map(|(system, _)| vec![(system.name().to_owned(), "")]);
    let (text, right) = question_on_systems(systems);
    PhoneScreen {
        lesson: item.map_or(&*title, |item| item.name()).to_owned(),
        texts: PhoneTexts {
            title,
            step: String::new(),
            dark: store.view().is_dark(),
            sentence: topic.as_ref().map(pieces).unwrap_or_default(),
            question: vec![(text.to_owned(), "")],
            answers: names.collect(),
        },
        picture: String::new(),
        question: Some(PhoneQuestion {
            name: SYSTEMS_QUESTION.to_owned(),
            answers: systems.len(),
        }),
        result: (!is_covered).then(|| PhoneResult {
            right,
            reason: Vec::new(),
            run: None,
        }),
        translations: Vec::new(),
    }
}
