//! A story, with one line for each phase, whose parts lead to their moments.

use glassraft_component::component;
use glassraft_explanation::narration::{Subject, writes_need_keys};
use glassraft_explanation::stop::{Stop, stop_of};
use glassraft_explanation::story::{Line, OutlineItem, Story, Topic};
use yew::prelude::*;

use crate::browser::use_size;
use crate::session::{SessionCommand, View, use_store, use_view};
use crate::texts::{Phrase, Voice, outcomes, story_lines};
use crate::ui::shared::widgets::{phrase_html, terms_html, words_html};
use crate::words::{self, kubernetes::why_condition};

use super::coming::ComingPhases;
use super::scrolling::show_latest;

#[derive(PartialEq, Properties)]
pub(super) struct StoryProps {
    pub(super) story: Option<Story>,
    /// Whether this is the story of the shown moment, rather than an earlier one.
    pub(super) is_current: bool,
    /// The rule that has decided the shown step. It stands between the phases so far and those that are still to come.
    pub(super) rule: Option<Html>,
}

/// The name of a story in a link.
pub(super) fn short_name(topic: &Topic, names_keys: bool) -> String {
    keyed(words::story_lines::heading(topic), topic, names_keys)
}

fn heading(topic: &Topic, names_keys: bool) -> String {
    let plain = words::story_lines::heading(topic);
    match topic {
        Topic::Write(subject, _) if names_keys => {
            words::keyed_writes::introduced(plain, subject).text()
        }
        _ => plain.text(),
    }
}

/// A text about a story, in which the value of its write has its key if that is needed.
fn keyed(phrase: Phrase, topic: &Topic, names_keys: bool) -> String {
    match topic {
        Topic::Write(subject, _) if names_keys => {
            words::keyed_writes::writes(phrase, std::slice::from_ref(subject)).text()
        }
        _ => phrase.text(),
    }
}

#[component]
pub(super) fn StorySoFar(props: &StoryProps) -> Html {
    let store = use_store();
    let list = use_node_ref();
    let (system, voice, _) = use_view(|view| (view.setup.system, view.voice, view.language));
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
    let knows_future = use_view(|view| view.throttled.insight.coming_in_story().is_some());
    let shown = props.story.as_ref();
    let ending = if props.is_current {
        outcome.map(|told| told.text())
    } else {
        None
    };
    let last_line = ending.as_ref().map(|told| {
        html! {
            <li class="outcome latest" aria-current="step" data-testid="outcome">{ explained(told) }</li>
        }
    });
    let latest = if ending.is_none() {
        shown
            .iter()
            .flat_map(|story| &story.lines)
            .max_by_key(|line| line.event)
    } else {
        None
    };
    // The list has to scroll again whenever its room changes, which the rule below it often does.
    let height = use_size(&list).height;
    use_effect_with(
        (list.clone(), latest.cloned(), ending.clone(), height),
        |(list, ..)| {
            show_latest(list, ".latest");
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
                { props.rule.clone() }
                <ComingPhases />
            </div>
        };
    };
    let past = |line: &Line| {
        let store = store.clone();
        let event = line.event;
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
                { explained(&keyed(words::story_lines::line(voice, system, topic, line), topic, names_keys)) }
            </button>
        }
    };
    let mut outline = whole.outline();
    // When playback knows what comes next, the panel drops the steps that it only expected.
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
            <h2>{ heading(topic, names_keys) }</h2>
            if let Topic::Write(_, Some(command)) = topic {
                <code class="kubectl">{ words_html(command) }</code>
            }
            <ol ref={list}><>{ for phases }</>{ last_line }</ol>
            { props.rule.clone() }
            if props.is_current { <ComingPhases /> }
            if let Topic::Write(Subject::Object(object), _) = topic { <p class="part">{ phrase_html(&why_condition(object)) }</p> }
        </div>
    }
}

/// The line of the shown step alone, for a phone, on which the story itself lies below the fold.
#[component]
pub(super) fn CurrentStep() -> Html {
    let step = use_view(|view| {
        let story = view.throttled.insight.story.as_ref()?;
        let line = current_line(story, view.stop())?;
        let stage = story
            .outline()
            .iter()
            .find(|item| item.lines.contains(&line))?
            .stage;
        let plain = words::story_lines::line(view.voice, view.setup.system, &story.topic, line);
        let text = keyed(plain, &story.topic, writes_need_keys(&view.throttled.frame));
        Some((words::phases::title(stage), text))
    });
    let Some((title, text)) = step else {
        return Html::default();
    };
    // The line is hidden from screen readers, because they can read it in the story itself.
    html! { <p class="current-step" aria-hidden="true" data-testid="current-step"><b>{ title }</b>{ " · " }{ text }</p> }
}

/// The latest line of a story, or of the part of it that the shown stop covers.
fn current_line<'a>(story: &'a Story, stop: Option<&Stop>) -> Option<&'a Line> {
    let is_shown = |line: &&Line| stop.is_none_or(|shown| shown.events.contains(&line.event.0));
    story
        .lines
        .iter()
        .filter(is_shown)
        .max_by_key(|line| line.event)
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
