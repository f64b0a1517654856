//! A task that is solved: why it worked, and what comes next.

use icondata_lu::LuRotateCcw;
use std::rc::Rc;

use glassraft_component::component;
use glassraft_lessons::task::Solved;
use yew::prelude::*;

use crate::model::Destination;
use crate::session::{LearnCommand, SessionCommand, Store, TaskView, use_store};
use crate::texts::{self, numbers};
use crate::ui::learn::lessons::{paragraphs, text_html};
use crate::ui::shared::widgets::{Button, Dialog, DialogSize, Weight};
use crate::words;

use super::hand_in::{HandIn, TaskProps};

pub(super) fn why(store: &Store, task: &TaskView, solved: &Solved) -> Html {
    let decisive = task.goals_when_solved.get(task.prepared.decisive);
    let moment = decisive
        .and_then(|goal| goal.since)
        .unwrap_or(solved.moment);
    html! {
        <>
            <section class="why-solved" data-testid="why-solved">
                <h3>{ texts::tasks::why() }</h3>
                { paragraphs(&solved.why) }
            </section>
            <button type="button" class="decisive" data-testid="decisive" data-event={moment.events.to_string()}
                onclick={store.on_click(SessionCommand::ShowMoment(moment))}>
                <span>{ texts::tasks::decisive() }</span>
                <small>{ texts::tasks::at(numbers::seconds(moment.at, 3)).text() }</small>
            </button>
            { for task.prepared.remark.iter().map(|remark| html! { <p class="task-remark">{ text_html(remark) }</p> }) }
        </>
    }
}

#[component]
pub(super) fn SolvedButtons(props: &TaskProps) -> Html {
    let store = use_store();
    let hands_in = use_state_eq(|| false);
    let show = use_callback(hands_in.setter(), |is_open, set| set.set(is_open));
    let next = props.task.item().and_then(|item| item.following().next());
    html! {
        <>
            <div class="lesson-buttons">
                <Button test_id="start-again" label={texts::tasks::start_again()} icon={LuRotateCcw} is_icon_only=true
                    onclick={store.on_click(LearnCommand::RestartTask)} />
                <Button test_id="hand-in" label={texts::tasks::hand_in()} onclick={show.reform(|_| true)} />
                if let Some(next) = next {
                    <Button test_id="task-next" label={words::course::next(next)} weight={Weight::Primary}
                        onclick={store.on_click(LearnCommand::Open(next))}>
                        { " " }<small>{ words::lessons::title(next) }</small>
                    </Button>
                } else {
                    <Button test_id="task-next" label={texts::learn::to_path()} weight={Weight::Primary}
                        onclick={store.on_click(SessionCommand::Go(Destination::Learn))} />
                }
            </div>
            <Dialog open={*hands_in} on_close={show.reform(|()| false)} title={texts::tasks::hand_in()} test_id="hand-in-dialog"
                size={DialogSize::Small}>
                <HandIn task={Rc::clone(&props.task)} />
            </Dialog>
        </>
    }
}
