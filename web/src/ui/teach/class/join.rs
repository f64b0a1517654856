//! The code that phones scan, and a dot for each phone that has come.

use std::rc::Rc;

use glassraft_component::component;
use gloo::timers::callback::Timeout;
use icondata_lu::LuX;
use yew::prelude::*;

use crate::browser::use_root_attribute;
use crate::model::ClassReport;
use crate::session::{ClassCommand, use_store};
use crate::texts;
use crate::ui::shared::widgets::{Button, Weight};
use crate::ui::shared::widgets::{QrCode, phrase_html};

use super::dots_and_bars::{DotArea, dots};

/// When to say what helps if no phone comes, in ms.
const PATIENCE_MS: u32 = 60_000;

#[derive(PartialEq, Properties)]
pub(crate) struct JoinProps {
    pub(crate) class: Rc<ClassReport>,
    /// The address of the phones.
    pub(crate) address: String,
}

#[component]
pub(crate) fn Join(props: &JoinProps) -> Html {
    use_root_attribute("data-joining", true);
    let JoinProps { class, address } = props;
    let store = use_store();
    let is_late = use_state_eq(|| false);
    {
        let set = is_late.setter();
        use_effect_with((), move |()| {
            let timer = Timeout::new(PATIENCE_MS, move || set.set(true));
            move || drop(timer)
        });
    }
    let (label, command) = if class.has_started {
        (texts::class::resume(), ClassCommand::ToggleCode)
    } else {
        (texts::class::start(), ClassCommand::Start)
    };
    let area = DotArea {
        width: 520.0,
        height: 120.0,
        pitch: 40.0,
    };
    let note = if class.phones == 0 && *is_late {
        texts::class::no_phone_yet()
    } else {
        texts::class::fine_print()
    };
    // A QR code of capital letters has fewer squares, and addresses ignore case.
    let code = format!("http://{address}").to_uppercase();
    html! {
        <main class="join" data-testid="join" data-address={address.clone()} data-phones={class.phones.to_string()}>
            <div class="code"><QrCode text={code} label={texts::class::qr_code()} /></div>
            <section>
                <h1>{ texts::class::take_phone() }<br />{ texts::class::about_to_vote() }</h1>
                <p class="type">{ texts::class::type_address() }</p>
                <p class="address">{ address }</p>
                <div class="here">
                    <p role="status">{ phrase_html(&texts::class::phones(class.phones)) }</p>
                    { dots(class.phones, None, area) }
                </div>
                <Button test_id="start-class" {label} weight={Weight::Primary} class="big" onclick={store.on_click(command)}>
                    <kbd>{ texts::class::next_key() }</kbd>
                </Button>
                <p class="fine">{ note }</p>
            </section>
            <Button test_id="end-class" class="leave" label={texts::class::end()} icon={LuX} is_icon_only=true
                weight={Weight::Quiet} onclick={store.on_click(ClassCommand::Close)} />
        </main>
    }
}
