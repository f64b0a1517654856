//! The link to what is shown: to copy, as a QR code, and for a frame in another page.

use glassraft_component::component;
use yew::prelude::*;

use crate::model::PageView;
use crate::session::{use_store, use_view};
use crate::ui::shared::widgets::{Button, CopyButton, Dialog, QrCode, Weight};
use crate::{browser, texts};

#[component]
pub(super) fn Links() -> Html {
    let store = use_store();
    // The address changes with the actions of the run, and with the moment at which it is paused.
    let _renewed = use_view(|view| {
        let moment = (view.throttled.frame.events, view.throttled.now);
        (view.throttled.actions, (!view.playing).then_some(moment))
    });
    let shows_code = use_state_eq(|| false);
    let show_code = use_callback(shows_code.setter(), |is_shown, set| set.set(is_shown));
    let frame_code = use_callback(store.clone(), |(), store| {
        frame_code(&store.address_of_moment(PageView::Embedded))
    });
    let address = use_callback(store.clone(), |(), store| store.address());
    let chars = store.address().chars().count();
    if store.exceeds_link() {
        // The address is that of an earlier moment, so it must not be offered as this run.
        return html! {
            <section class="lab-section"><p class="note" data-testid="link-note">{ texts::share::link_too_long() }</p></section>
        };
    }
    let note = if browser::is_file() {
        texts::share::link_in_file_note()
    } else if store.view().screen.shows_run() {
        texts::share::link_note()
    } else {
        texts::share::link_to_screen()
    };
    html! {
        <section class="lab-section">
            <div class="button-row">
                <CopyButton test_id="copy-link" label={texts::share::copy()} weight={Weight::Primary} text={address} />
                <Button test_id="show-qr-code" label={texts::share::qr_code()} onclick={show_code.reform(|_| true)} />
                <CopyButton test_id="copy-frame" label={texts::share::copy_frame()} title={texts::share::copy_frame_hint()}
                    text={frame_code} />
                <span class="muted">{ texts::share::link_length(chars).text() }</span>
            </div>
            <p class="note" data-testid="link-note">{ note }</p>
            <Dialog open={*shows_code} on_close={show_code.reform(|()| false)} title={texts::share::qr_code()} test_id="qr-dialog">
                <QrCode text={store.address()} label={texts::share::qr_code()} />
            </Dialog>
        </section>
    }
}

/// The HTML that shows an address in a frame of another page.
fn frame_code(address: &str) -> String {
    let address = address.replace('&', "&amp;").replace('"', "&quot;");
    let title = texts::share::frame();
    format!(
        r#"<iframe src="{address}" title="{title}" width="100%" height="480" loading="lazy"></iframe>"#
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_address_of_a_frame_is_an_attribute() {
        let code = frame_code("https://a.b/c/#seed=7&view=embed");
        let source = r#"src="https://a.b/c/#seed=7&amp;view=embed""#;
        assert!(code.contains(source), "{code}");
    }
}
