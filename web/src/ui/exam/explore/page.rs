//! The form, and below it the progress or the answer.

use std::rc::Rc;

use glassraft_base::Wording;
use glassraft_component::component;
use web_sys::Element;
use yew::prelude::*;

use crate::browser;
use crate::model::{Query, Searched};
use crate::session::{ExploreCommand, Store, View, use_exam, use_store, use_view};
use crate::texts::{explore, log_table, told};
use crate::ui::exam::log_table::Storyboard;
use crate::ui::shared::widgets::{Button, Hub, Weight};
use crate::words::explore::ToldAnswer;

use super::fields::Fields;
use super::search_progress::Running;

/// What has become of the latest click on the button, unless it has led to an answer.
#[derive(Clone)]
enum Attempt {
    Running,
    Cancelled,
    Refused(Wording),
}

/// The page of the exhaustive search. A search, an error or an answer is shown only while the form still asks its question, so editing the
/// form cancels a search.
#[component]
pub(crate) fn ExplorePage() -> Html {
    let store = use_store();
    let list = use_node_ref();
    // `use_view` may return an older copy that is equal, whereas attempts are matched by pointer, so the query is read from the store.
    let _renders_after_edits = use_view(View::query);
    let query = &store.view().query();
    let question = query.question();
    let latest = use_state(|| None::<(Rc<Query>, Attempt)>);
    let attempt = latest
        .as_ref()
        .and_then(|(asked, attempt)| Rc::ptr_eq(asked, query).then_some(attempt));
    let searched = use_exam(|exam| exam.searched().cloned());
    let language = use_view(|view| view.language);
    let fitting =
        searched.filter(|ended| attempt.is_none() && Ok(&ended.question) == question.as_ref());
    let answer = use_memo((fitting, language), |(ended, _)| {
        ended.as_deref().map(ToldAnswer::of)
    });
    let is_running = matches!(attempt, Some(Attempt::Running));

    let current = store.clone();
    let setter = latest.setter();
    let set_attempt = Callback::from(move |next: Option<Attempt>| {
        setter.set(next.map(|made| (current.view().query(), made)));
        browser::scroll_to_named_once_drawn("explore-answer");
    });
    let unfolded = list.clone();
    let reader = store.clone();
    let keeper = store.clone();
    let onsubmit = set_attempt.reform(move |event: SubmitEvent| {
        event.prevent_default();
        let _never_fails = unfolded
            .cast()
            .map(|details: Element| details.remove_attribute("open"));
        Some(match reader.view().query().question() {
            Ok(_) if is_running => Attempt::Cancelled,
            Ok(_) => Attempt::Running,
            Err(reason) => Attempt::Refused(reason),
        })
    });
    let on_end = set_attempt.reform(move |result: Result<Searched, Wording>| {
        let kept = result.map(|ended| keeper.send(ExploreCommand::Keep(ended.into()).into()));
        kept.err().map(Attempt::Refused)
    });
    let fields = Fields {
        store: &store,
        query,
    };
    html! {
        <Hub name="explore" headline={explore::headline()}>
            <form class="explore-form" {onsubmit}>
                { fields.changes(&list) }
                { fields.table_and_goal() }
                <div class="explore-bounds">
                    { fields.bounds() }
                    <Button test_id="explore-start" label={if is_running { explore::cancel() } else { explore::start() }}
                        weight={Weight::primary_if(!is_running && answer.is_none())} submits=true />
                </div>
                if !query.ignored.is_empty() { <p class="problem">{ explore::ignored(query.ignored.join("&")).text() }</p> }
            </form>
            <div class="explore-result">
                <div role="status" data-testid="explore-answer">{ status(attempt, Option::as_ref(&answer)) }</div>
                if is_running && let Ok(running) = question { <Running question={running} {on_end} /> }
                if let Some(shown) = &*answer { { finding(&store, shown) } }
            </div>
        </Hub>
    }
}

fn status(attempt: Option<&Attempt>, answer: Option<&ToldAnswer>) -> Html {
    let (class, text) = match (attempt, answer) {
        (Some(Attempt::Running), _) => ("table-headline", explore::searching().to_owned()),
        (Some(Attempt::Cancelled), _) => ("", explore::cancelled().to_owned()),
        (Some(Attempt::Refused(reason)), _) => ("problem", told(reason)),
        (None, Some(ended)) => ("table-headline", ended.headline.clone()),
        (None, None) => ("", explore::about().to_owned()),
    };
    let caveats = answer.iter().flat_map(|ended| &ended.caveats);
    html! { <><p {class}>{ text }</p>{ for caveats.map(|caveat| html! { <p>{ caveat }</p> }) }</> }
}

fn finding(store: &Store, answer: &ToldAnswer) -> Html {
    html! {
        <>
            if let Some(lesson) = &answer.lesson {
                <Button weight={Weight::Primary} test_id="play-finding" label={log_table::play()}
                    onclick={store.on_click(ExploreCommand::Play(lesson.clone()))} />
            }
            if let Some(last) = answer.panels.len().checked_sub(1) {
                <Storyboard panels={Rc::clone(&answer.panels)} first={0} marked={answer.is_violation.then_some(last)} />
            }
        </>
    }
}
