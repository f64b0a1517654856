//! What the programs of students have written to standard error. A click goes to its moment.

use glassraft_component::component;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::session::{ProgramLine, SessionCommand, use_store, use_view};
use crate::texts::{self, numbers::seconds};
use crate::ui::shared::kept_state::use_kept_state;
use crate::ui::shared::widgets::callback;

#[component]
pub(crate) fn ProgramOutput() -> Html {
    let store = use_store();
    let _shown = use_view(|view| view.throttled.frame.events);
    let hidden = use_kept_state("hidden lines", String::new());
    let lines = {
        let hidden: Vec<&str> = hidden
            .split([',', '，', '、'])
            .map(str::trim)
            .filter(|text| !text.is_empty())
            .collect();
        store.query(|session| session.programs().lines(&hidden))
    };
    let has_printed = || store.query(|session| !session.programs().lines(&[]).is_empty());
    let on_hide = callback(&hidden, |hidden, event: InputEvent| {
        hidden.set(event.target_unchecked_into::<HtmlInputElement>().value());
    });
    let line = |line: &ProgramLine| {
        let onclick = store.on_click(SessionCommand::GoTo(line.event.0 + 1));
        let is_mistake = line.text.is_about_mistake();
        html! {
            <li key={line.first.0.to_string()} class={is_mistake.then_some("mistake")}
                data-testid={is_mistake.then_some("program-mistake")}>
                <button type="button" {onclick}>
                    <b>{ line.node.to_string() }</b><time>{ seconds(line.at, 6) }</time><code>{ &*line.text }</code>
                    if line.count > 1 {
                        <small title={texts::panel::printed_times_hint()}>
                            { texts::panel::printed_times(line.count).text() }
                        </small>
                    }
                </button>
            </li>
        }
    };
    html! {
        <section class="program-output" data-testid="program-output">
            <h3>{ texts::panel::standard_error() }
                <input type="search" data-testid="hide-lines" placeholder={texts::panel::hide_lines()}
                    aria-label={texts::panel::hide_lines()}
                    value={(*hidden).clone()} oninput={on_hide} />
            </h3>
            if lines.is_empty() {
                <p>{ if has_printed() { texts::panel::all_hidden() } else { texts::panel::nothing_printed() } }</p>
            } else {
                <ol class="scroller" tabindex="0">{ for lines.iter().map(line) }</ol>
            }
        </section>
    }
}
