//! The view as a picture for slides and papers.

use glassraft_component::component;
use yew::prelude::*;

use crate::browser;
use crate::model::Screen;
use crate::session::{Store, use_store};
use crate::texts::{self, numbers::seconds, phrase};
use crate::ui::cluster::caption::current_caption;
use crate::ui::learn::experiment::chart_file;
use crate::ui::shared::widgets::{Button, Section};

/// The drawing in the view, as a CSS selector.
const DRAWING: &str = ".picture svg";

/// The buttons of the nodes and what else only takes clicks, which are no part of the picture.
const CONTROLS: &str = ".dots, .way-back, .plot, .arrow-reach, .told-event";

/// The size of the PNG picture relative to the page, so that it is sharp on a slide.
const PNG_SCALE: u32 = 2;

#[component]
pub(super) fn Pictures() -> Html {
    let store = use_store();
    let save_svg = save_as_svg(&store);
    let save_png = Callback::from(move |_: MouseEvent| {
        if let Some(svg) = picture(&store) {
            browser::download_png("glassraft.png", svg, PNG_SCALE);
        }
    });
    html! {
        <Section title={texts::share::pictures()} note={texts::share::pictures_note()}>
            <div class="lab-buttons">
                <Button test_id="save-svg" label="SVG" onclick={save_svg} />
                <Button test_id="save-png" label="PNG" onclick={save_png} />
            </div>
        </Section>
    }
}

/// Saves what the view shows to the user's downloads.
pub(crate) fn save_as_svg(store: &Store) -> Callback<MouseEvent> {
    let store = store.clone();
    Callback::from(move |_| {
        if let Some(svg) = picture(&store) {
            browser::download("glassraft.svg", "image/svg+xml", svg.as_bytes());
        }
    })
}

/// The view as an SVG file. Its title is the sentence above the view.
fn picture(store: &Store) -> Option<String> {
    let view = store.view();
    if let Screen::Experiment(shown) = &view.screen {
        return chart_file(shown);
    }
    let title = current_caption(&view).map_or_else(
        || texts::share::picture().to_owned(),
        |sentence| sentence.text(),
    );
    let moment = phrase!(
        texts::share::PictureMoment,
        seconds = seconds(view.now, 3),
        events = view.frame.events
    )
    .text();
    browser::svg_file(DRAWING, CONTROLS, texts::language(), &title, &moment)
}
