//! Saving a student's progress as a file, and the warning when that is the only way to keep it.

use yew::prelude::*;

use crate::model::{PageView, ProgressFile};
use crate::session::{Store, use_store, use_view};
use crate::ui::shared::widgets::Button;
use crate::{browser, texts};

pub(super) fn save_button(store: &Store, test_id: &'static str) -> Html {
    let store = store.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        let file = ProgressFile::write(&store.view().progress);
        browser::download(ProgressFile::NAME, "application/json", file.as_bytes());
    });
    html! { <Button {test_id} label={texts::learn::save_progress()} {onclick} /> }
}

/// The warning that the browser does not store the progress. Unlike a notice, it stays for as long as it is true, and covers nothing. A
/// projector or a frame in another page shows nobody's progress, so neither has it.
#[hook]
pub(crate) fn use_storage_warning() -> Option<Html> {
    let store = use_store();
    let is_shown = use_view(|view| view.progress.is_unstored && view.page == PageView::Full);
    is_shown.then(|| {
        html! {
            <div role="alert" data-testid="storage-warning">
                <p>{ texts::learn::not_stored() }</p>
                { save_button(&store, "rescue-progress") }
            </div>
        }
    })
}
