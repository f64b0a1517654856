//! A series of small tables with a caption each, like Figure 8 of the Raft paper.

use std::rc::Rc;

use glassraft_component::component;
use yew::prelude::*;

use crate::ui::cluster::views::figure_svg;
use crate::ui::shared::widgets::phrase_html;
use crate::words::log_table::StoryPanel;

#[derive(PartialEq, Properties)]
pub(crate) struct StoryboardProps {
    pub(crate) panels: Rc<[StoryPanel]>,
    /// The number of the first panel.
    #[prop_or(1)]
    pub(crate) first: usize,
    /// The number of a panel that stands out.
    #[prop_or_default]
    pub(crate) marked: Option<usize>,
}

/// The panels of a storyboard. All their tables have the same columns, so that the eye can compare them.
#[component]
pub(crate) fn Storyboard(props: &StoryboardProps) -> Html {
    let columns = props
        .panels
        .iter()
        .map(|panel| panel.figure.columns())
        .max();
    let panel = |(number, panel): (usize, &StoryPanel)| {
        let label = panel.figure.to_text();
        html! {
            <li class={(props.marked == Some(number)).then_some("marked")}>
                <div class="picture">{ figure_svg(&panel.figure, columns.unwrap_or(0), None, &label) }</div>
                <p><b>{ number }</b>{ " " }{ phrase_html(&panel.caption) }</p>
            </li>
        }
    };
    html! { <ol class="storyboard" data-testid="storyboard" tabindex="0">{ for (props.first..).zip(&*props.panels).map(panel) }</ol> }
}
