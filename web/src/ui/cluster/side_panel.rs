//! The panel beside the view: the explanation of the run, a quiz, a lesson, a task, or a tool of the drawer.

use glassraft_component::component;
use yew::prelude::*;

use crate::model::Tab;
use crate::session::{View, use_view};
use crate::ui::cluster::explain::{Explain, Noticed};
use crate::ui::cluster::menu::PLACE_IN_PANEL;
use crate::ui::cluster::programs::violation::Explanation;
use crate::ui::cluster::quick_actions::{QuickActions, use_actions_in_panel};
use crate::ui::cluster::tools::console::{Status, has_status_outside_console};
use crate::ui::cluster::tools::drawer::{Tabs, Tool};
use crate::ui::learn::lessons::LessonPanel;
use crate::ui::learn::tasks::TaskPanel;
use crate::ui::learn::{QuizPanel, use_storage_warning};
use crate::ui::shared::notice::NoticePlace;
use crate::ui::shared::widgets::use_lost_focus;

#[component]
pub(crate) fn Panel() -> Html {
    let lesson = use_view(|view| view.throttled.lesson.clone());
    let task = use_view(|view| view.throttled.task.clone());
    let quiz = use_view(|view| view.question().and(view.quiz.clone()));
    let drawer = use_view(|view| view.drawer);
    let tool = drawer.filter(|tab| *tab != Tab::Console);
    let has_futures = use_view(|view| view.throttled.forecast.is_some());
    let seen_by = use_view(View::seen_by);
    let content = match (tool, quiz, lesson, task) {
        (Some(tab), ..) => html! { <><Explanation /><Tool {tab} /></> },
        (_, Some(quiz), Some(lesson), _) => html! { <QuizPanel {quiz} {lesson} /> },
        (_, _, Some(lesson), _) if !has_futures => html! { <LessonPanel {lesson} /> },
        (.., Some(task)) => html! { <TaskPanel {task} /> },
        _ if let Some(node) = seen_by => html! { <Noticed {node} /> },
        _ => html! { <><Explanation /><Explain /></> },
    };
    let has_actions = use_actions_in_panel();
    let storage_warning = use_storage_warning();
    let hint = use_view(has_status_outside_console)
        .then(|| html! { <Status /> })
        .or(storage_warning);
    let panel = use_lost_focus();
    html! {
        <section class={classes!("card", "panel", tool.map(|_| "tool"))} data-testid="panel" tabindex="-1" ref={panel}>
            <NoticePlace {hint} />
            <div id={PLACE_IN_PANEL} />
            <div hidden={drawer.is_none()}>if let Some(tab) = drawer { <Tabs {tab} /> }</div>
            { content }
            if has_actions { <QuickActions /> }
        </section>
    }
}
