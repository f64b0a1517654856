//! The dialog for going to an event or a time.

use glassraft_component::component;
use glassraft_console::EventOrTime;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::session::{SessionCommand, use_store};
use crate::texts;
use crate::ui::shared::widgets::{Button, DialogContentProps, Weight};

/// The dialog in which the user types an event number or a time to go to.
#[component]
pub(crate) fn GoTo(props: &DialogContentProps) -> Html {
    let store = use_store();
    let input = use_node_ref();
    let problem = use_state_eq(|| None::<String>);
    let onsubmit = {
        let input = input.clone();
        let problem = problem.clone();
        let done = props.on_done.clone();
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let Some(input) = input.cast::<HtmlInputElement>() else {
                return;
            };
            let text = input.value();
            let error = EventOrTime::parse(&text).err();
            if error.is_none() {
                store.send(SessionCommand::GoToMoment(text));
                done.emit(());
            }
            problem.set(error);
        })
    };
    html! {
        <>
            <form class="ask-row" {onsubmit}>
                <label class="labelled wide"><span>{ texts::time_dialogs::place() }</span>
                    <input ref={input} type="text" data-testid="place" placeholder={texts::time_dialogs::place_example()}
                        autocomplete="off" spellcheck="false" autofocus=true aria-describedby="place-problem"
                        aria-invalid={problem.is_some().to_string()} />
                </label>
                <Button test_id="place-go" label={texts::time_dialogs::go()} submits=true weight={Weight::Primary} />
            </form>
            <p class="problem" id="place-problem" role="alert" data-testid="place-problem">{ (*problem).clone() }</p>
            <p class="note">{ texts::time_dialogs::place_note() }</p>
        </>
    }
}
