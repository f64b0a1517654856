//! The few moments that explain a broken promise. A click goes to one.

use glassraft_component::component;
use glassraft_run::check::Moment;
use yew::prelude::*;

use crate::session::{SessionCommand, use_store, use_view};
use crate::texts::numbers::seconds;
use crate::ui::cluster::programs::repeatable_test::Repeat;
use crate::ui::shared::widgets::{Button, Weight, phrase_html};
use crate::{texts, words};

#[component]
pub(crate) fn Explanation() -> Html {
    let store = use_store();
    let explanation = use_view(|view| view.throttled.explanation.clone());
    let (shown, voice, system) =
        use_view(|view| (view.frame.events, view.voice, view.setup.system));
    let Some(explanation) = explanation else {
        return html! {};
    };
    let moments = &explanation.moments;
    let go_to = |moment: &Moment| store.on_click(SessionCommand::GoTo(moment.when.event.0 + 1));
    let row = |(place, moment): (usize, &Moment)| {
        let event = moment.when.event;
        let text = words::violation::moment(&moment.what).or_else(|| {
            let row = store.query(|session| session.events().row(event))?;
            Some(row.phrase(voice, system))
        });
        let is_decisive = explanation.decisive == Some(place);
        let is_shown = shown == event.0 + 1;
        html! {
            <li key={place} class={classes!(is_decisive.then_some("decisive"))}>
                <button type="button" onclick={go_to(moment)} data-testid="explaining-moment" aria-current={is_shown.then_some("true")}>
                    <i>{ place + 1 }</i><time>{ texts::violation::time(seconds(moment.when.at, 3)).text() }</time>
                    <span>{ for text.as_ref().map(phrase_html) }</span>
                </button>
            </li>
        }
    };
    let decisive = explanation.decisive.and_then(|place| moments.get(place));
    let target = decisive.or(moments.first());
    html! {
        <section class="broken-promise" data-testid="explanation">
            <h2 role="alert">{ phrase_html(&words::violation::title(&explanation)) }</h2>
            <ol>{ for moments.iter().enumerate().map(row) }</ol>
            if let Some(target) = target {
                <Button test_id="to-explaining-moment" label={words::violation::go_to(decisive).text()} weight={Weight::Primary}
                    onclick={go_to(target)} />
            }
            <Repeat />
        </section>
    }
}
