//! The topics with their lessons and tasks. One of them is open at a time.

use std::rc::Rc;

use glassraft_core::world::SystemKind;
use yew::prelude::*;

use crate::model::{Item, Mistake, Progress, Topic};
use crate::session::{
    ChangeCommand, LearnCommand, PracticeCommand, SessionCommand, Store, TableCommand, use_store,
    use_view,
};
use crate::texts::{self, phrase};
use crate::words;

use super::lectures::Lectures;
use super::next::detail;
use super::own::Own;

/// What can be open.
#[derive(Clone, Copy, PartialEq)]
enum Section {
    Topic(Topic),
    Lectures,
    Own,
}

#[component]
pub(super) fn Topics() -> Html {
    let store = use_store();
    let (progress, system) = use_view(|view| (Rc::clone(&view.progress), view.setup.system_kind()));
    // The topics of the path begin closed, so that all their bars are in sight.
    let open = use_state_eq(|| {
        (!matches!(system, SystemKind::Etcd | SystemKind::Raft))
            .then_some(Section::Topic(Topic::Systems))
    });
    let button = |section: Section, id: &str, content: Html| {
        let (set, is_open) = (open.setter(), *open == Some(section));
        let onclick = Callback::from(move |_: MouseEvent| set.set((!is_open).then_some(section)));
        html! {
            <button type="button" data-testid={format!("topic-{id}")} aria-expanded={is_open.to_string()} {onclick}>{ content }</button>
        }
    };
    let on_path = |topic: Topic| {
        let content = html! {
            <><span class="title">{ words::learn::topic(topic) }</span>{ summary(&progress, topic) }</>
        };
        html! {
            <li key={topic.id()}>
                { button(Section::Topic(topic), topic.id(), content) }
                if *open == Some(Section::Topic(topic)) { { items(&store, &progress, topic) } }
            </li>
        }
    };
    let lectures = html! {
        <li key="lectures">
            { button(Section::Lectures, "lectures", html! { <span class="title">{ texts::plan::lectures() }</span> }) }
            if *open == Some(Section::Lectures) { <Lectures /> }
        </li>
    };
    let aside = |topic: Topic| {
        button(
            Section::Topic(topic),
            topic.id(),
            words::learn::topic(topic).into(),
        )
    };
    let below = match *open {
        Some(Section::Topic(topic @ Topic::Systems)) => Some(
            html! { <><p>{ texts::learn::systems_note() }</p>{ items(&store, &progress, topic) }</> },
        ),
        Some(Section::Topic(topic @ Topic::Rules)) => Some(
            html! { <><p>{ texts::learn::rules_note() }</p>{ items(&store, &progress, topic) }</> },
        ),
        Some(Section::Own) => Some(html! { <Own /> }),
        Some(Section::Topic(_) | Section::Lectures) | None => None,
    };
    html! {
        <>
            <ul class="topics">{ for Topic::PATH.map(on_path).into_iter().chain([practice(&store, &progress), lectures]) }</ul>
            <div class={classes!("beside-path", below.is_some().then_some("open"))}>
                <div class="links">
                    { for Topic::ASIDE.map(aside) }
                    { button(Section::Own, "own", texts::learn::own().into()) }
                </div>
                { below }
            </div>
        </>
    }
}

/// The last row of the path, with the student's score.
fn practice(store: &Store, progress: &Progress) -> Html {
    let score = words::practice::score(&progress.practice);
    html! {
        <li key="practice">
            <button type="button" data-testid="open-practice" onclick={store.on_click(SessionCommand::Practice(PracticeCommand::Next(None)))}>
                <span class="title">{ texts::practice::title() }</span>
                <span class="detail">{ score.unwrap_or_else(|| texts::practice::endless().to_owned()) }</span>
            </button>
        </li>
    }
}

/// What a topic has, or a bar for each of its items once the student has begun.
fn summary(progress: &Progress, topic: Topic) -> Html {
    let all = topic.items().count();
    if progress.is_empty() {
        let tasks = topic.items().filter(|item| item.is_task()).count();
        return html! { <span class="detail">{ phrase!(texts::learn::Contents, lessons = all - tasks, tasks).text() }</span> };
    }
    let done = topic.items().filter(|item| progress.is_done(*item)).count();
    let bar = |item: Item| html! { <i key={item.name()} class={state(progress, item)} /> };
    html! {
        <span class="bars" role="img" aria-label={phrase!(texts::learn::ShareDone, done, all).text()} data-done={done.to_string()}>
            { for topic.items().map(bar) }
        </span>
    }
}

fn state(progress: &Progress, item: Item) -> &'static str {
    if progress.is_done(item) {
        "done"
    } else if progress.place(item).is_some() {
        "begun"
    } else {
        "new"
    }
}

fn items(store: &Store, progress: &Progress, topic: Topic) -> Html {
    let row = |item: Item| {
        let kind = if item.is_task() { "task" } else { "scene" };
        html! {
            <li key={item.name()}>
                <button type="button" data-kind={kind} data-state={state(progress, item)} data-testid={format!("{kind}-{}", item.name())}
                    onclick={store.on_click(SessionCommand::Learn(LearnCommand::Open(item)))}>
                    <span class="title">{ texts::lessons::title(item) }</span>
                    if progress.is_done(item) {
                        <span class="unseen">{ texts::learn::done() }</span>
                    } else {
                        <span class="detail">{ detail(progress, item) }</span>
                    }
                </button>
            </li>
        }
    };
    // Most questions on these two topics begin with a table of logs.
    let own_logs = matches!(topic, Topic::Elections | Topic::Failures).then(|| html! {
        <li>
            <button type="button" data-kind="table" data-testid="own-logs" onclick={store.on_click(SessionCommand::Table(TableCommand::Open))}>
                <span class="title">{ texts::what_if::title() }</span><span class="detail">{ texts::what_if::tab() }</span>
            </button>
        </li>
    });
    let all_rules = (topic == Topic::Rules).then(|| html! {
        <li>
            <button type="button" data-kind="table" data-testid="all-changes" onclick={store.on_click(SessionCommand::Change(ChangeCommand::Show(Mistake::FIRST)))}>
                <span class="title">{ texts::changes::title() }</span><span class="detail">{ texts::views::rules() }</span>
            </button>
        </li>
    });
    html! { <ol class="path-items">{ all_rules }<>{ for topic.items().map(row) }</>{ own_logs }</ol> }
}
