//! A topic with its lessons and tasks.

use yew::prelude::*;

use crate::model::{Item, Progress, Topic};
use crate::session::{LearnCommand, Store};
use crate::texts::{learn, phrase};
use crate::words;

use super::next_step::detail;

pub(crate) fn topic_tile(store: &Store, progress: &Progress, topic: Topic) -> Html {
    let all = topic.items().count();
    let done = topic.items().filter(|item| progress.is_done(*item)).count();
    html! {
        <section class="tile" data-topic={topic.id()} data-testid={format!("topic-{}", topic.id())}>
            <header>
                <h3>{ words::course::topic(topic) }</h3>
                if done > 0 { <span>{ phrase!(learn::ShareDone, done, all).text() }</span> }
            </header>
            if let Some(terms) = words::course::terms(topic) { <p class="topic-terms">{ terms }</p> }
            if topic == Topic::Systems { <p>{ learn::systems_note() }</p> }
            if topic == Topic::Rules { <p>{ learn::rules_note() }</p> }
            <ol class="path-items">{ for topic.items().map(|item| row(store, progress, item)) }</ol>
        </section>
    }
}

fn row(store: &Store, progress: &Progress, item: Item) -> Html {
    let kind = if item.is_task() { "task" } else { "scene" };
    let (state, remark) = match progress.place(item) {
        _ if progress.is_done(item) => ("done", learn::done().to_owned()),
        Some(_) => ("begun", detail(progress, item)),
        None => ("new", detail(progress, item)),
    };
    html! {
        <li>
            <button type="button" data-kind={kind} data-state={state} data-testid={format!("{kind}-{}", item.name())}
                onclick={store.on_click(LearnCommand::Open(item))}>
                <span class="title">{ words::lessons::title(item) }</span><small>{ remark }</small>
            </button>
        </li>
    }
}
