//! The goals of a task, each with what the app observes at the shown moment.

use glassraft_lessons::lesson::Text;
use glassraft_lessons::task::GoalState;
use yew::prelude::*;

use crate::session::{SessionCommand, Store, TaskView};
use crate::texts;
use crate::ui::learn::lessons::text_html;

/// The list of goals. Once the task is solved, each goal leads to the moment when it began to hold.
pub(super) fn goals(store: &Store, task: &TaskView) -> Html {
    let goal = |(index, (label, state)): (usize, (&Text, &GoalState))| {
        let is_lost = task.lost_goals[index];
        let heard = if state.holds {
            texts::tasks::goal_holds(label.to_string())
        } else if is_lost {
            texts::tasks::goal_lost(label.to_string())
        } else {
            texts::tasks::goal_open(label.to_string())
        };
        // A screen reader announces when a goal changes, and not each time the app observes something else.
        let content = html! {
            <>
                <span class="unseen" aria-live="polite" aria-atomic="true">{ heard.text() }</span>
                <span class="label" aria-hidden="true">{ text_html(label) }</span>
                <small>{ texts::told(&state.seen) }</small>
            </>
        };
        let since = task.goals_when_solved.get(index).and_then(|it| it.since);
        html! {
            <li key={index} data-testid={format!("goal-{}", index + 1)} data-holds={state.holds.to_string()}
                data-lost={is_lost.to_string()}>
                if let Some(moment) = since {
                    <button type="button" title={texts::tasks::to_beginning()}
                        onclick={store.on_click(SessionCommand::ShowMoment(moment))}>
                        { content }
                    </button>
                } else {
                    <div>{ content }</div>
                }
            </li>
        }
    };
    let all = task.prepared.goals.iter().zip(&task.goals);
    html! { <ul class="goals">{ for all.enumerate().map(goal) }</ul> }
}
