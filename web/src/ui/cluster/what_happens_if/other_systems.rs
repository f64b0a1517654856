//! Beside the outcome of a question, the buttons that ask it of the other systems.

use glassraft_component::component;
use glassraft_world::SystemKind;
use yew::prelude::*;

use crate::session::{SessionCommand, use_store, use_view};
use crate::ui::shared::widgets::Button;
use crate::{browser, texts};

const COMPARED: [SystemKind; 4] = [
    SystemKind::Etcd,
    SystemKind::Consul,
    SystemKind::ZooKeeper,
    SystemKind::Redis,
];

#[component]
pub(crate) fn AskElsewhere() -> Html {
    let store = use_store();
    let (answered, own, _) = use_view(|view| {
        let is_offered = view.outcome().is_some() && view.other_ending().is_none();
        (
            view.throttled
                .answered_question
                .filter(|asked| is_offered && asked.is_comparable()),
            view.setup.system,
            view.language,
        )
    });
    let Some(question) = answered else {
        return html! {};
    };
    if browser::is_served_live() {
        return html! {};
    }
    let button = |system: SystemKind| {
        html! {
            <Button test_id={format!("ask-{}", system.id())} label={system.name()}
                onclick={store.on_click(SessionCommand::AskOf(system, question))} />
        }
    };
    html! {
        <div class="ask-elsewhere" role="group" aria-label={texts::what_happens_if::ask_of()}>
            <span>{ texts::what_happens_if::ask_of() }</span>{ for COMPARED.into_iter().filter(|system| *system != own).map(button) }
        </div>
    }
}
