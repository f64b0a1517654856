//! The names of the phases that are still to come.

use glassraft_component::component;
use yew::prelude::*;

use crate::session::use_view;
use crate::texts::story_lines;
use crate::words::phases::title;

#[component]
pub(super) fn ComingPhases() -> Html {
    let coming = use_view(|view| {
        let course = view.throttled.insight.course_of_story();
        Vec::from_iter(course.iter().flat_map(|known| known.coming()).map(title))
    });
    if coming.is_empty() {
        return Html::default();
    }
    html! {
        <p class="coming" data-testid="coming-phases">
            <span class="unseen">{ story_lines::ahead() }</span>
            for name in coming {
                <span class="later">{ name }</span>
            }
        </p>
    }
}
