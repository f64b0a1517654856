//! A story, with one line for each phase, whose parts lead to their moments, and the way to the other recent ones.

use glassraft_explanation::narration::{Subject, writes_need_keys};
use glassraft_explanation::stop::stop_of;
use glassraft_explanation::story::{Line, OutlineItem, Story, Topic};
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

use crate::session::{SessionCommand, View, use_store, use_view};
use crate::texts::{Voice, outcomes, story_lines};
use crate::ui::shared::widgets::{phrase_html, terms_html, words_html};
use crate::words::{self, kubernetes::why_condition};

use super::coming::ComingPhases;

#[derive(PartialEq, Properties)]
pub(super) struct StoryProps {
    pub(super) story: Option<Story>,
    pub(super) others: Vec<Story>,
}

#[component]
pub(super) fn StorySoFar(props: &StoryProps) -> Html {
    let (store, list) = (use_store(), use_node_ref());
    let (system, voice, _) = use_view(|view| (view.setup.system_kind(), view.voice, view.language));
    let has_terms = use_view(View::explains_terms);
    let explained = move |text: &str| {
        if has_terms {
            terms_html(text)
        } else {
            text.into()
        }
    };
    let (stop, names_keys) = use_view(|view| {
        (
            view.stop().map(|stop| stop.events.clone()),
            writes_need_keys(&view.throttled.frame),
        )
    });
    let (outcome, stage) = use_view(|view| {
        (
            view.outcome_in_full(),
            view.phase().map(|phase| phase.stage),
        )
    });
    let knows_future = use_view(|view| view.throttled.insight.coming.is_some());
    // The user's choice holds until the run turns to another story.
    let (choice, told) = (
        use_state_eq(|| None),
        props.story.as_ref().map(|story| story.start),
    );
    let all = || props.story.iter().chain(&props.others);
    let shown = all()
        .find(|story| *choice == Some((told, story.start)))
        .or(props.story.as_ref());
    let text = |phrase, topic: &Topic| match topic {
        Topic::Write(subject, _) if names_keys => {
            words::keyed_writes::writes(phrase, std::slice::from_ref(subject)).text()
        }
        _ => phrase.text(),
    };
    let heading = |topic| text(words::story_lines::heading(topic), topic);
    let links = all().filter(|story| Some(*story) != shown).map(|story| {
        let (set, start) = (choice.setter(), story.start);
        html! { <button type="button" class="plain" onclick={move |_| set.set(Some((told, start)))}>{ heading(&story.topic) }</button> }
    });
    let others = html! {
        <div class="others" role="group" aria-label={story_lines::others()} data-testid="other-stories">{ for links }</div>
    };
    let ending = outcome
        .filter(|_| shown == props.story.as_ref())
        .map(|told| told.text());
    let last_line = ending.as_ref().map(|told| {
        html! {
            <li class="outcome latest" aria-current="step" data-testid="outcome">{ explained(told) }</li>
        }
    });
    let latest = shown
        .iter()
        .flat_map(|story| &story.lines)
        .max_by_key(|line| line.event)
        .filter(|_| ending.is_none());
    use_effect_with(
        (list.clone(), latest.cloned(), ending.clone()),
        |(list, ..)| {
            show_present(list);
        },
    );
    let Some(whole @ Story { topic, .. }) = shown else {
        return html! {
            <div class="story">
                if let Some(line) = last_line {
                    <h2>{ outcomes::title() }</h2><ol>{ line }</ol>
                } else {
                    <p class="part">{ story_lines::no_story() }</p>
                }
                <ComingPhases />
                { others }
            </div>
        };
    };
    let past = |line: &Line| {
        let (store, event) = (store.clone(), line.event);
        let is_present = stop
            .as_ref()
            .map_or(Some(line) == latest, |events| events.contains(&event.0));
        let onclick = move |_| {
            store.send(SessionCommand::GoTo(
                store.query(|session| stop_of(session.run(), event)),
            ));
        };
        html! {
            <button type="button" aria-current={is_present.then_some("step")} class={(Some(line) == latest).then_some("latest")}
                data-step={format!("{:?}", line.story_event)} {onclick}>
                { explained(&text(words::story_lines::line(voice, system, topic, line), topic)) }
            </button>
        }
    };
    let mut outline = whole.outline();
    // What would happen if all went well gives way to what is known to happen.
    if ending.is_some() || knows_future {
        outline.retain_mut(|item| {
            item.ahead.clear();
            !item.lines.is_empty()
        });
    }
    let present = outline
        .iter()
        .rposition(|item| Some(item.stage) == stage && ending.is_none())
        .or_else(|| {
            outline
                .iter()
                .position(|item| latest.is_some_and(|line| item.lines.contains(&line)))
        });
    let phases = outline.iter().enumerate().map(|(place, item)| {
        phase_line(
            voice,
            item,
            Some(place) == present,
            item.lines.iter().copied().map(past).collect(),
        )
    });
    html! {
        <div class="story" data-testid="story-so-far">
            <h2>{ heading(topic) }</h2>
            if let Topic::Write(_, Some(command)) = topic {
                <code class="kubectl">{ words_html(command) }</code>
            }
            <ol ref={list}><>{ for phases }</>{ last_line }</ol>
            <ComingPhases />
            if let Topic::Write(Subject::Object(object), _) = topic { <p class="part">{ phrase_html(&why_condition(object)) }</p> }
            { others }
        </div>
    }
}

/// The name of a phase, what has happened in it, and what it still lacks.
fn phase_line(voice: Voice, item: &OutlineItem<'_>, is_present: bool, past: Html) -> Html {
    let future = item.ahead.iter().map(|step| html! {
        <span class="ahead" data-step={format!("{step:?}")}>
            <span class="unseen">{ story_lines::ahead() }{ " " }</span>{ words::story_lines::ahead(voice, *step) }
        </span>
    });
    html! {
        <li class={classes!("phase", is_present.then_some("present"), (!item.ahead.is_empty()).then_some("open"))}
            data-stage={format!("{:?}", item.stage)}>
            <b>{ words::phases::title(item.stage) }</b><div>{ past }<>{ for future }</></div>
        </li>
    }
}

/// Scrolls a long story, but not the page, so that its present line is in sight.
fn show_present(list: &NodeRef) -> Option<()> {
    let all = list.cast::<HtmlElement>()?;
    let present: HtmlElement = all.query_selector(".latest").ok()??.dyn_into().ok()?;
    all.set_scroll_top(
        present.offset_top() + present.offset_height() - all.client_height() * 9 / 10,
    );
    Some(())
}
