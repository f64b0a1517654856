//! A chapter of the course with its lessons and tasks.

use icondata_lu::{LuCheck, LuFlag, LuPlay};
use yew::prelude::*;

use crate::model::{Item, Progress, Topic};
use crate::session::{LearnCommand, Store};
use crate::texts::{learn, phrase};
use crate::ui::shared::widgets::{Tile, icon};
use crate::words;

use super::next_step::{Next, detail};
use super::sketch::sketch;

/// The chapter with the student's next step. It is always open.
pub(super) fn present_chapter(store: &Store, progress: &Progress, topic: Topic) -> Html {
    html! {
        <section class="chapter present" data-testid={format!("topic-{}", topic.id())}>
            <div>{ heading(topic) }<Next />{ sketch(topic) }</div>
            { items(store, progress, topic) }
        </section>
    }
}

/// How many lessons and tasks a chapter has.
fn contents(topic: Topic) -> String {
    let (tasks, lessons): (Vec<_>, Vec<_>) = topic.items().partition(|item| item.is_task());
    let counts = [
        (!lessons.is_empty()).then(|| learn::lesson_count(lessons.len()).text()),
        (!tasks.is_empty()).then(|| learn::task_count(tasks.len()).text()),
    ];
    Vec::from_iter(counts.into_iter().flatten()).join(" · ")
}

/// Another chapter, which a click unfolds.
pub(super) fn folded_chapter(store: &Store, progress: &Progress, topic: Topic) -> Html {
    let all = topic.items().count();
    let size = match topic.items().filter(|item| progress.is_done(*item)).count() {
        0 => contents(topic),
        done => phrase!(learn::ShareDone, done, all).text(),
    };
    html! {
        <details key={topic.id()} class="chapter" data-testid={format!("topic-{}", topic.id())}>
            <summary>{ sketch(topic) }<div>{ heading(topic) }<p class="note">{ size }</p></div></summary>
            { items(store, progress, topic) }
        </details>
    }
}

/// The lessons in which nodes break a rule, which stand among the tools for exams.
pub(crate) fn broken_rules_tile(store: &Store, progress: &Progress) -> Html {
    html! {
        <Tile title={words::course::topic(Topic::Rules)} note={learn::rules_note()}>
            <div data-testid="topic-rules">{ items(store, progress, Topic::Rules) }</div>
        </Tile>
    }
}

fn heading(topic: Topic) -> Html {
    let number = Topic::PATH
        .iter()
        .position(|each| *each == topic)
        .map(|place| place + 1);
    let about = match topic {
        Topic::Systems => Some(learn::systems_note()),
        Topic::Rules => Some(learn::rules_note()),
        _ => words::course::terms(topic),
    };
    html! {
        <>
            <h3>if let Some(number) = number { <span>{ number }</span> }{ words::course::topic(topic) }</h3>
            <p class="chapter-terms">{ about }</p>
        </>
    }
}

fn items(store: &Store, progress: &Progress, topic: Topic) -> Html {
    html! { <ol class="list-rows path-items">{ for topic.items().map(|item| row(store, progress, item)) }</ol> }
}

fn row(store: &Store, progress: &Progress, item: Item) -> Html {
    let (kind, own_sign) = if item.is_task() {
        ("task", LuFlag)
    } else {
        ("lesson", LuPlay)
    };
    let (state, sign, remark) = match progress.place(item) {
        _ if progress.is_done(item) => ("done", LuCheck, learn::done().to_owned()),
        Some(_) => ("begun", own_sign, detail(progress, item)),
        None => ("new", own_sign, detail(progress, item)),
    };
    html! {
        <li>
            <button type="button" class="list-row" data-kind={kind} data-state={state} data-testid={format!("{kind}-{}", item.name())}
                onclick={store.on_click(LearnCommand::Open(item))}>
                { icon(sign) }<span class="title">{ words::lessons::title(item) }</span><small>{ remark }</small>
            </button>
        </li>
    }
}
