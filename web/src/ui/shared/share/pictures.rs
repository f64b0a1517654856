//! The view as a picture for slides and papers.

use glassraft_component::component;
use yew::prelude::*;

use crate::browser;
use crate::model::Screen;
use crate::session::{Store, View, use_store, use_view};
use crate::texts::{self, numbers::seconds, phrase};
use crate::ui::cluster::views::CONTROLS;
use crate::ui::exam::log_table::table_picture;
use crate::ui::learn::experiment::chart_file;
use crate::ui::shared::widgets::{Button, Section};

/// The drawing in the view, as a CSS selector.
const DRAWING: &str = ".picture svg";

/// The drawing of a table of logs, which the dialog shows because the editor has a grid of buttons instead.
const TABLE: &str = ".shared-table svg";

/// The least width of a PNG picture, which is that of a projector.
const PNG_WIDTH_PX: u32 = 1_920;

#[component]
pub(super) fn Pictures() -> Html {
    let store = use_store();
    let table = use_view(View::edited_table);
    let save_svg = save_as_svg(&store);
    let save_png = Callback::from(move |_: MouseEvent| {
        if let Some(svg) = picture(&store) {
            browser::download_png("glassraft.png", svg, PNG_WIDTH_PX);
        }
    });
    html! {
        <Section title={texts::share::pictures()} note={texts::share::pictures_note()}>
            if let Some(draft) = table { <div class="picture shared-table">{ table_picture(&draft) }</div> }
            <div class="button-row">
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
    if let Some(draft) = view.edited_table() {
        return browser::svg_file(
            TABLE,
            CONTROLS,
            texts::language(),
            &draft.table().to_string(),
            "",
        );
    }
    let title = view.caption().map_or_else(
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
